/**
 * `node count-scans.ts PARTS` runs a cluster of that size through a start, a configuration change, a standby, a failover,
 * failed resources and launch failures. It prints the {@link ScanCounts} as JSON.
 *
 * A list that grows with the resources has at least PARTS items. Linear code scans such a list a fixed number of times,
 * and quadratic code once for each part or more. Counting replaces the methods of all arrays, so it needs its own process.
 */

import { ManagerCore } from '@nyx/crm/core';
import { clusterHistory } from '../../../crm/src/history/cluster-history.ts';
import { queryHandlers } from '../../../crm/src/query-worker/query-handlers.ts';
import { mixedDocument } from './mixed-resources.ts';
import { Scene } from './scene.ts';

/** By `activity: place in the source`: the most scans of long lists that one step of the activity made there. */
export type ScanCounts = Record<string, number>;

const parts = Number(process.argv[2]);
const most: ScanCounts = {};
/** The counts of the step in progress, by stack frame. */
let scans: Map<string, number> | null = null;

const SEARCHES = ['every', 'filter', 'find', 'findIndex', 'findLast', 'includes', 'indexOf', 'some'] as const;
for (const method of [...SEARCHES, 'flatMap', 'map', 'reduce', Symbol.iterator] as const) {
  const original = Array.prototype[method];
  Reflect.set(Array.prototype, method, function (this: unknown[], ...args: unknown[]) {
    if (scans && this.length >= parts) {
      const place = /packages\/(?:config|contract|crm|scheduler)\/src\/[^)\n]*/.exec(new Error().stack ?? '')?.[0];
      // The reader of the configuration scans the schema's keys for each entry.
      if (place && !place.includes('read-shape.ts')) scans.set(place, (scans.get(place) ?? 0) + 1);
    }
    return Reflect.apply(original, this, args);
  });
}
Error.stackTraceLimit = 3;

function counted<Result>(activity: string, work: () => Result): Result {
  const counts = new Map<string, number>();
  scans = counts;
  const result = work();
  scans = null;
  for (const [place, count] of counts)
    most[`${activity}: ${place}`] = Math.max(most[`${activity}: ${place}`] ?? 0, count);
  return result;
}

/** The inputs that can concern all resources at once. A plan includes the gates and the review of the alerts. */
const BULK_INPUTS: readonly string[] = ['plan', 'dispatch', 'command', 'durable', 'incidents', 'settled'];
const { step, status } = ManagerCore.prototype;
ManagerCore.prototype.step = function (input) {
  const activity = input.type === 'message' ? input.body.type : input.type;
  return BULK_INPUTS.includes(activity) ? counted(activity, () => step.call(this, input)) : step.call(this, input);
};

let isFailing = false;
const scene = new Scene({
  document: mixedDocument(parts),
  isUnjudged: true,
  agent: ({ operation }) => (isFailing && operation === 'start' ? { exitCode: 1, takesEffect: false } : null),
});

function lookAfter(durationMs: number): void {
  scene.runFor(durationMs);
  counted('status', () => status.call(scene.core('node-2')));
}

scene.boot();
scene.settle();
const change = { document: mixedDocument(parts + 1), origin: 'new.yaml' };
const basis = structuredClone(scene.core('node-2').dryRunBasis());
counted('preview', () => queryHandlers({}).plan(basis, change, change.document, {}));
scene.ask('node-2', { type: 'configure', ...change });
lookAfter(500);
scene.submit('node-2', { type: 'standby', nodes: ['node-1'], stopServices: false });
// The stops are in flight.
lookAfter(40);
scene.settle();
scene.ask('node-2', { type: 'unstandby', nodes: ['node-1'] });
scene.settle();
// One member of each part is renamed, and the change is undone while the old names stop.
scene.ask('node-2', { type: 'configure', ...change, document: change.document.replaceAll(/\bhead(?=\d)/g, 'renamed') });
lookAfter(10);
scene.ask('node-2', { type: 'configure', ...change });
scene.settle();
scene.kill('node-1');
lookAfter(5000);
isFailing = true;
for (let part = 0; part < parts; part++) for (const name of ['first', 'head']) scene.crash(`${name}${part}`);
lookAfter(15_000);
scene.host('node-2').unlaunchable.add('all');
scene.ask('node-2', { type: 'cleanup', resource: null, node: null });
lookAfter(8000);
counted('history', () => clusterHistory(scene.core('node-2'), []).outagesToSave(1));
process.stdout.write(JSON.stringify(most));

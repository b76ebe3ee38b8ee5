/** Accounts for the time of a failover, using the event log of the node that takes over. */
import type { JournalEntry } from '@nyx/contract';
import { eventsSince, statusOf } from './disk-checks.ts';
import { DEADLINE_MS, report } from './findings.ts';
import { until } from './machine.ts';
import { chat } from './observers.ts';
import type { Guest } from './user-mode/guest.ts';

type Span = readonly [label: string, startMs: number, endMs: number];

function spansOf({ kind, at, resource, data }: JournalEntry): Span[] {
  const endMs = Date.parse(at);
  const startMs = endMs - Number(data.durationMs ?? 0);
  if (kind === 'node-lost') return [['detection', 0, endMs]];
  if (kind === 'fencing-started') return [['delay before fencing', 0, endMs]];
  if (kind === 'fencing-succeeded') return [['fencing', 0, endMs]];
  const isOperation = kind === 'operation-finished' || kind === 'operation-failed';
  return isOperation ? [[`${data.operation} ${resource}`, startMs, endMs]] : [];
}

/** Returns the milliseconds spent in each step. Steps that overlap are counted once, so the sum is the total. */
function account(events: readonly JournalEntry[], faultMs: number): ReadonlyMap<string, number> {
  const spent = new Map<string, number>();
  let nowMs = faultMs;
  const spend = (label: string, untilMs: number): void => {
    if (untilMs > nowMs) spent.set(label, (spent.get(label) ?? 0) + untilMs - nowMs);
    nowMs = Math.max(nowMs, untilMs);
  };
  // A span without a start follows the operations that began before its end, such as a failed stop before fencing.
  const spans = events.flatMap(spansOf).toSorted((one, other) => (one[1] || one[2]) - (other[1] || other[2]));
  for (const [label, startMs, endMs] of spans) {
    spend(spent.size === 0 ? 'detection' : 'between operations', startMs);
    spend(label, endMs);
  }
  return spent.set('total', nowMs - faultMs);
}

/** Injects `fault`, waits until Mattermost has been told that the service is on `next`, and prints the account. */
export async function failOver(next: Guest, fault: () => unknown): Promise<readonly JournalEntry[]> {
  const before = await until('the status', DEADLINE_MS, () => statusOf(next));
  const [postsBefore, faultMs] = [chat.length, Date.now()];
  await fault();
  const events = await until(`the service starts on ${next.name}`, DEADLINE_MS, async () => {
    const all = await eventsSince(next, before.lastEvent);
    const last = all.findIndex(
      ({ kind, node, resource, data }) =>
        kind === 'operation-finished' && node === next.name && resource === 'chat' && data.operation === 'start',
    );
    return last < 0 ? null : all.slice(0, last + 1);
  });
  const posts = chat.slice(postsBefore).filter((body) => body.includes(`The service is now on ${next.name}.`));
  report('Mattermost was told once where the service runs', posts.length === 1);
  report('no alert repeats a sentence', !chat.slice(postsBefore).some((body) => /( It [^.]+\.)\1/.test(body)));
  for (const [label, spentMs] of account(events, faultMs))
    process.stdout.write(`      ${(spentMs / 1000).toFixed(1).padStart(6)} s  ${label}\n`);
  return events;
}

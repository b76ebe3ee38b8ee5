/** Adds the in-flight operations (started but not finished) to the history, as pending records. */

import { changesResource, judgeResult, sortRecords } from '../history/result.ts';
import type { ClusterModel } from '../model/cluster-model.ts';
import type { InFlightAction, OperationRecord, ResourceHistory } from '../model/history.ts';

const OPERATIONS: Readonly<Record<InFlightAction['kind'], string | null>> = {
  probe: 'monitor',
  start: 'start',
  stop: 'stop',
  monitor: 'monitor',
  promote: 'promote',
  demote: 'demote',
  notify: null,
  migrateTo: 'migrate_to',
  migrateFrom: 'migrate_from',
  reload: 'reload-agent',
  cancel: null,
  fence: null,
};

/** Returns the model's history with a pending record added for each in-flight operation. */
export function withPendingRecords(model: ClusterModel): readonly ResourceHistory[] {
  if (model.inFlight.length === 0) return model.history;
  const pending = model.inFlight.flatMap((action, index): readonly ResourceHistory[] => {
    const operation = OPERATIONS[action.kind];
    if (action.hasEnded || operation === null || action.resource === undefined || operation === 'reload-agent')
      return [];
    return [
      {
        node: action.node,
        resource: action.resource,
        operations: [
          {
            id: `in-flight-${index}`,
            operation,
            intervalMs: action.kind === 'monitor' ? (action.intervalMs ?? 0) : 0,
            callId: -1,
            status: 'pending',
            exitCode: 193,
            expectedExitCode: 0,
            ...(action.migrateSource === undefined ? {} : { migrateSource: action.migrateSource }),
            ...(action.migrateTarget === undefined ? {} : { migrateTarget: action.migrateTarget }),
          },
        ],
      },
    ];
  });
  const merged = [...model.history];
  const keyOf = ({ node, resource }: ResourceHistory): string => `${node} ${resource}`;
  // Reversed, so that the first entry of an instance wins.
  const places = new Map(merged.map((entry, place) => [keyOf(entry), place] as const).reverse());
  for (const entry of pending) {
    const place = places.get(keyOf(entry)) ?? merged.length;
    places.set(keyOf(entry), place);
    const known = merged[place];
    if (!known) merged.push(entry);
    else if (!entry.operations.some((record) => continuesMigration(known, record)))
      merged[place] = { ...known, operations: [...known.operations, ...entry.operations] };
  }
  return merged;
}

/**
 * True if the operation only continues a live migration that the history already shows: its `migrate_from` on the target,
 * or the stop on the source. Another record would look like a later change there, and the plan would recover the
 * resource and restart its dependents.
 */
function continuesMigration({ operations }: ResourceHistory, { operation }: OperationRecord): boolean {
  const latest = sortRecords(operations).findLast((record) => changesResource(record.operation));
  if (latest?.operation === 'migrate_from') return operation === 'migrate_from' && latest.status === 'pending';
  return operation === 'stop' && latest?.operation === 'migrate_to' && judgeResult(latest) === 'expected';
}

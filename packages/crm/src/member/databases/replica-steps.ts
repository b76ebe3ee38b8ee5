/** What the node of a copy that is not the primary does next: connect it, keep it disconnected, or replace it. */

import type { DatabaseFacts, DatabaseOrder } from '@nyx/agents/contract';
import { isHeld, PROMOTABLE_LAG_SECONDS } from '../../replicated/rules/database-copies.ts';
import { type DatabaseRecord, isCurrentReplica } from '../../replicated/state/database-record.ts';
import { stateOf } from '../../replicated/state/instance-queries.ts';
import { hasPrimary, isManaged, isPeerAway, isPeerPromoted, type Pair } from './pair-view.ts';

/** Whether Nyx may give orders to the replica. In maintenance mode, an administrator may be at work on it. */
const isAtRest = (pair: Pair): boolean =>
  isManaged(pair) && stateOf(pair.state, pair.database.primitive, pair.self) === 'started';

export function replicaStep(
  pair: Pair,
  record: DatabaseRecord,
  facts: DatabaseFacts,
): DatabaseOrder | 'request-rebuild' | null {
  const { state, self } = pair;
  const isPrimaryUp = hasPrimary(pair, record);
  if (record.isRebuilding && record.primary.node !== self) return isPrimaryUp ? { type: 'rebuild' } : null;
  if (facts.role !== 'replica' || !isAtRest(pair)) return null;
  const isCurrent = isCurrentReplica(record, self);
  // The host that takes the place of a lost primary can have an empty server, which Redis would copy by itself.
  const mustNotConnect =
    isHeld(state, record, self) || record.primary.node === self || (!isCurrent && isPeerAway(pair));
  if (mustNotConnect) return facts.link === 'none' ? null : { type: 'disconnect' };
  if (!isPrimaryUp)
    return isCurrent && facts.lagSeconds > PROMOTABLE_LAG_SECONDS && isPeerDown(pair) ? { type: 'apply' } : null;
  const mayDiscard = record.replica?.node === self && record.replica.data === facts.data;
  if (facts.link === 'none') return { type: 'follow', mayDiscard };
  // What a former primary has beyond its successor was never acknowledged.
  return mayDiscard && facts.wasPrimary && facts.fault?.kind === 'history' ? 'request-rebuild' : null;
}

/** While the primary serves, a paused replica may be part of a backup. */
const isPeerDown = (pair: Pair): boolean =>
  isPeerAway(pair) || (pair.peer !== null && stateOf(pair.state, pair.database.primitive, pair.peer) === 'stopped');

/** At feature level 1, nothing records a former primary, so PostgreSQL is not rewound. Redis copies its primary, as it did. */
export function mixedReplicaStep(pair: Pair, facts: DatabaseFacts): DatabaseOrder | null {
  const isDue = facts.role === 'replica' && facts.link === 'none' && isAtRest(pair) && isPeerPromoted(pair);
  return isDue ? { type: 'follow', mayDiscard: pair.database.kind !== 'postgresql' } : null;
}

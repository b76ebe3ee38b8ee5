/**
 * Keeps a database running beside a node at feature level 1, which knows neither reports nor the record. This node then
 * maintains the attributes that the other node's agent and scheduler read.
 *
 * PostgreSQL has the whole rule at that level, with `RESOURCE-outdated` as the record. MariaDB and Redis keep their
 * timeouts, and a replica has a promotion score if it was replicating when its primary last ran.
 */

import type { DatabaseContext, DatabaseFacts, PrimaryFacts } from '@nyx/agents/contract';
import type { ReplicatedDatabase } from '@nyx/config';
import type { AttributeChange } from '../../replicated/messages/messages.ts';
import {
  namedPrimary,
  outdatedAttribute,
  primaryAttribute,
  scoreAttribute,
  setting,
  sourceAttribute,
  valueAt,
} from '../../replicated/rules/database-attributes.ts';
import type { ClusterState } from '../../replicated/state/cluster-state.ts';
import { stateOf } from '../../replicated/state/instance-queries.ts';
import type { ReplicaView } from './primary-steps.ts';

/** PostgreSQL's agent of level 1 recognizes a primary and a current standby by exactly these scores. */
const PRIMARY_SCORE = '1001';
const STANDBY_SCORE = '1000';
/** Lower than any score that the other agents give their primary. */
const REPLICA_SCORE = '1';

interface MixedPair {
  readonly state: ClusterState;
  readonly database: ReplicatedDatabase;
  readonly self: string;
  readonly peer: string | null;
}

const isOutdated = ({ state, database }: MixedPair, node: string): boolean =>
  valueAt(state, outdatedAttribute(database, node)) === 'yes';

const hasCurrentStandby = ({ state, database, peer }: MixedPair): boolean =>
  peer !== null && valueAt(state, outdatedAttribute(database, peer)) === 'no';

export function mixedContext(pair: MixedPair): Pick<DatabaseContext, 'rejoins' | 'promotable'> {
  const { state, database, self, peer } = pair;
  const rejoins = peer !== null && stateOf(state, database.primitive, peer) === 'promoted';
  return { rejoins, promotable: isOutdated(pair, self) ? null : {} };
}

/** Returns a PostgreSQL standby as its primary sees it. */
export function mixedReplicaView(
  pair: MixedPair,
  { hasReplica, position, confirmedOffset }: PrimaryFacts,
  known: Pick<ReplicaView, 'isDown' | 'isPreferred'>,
): ReplicaView {
  return {
    ...known,
    isCurrent: hasCurrentStandby(pair),
    isStreaming: hasReplica,
    isDisconnected: false,
    received: position && confirmedOffset !== null ? { ...position, offset: confirmedOffset } : null,
  };
}

/** Returns the attributes that record whether the PostgreSQL standby is current. */
export const standbyAttributes = ({ database, peer }: MixedPair, isCurrent: boolean): AttributeChange[] =>
  peer === null
    ? []
    : [
        setting(outdatedAttribute(database, peer), isCurrent ? 'no' : 'yes'),
        setting(scoreAttribute(database, peer), isCurrent ? STANDBY_SCORE : null),
      ];

/**
 * Before it promotes, PostgreSQL's agent of level 1 waits for the timeline and position of every running copy, and yields
 * to a higher one. `RESOURCE-outdated` already decides that, so this node always gives the lowest.
 */
const electionAttributes = ({ database, self }: MixedPair): AttributeChange[] =>
  database.kind === 'postgresql'
    ? [setting({ scope: 'private', owner: self, name: `lsn_location-${database.primitive}` }, '0#0')]
    : [];

/** Returns the attributes that this node's copy should have now. `hasLostPrimary`: it cannot replicate from a running one. */
export const ownAttributes = (pair: MixedPair, facts: DatabaseFacts, hasLostPrimary: boolean): AttributeChange[] => [
  ...electionAttributes(pair),
  ...roleAttributes(pair, facts, hasLostPrimary),
];

function roleAttributes(pair: MixedPair, facts: DatabaseFacts, hasLostPrimary: boolean): AttributeChange[] {
  const { state, database, self } = pair;
  const score = (value: string | null) => setting(scoreAttribute(database, self), value);
  const isPostgresql = database.kind === 'postgresql';
  const instance = stateOf(state, database.primitive, self);
  if (facts.role === 'primary') {
    if (instance !== 'promoted') return [];
    const ofKind = isPostgresql
      ? [
          setting(outdatedAttribute(database, self), 'no'),
          ...(hasCurrentStandby(pair) ? standbyAttributes(pair, true) : []),
        ]
      : [setting(sourceAttribute(database), self)];
    const mark =
      database.kind === 'mariadb' ? [] : [setting(primaryAttribute(database), `${self}:${facts.promotionMark}`)];
    return [score(PRIMARY_SCORE), ...ofKind, ...mark];
  }
  const named = namedPrimary(state, database);
  if (named?.node === self) {
    const hasSameFiles = named.mark === null || named.mark === facts.promotionMark;
    if (!hasSameFiles) return [score(null)];
    return isPostgresql ? [] : [score(facts.role === 'replica' ? PRIMARY_SCORE : null)];
  }
  const isPreferred = valueAt(state, scoreAttribute(database, self)) === PRIMARY_SCORE;
  // The other node's primary scores a PostgreSQL standby. Until then, a former primary must not win the role back.
  if (isPostgresql) return isPreferred && named !== null ? [score(STANDBY_SCORE)] : [];
  if (facts.role === 'replica' && facts.link === 'streaming' && facts.fault === null) return [score(REPLICA_SCORE)];
  return facts.role === 'stopped' || hasLostPrimary || isPreferred ? [score(null)] : [];
}

/**
 * The cluster feature level, which lets nodes with different releases share a cluster.
 *
 * Every member applies every message by itself, so all members must understand it in the same way. Each release
 * supports the levels up to {@link FEATURE_LEVEL}. The cluster works at the lowest level of its nodes, and refuses a
 * change that needs a higher one. See `docs/internals/crm/feature-levels.md`.
 */

import type { ClusterCommand } from '@nyx/contract';
import { phraseText } from '../../reporting/phrases.ts';
import { type Refusal, refusalFor } from '../../reporting/refusals.ts';
import type { ClusterState } from '../state/cluster-state.ts';
import { DATABASE_LEVEL } from '../state/database-record.ts';
import { hasDatabaseContent } from '../state/databases.ts';
import { EARLIER_ATTRIBUTES_LEVEL, hasEarlierAttributes } from '../state/earlier-attributes.ts';
import { LONE_WRITES_LEVEL } from '../state/lone-writes.ts';
import { ORDER_TIMES_LEVEL } from '../state/order-times.ts';
import type { Environment } from './context.ts';

/** The highest feature level that this release supports. */
export const FEATURE_LEVEL = 2;

/** The feature level that introduced each command. */
const COMMAND_LEVELS: Readonly<Record<ClusterCommand['type'], number>> = {
  'announce-restart': 1,
  'claim-promotion': 1,
  cleanup: 1,
  configure: 1,
  'end-sessions': 1,
  fence: 1,
  leave: 1,
  maintenance: 1,
  move: 1,
  'put-user': 1,
  recover: 1,
  'test-failover': 1,
  'measure-fencing': 1,
  'power-on': 1,
  'release-promotion': 1,
  'remove-user': 1,
  'report-failover-test': 1,
  restart: 1,
  standby: 1,
  start: 1,
  stop: 1,
  unstandby: 1,
  'set-role': 1,
  'create-token': 1,
  'revoke-token': 1,
  'create-invitation': 1,
  'use-invitation': 1,
  'use-local-data': 1,
  'withdraw-invitation': 1,
  acknowledge: 1,
  unacknowledge: 1,
  'record-database': DATABASE_LEVEL,
  'promote-database': DATABASE_LEVEL,
  'rebuild-database': DATABASE_LEVEL,
};

/** The feature level that a member needs in order to decode the command. */
export const commandLevel = ({ type }: ClusterCommand): number => COMMAND_LEVELS[type];

/**
 * Returns the refusal of a change that needs `level`, or `null` if every node supports that level.
 *
 * An offline node counts with the level that it had when it was last online: if it returned unable to read the
 * configuration, it could neither fence nor take over. A node that has never joined is checked when it joins.
 */
export function featureLevelRefusal({ nodes }: ClusterState, level: number): Refusal | null {
  const older = nodes.filter(({ featureLevel }) => featureLevel !== null && featureLevel < level);
  if (older.length === 0) return null;
  return refusalFor('level-unsupported', { level, nodes: older.map(({ name }) => name) });
}

/** The feature level that a node needs in order to read `state`, with its current and proposed versions. */
export function requiredFeatureLevel(state: ClusterState, environment: Environment): number {
  const documents = state.committed.version === null ? state.proposals : [state.committed, ...state.proposals];
  const readings = [...documents, ...(state.removal?.parts ?? [])].map(({ document }) =>
    environment.readDocument(document, phraseText('current-document')),
  );
  const ofRecords = [
    hasEarlierAttributes(state) ? EARLIER_ATTRIBUTES_LEVEL : 1,
    hasDatabaseContent(state) ? DATABASE_LEVEL : 1,
    state.loneWrites ? LONE_WRITES_LEVEL : 1,
    state.orderTimes ? ORDER_TIMES_LEVEL : 1,
  ];
  return Math.max(...ofRecords, ...readings.flatMap((reading) => (reading.ok ? [reading.featureLevel] : [])));
}

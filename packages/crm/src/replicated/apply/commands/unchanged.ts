/**
 * Recognizes a command whose declared state already holds, and accepts it without a version or an event (decision 0076).
 */

import type { ClusterConfiguration } from '@nyx/config';
import type { ClusterCommand, StoredToken } from '@nyx/contract';
import { assertNever } from '@nyx/foundation';
import { parseMoment } from '@nyx/scheduler/replay';
import { activityOf } from '../../model/activity.ts';
import { replySeq } from '../../reporting/record.ts';
import { may } from '../../rules/authority.ts';
import { type CommittedState, isInStandby, isNodeOnline, versionOf, withCommitted } from '../../state/cluster-state.ts';
import type { ApplyContext, CommandOf } from '../context.ts';
import { primitivesNamed } from '../names.ts';
import { namedNodes } from './changes.ts';
import { leavesRecord } from './databases.ts';
import { locationsBeforeCommand } from './locations.ts';
import { overridesAfter } from './overrides.ts';

type Configured = ApplyContext & { readonly configuration: ClusterConfiguration };

/**
 * Whether the command would change nothing. Always false in a partition that may not commit, because its state may be
 * outdated.
 */
export function changesNothing(context: ApplyContext, command: ClusterCommand): boolean {
  const { state, configuration } = context;
  if (!configuration || !may(context, 'commit')) return false;
  // A pending proposal can be committed or abandoned, so the state must hold in both cases.
  const outcomes = [state, ...state.proposals.map((proposal) => withCommitted(state, proposal))];
  return outcomes.every((each) => isSatisfied({ ...context, configuration, state: each }, command));
}

/**
 * The reply waits until the members have written their state. That proves that the sender is still in the primary
 * partition, and covers an earlier request that took effect but is not on disk yet.
 */
export function acceptUnchanged(context: ApplyContext, commandId: string): void {
  const { state, consequences } = context;
  const summary = { code: 'unchanged', parameters: {} } as const;
  const acceptance = { seq: replySeq(state), version: versionOf(state), summary, isUnchanged: true } as const;
  consequences.push(
    { type: 'accepted', commandId, acceptance, priorLocations: locationsBeforeCommand(context), answer: 'written' },
    { type: 'write', commandId },
  );
}

function isSatisfied(context: Configured, command: ClusterCommand): boolean {
  const { state, configuration } = context;
  const { users, grants } = state.committed;
  const userNamed = (name: string) => users.find((user) => user.name === name);
  switch (command.type) {
    case 'configure':
      // Applying the current configuration is how an operator dismisses a diverged one.
      return state.divergences.length === 0 && isCurrentDocument(context, command);
    case 'standby':
    case 'unstandby': {
      const names = namedNodes(configuration, command.nodes);
      return !('code' in names) && names.every((name) => isInStandby(state, name) === (command.type === 'standby'));
    }
    case 'maintenance':
    case 'stop':
    case 'start': {
      const after = overridesAfter(configuration, state, command, { by: '', reason: '', at: '' });
      return !('code' in after) && scopesOf(after) === scopesOf(state.committed);
    }
    case 'acknowledge':
      return state.acknowledgments.some(({ id }) => id === command.id);
    case 'unacknowledge':
      return !state.acknowledgments.some(({ id }) => id === command.id);
    case 'move':
      return isAtDestination(context, command);
    case 'put-user': {
      const known = userNamed(command.user.name);
      return known?.role === command.user.role && known.passwordDigest === command.user.passwordDigest;
    }
    case 'set-role':
      return userNamed(command.name)?.role === command.role;
    case 'remove-user':
      return userNamed(command.name) === undefined;
    case 'create-token':
      return grants.tokens.some((token) => isEquivalent(token, command.token));
    case 'revoke-token':
      return grants.tokens.every(({ name }) => name !== command.name);
    case 'withdraw-invitation':
      return grants.invitations.every(({ id }) => id !== command.id);
    case 'record-database':
    case 'promote-database':
    case 'rebuild-database':
      return leavesRecord(context, context.sender, command);
    // These commands do not declare a state, so each of them takes effect.
    case 'announce-restart':
    case 'claim-promotion':
    case 'cleanup':
    case 'create-invitation':
    case 'end-sessions':
    case 'fence':
    case 'power-on':
    case 'leave':
    case 'measure-fencing':
    case 'recover':
    case 'release-promotion':
    case 'report-failover-test':
    case 'restart':
    case 'test-failover':
    case 'use-invitation':
    case 'use-local-data':
      return false;
    default:
      return assertNever(command, 'command');
  }
}

/** Members of all releases must decide alike, so this is narrower than `splitVersionComment`. */
const FIRST_LINE_VERSION = /^# Taken from version \d+ of the configuration\b[^\n]*\n/;

/** Comments count, because the cluster stores them. The version comment and final line break of `config show` do not. */
function isCurrentDocument({ state, environment }: Configured, { document, origin }: CommandOf<'configure'>): boolean {
  const current = state.committed;
  if (document === current.document) return true;
  const bare = (text: string): string => text.replace(FIRST_LINE_VERSION, '').trimEnd();
  const reading = environment.readDocument(document, origin);
  return reading.ok && reading.digest === current.documentDigest && bare(reading.document) === bare(current.document);
}

/** Ignores the author, reason and time, so an override keeps those of its first request. */
const scopesOf = ({ overrides }: Pick<CommittedState, 'overrides'>): string =>
  [...new Set(overrides.map(({ kind, node, resource }) => JSON.stringify([kind, node, resource])))].sort().join();

/** Whether the resource is on the node or already on its way there. */
function isAtDestination({ state, configuration, writer }: Configured, { resource, node }: CommandOf<'move'>): boolean {
  const [placed] = primitivesNamed(configuration, resource);
  if (!placed || node === null || !isNodeOnline(state, node) || isInStandby(state, node)) return false;
  const pending = state.transition.moves.find((move) => move.resource === (placed.group ?? placed.primitive.id));
  if (pending) return pending.to === node;
  const activity = activityOf(state, configuration, writer).get(placed.primitive.id);
  // An operator may have moved an unmanaged resource by hand.
  if (!activity || activity.instances.some(({ managed, activeOn }) => !managed && activeOn.includes(node)))
    return false;
  return (placed.clone?.promotion ? activity.promotedOn : activity.activeOn).includes(node);
}

/** Whether the stored token is still valid and was created by the same request. */
function isEquivalent(stored: StoredToken, wanted: StoredToken): boolean {
  const msOf = (at: string): number => parseMoment(`${at.slice(0, 19)}Z`) ?? Number.NaN;
  const lifetimeMs = ({ created, expires }: StoredToken) => expires && msOf(expires) - msOf(created);
  return (
    (['name', 'user', 'role', 'parent'] as const).every((key) => stored[key] === wanted[key]) &&
    (stored.expires === null || stored.expires > wanted.created) &&
    (stored.expires === wanted.expires || lifetimeMs(stored) === lifetimeMs(wanted))
  );
}

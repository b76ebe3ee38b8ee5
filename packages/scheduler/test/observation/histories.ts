/** A short notation for the history of one resource, `db`, on the nodes `a` and `b`. */

import { compile } from '../../src/compile/compile.ts';
import type {
  ClusterModel,
  MetaAttributes,
  NodeModel,
  OnFail,
  OperationRecord,
  PrimitiveModel,
  ResourceHistory,
} from '../../src/index.ts';
import type { ObservedSlot } from '../../src/observe/observation.ts';
import { observe } from '../../src/observe/observe.ts';
import { settingsIn } from '../../src/settings/meta-attributes.ts';
import { dummy, member, twoNodes } from '../models.ts';

export const NOW_MS = twoNodes().nowMs;
export const TIMEOUT_MS = 60_000;

type Kind = Pick<OperationRecord, 'operation' | 'intervalMs' | 'expectedExitCode' | 'migrateTarget'>;

const KINDS: Readonly<Record<string, Kind>> = {
  probe: { operation: 'monitor', intervalMs: 0, expectedExitCode: 7 },
  monitor: { operation: 'monitor', intervalMs: 10_000, expectedExitCode: 0 },
  'monitor-promoted': { operation: 'monitor', intervalMs: 11_000, expectedExitCode: 8 },
  'monitor-stopped': { operation: 'monitor', intervalMs: 12_000, expectedExitCode: 7 },
  migrate_to: { operation: 'migrate_to', intervalMs: 0, expectedExitCode: 0, migrateTarget: 'b' },
};

const kindOf = (name: string): Kind => KINDS[name] ?? { operation: name, intervalMs: 0, expectedExitCode: 0 };

/**
 * Reads records such as `start monitor=7 stop=timed-out`, oldest first. An operation without `=` has the expected result.
 * `old:` marks a result that is older than the failure timeout, and `late:` one that is newer than all others.
 */
export const records = (text: string, firstCallId = 10): readonly OperationRecord[] =>
  (text.match(/\S+/g) ?? []).map((word, index) => {
    const [, age, name = '', result = ''] = /^(?:(old|late):)?([^=]+)=?(.*)$/.exec(word) ?? [];
    const kind = kindOf(name);
    const status = result === 'pending' || result === 'timed-out' || result === 'cancelled' ? result : 'done';
    return {
      ...kind,
      id: name,
      callId: firstCallId + index,
      status,
      exitCode: result === '' ? kind.expectedExitCode : status === 'done' ? Number(result) : 1,
      lastChangeMs: NOW_MS - (age === 'old' ? 2 * TIMEOUT_MS : age === 'late' ? 0 : 1000),
    };
  });

export interface Situation extends Partial<ClusterModel> {
  /** The records on `a`. Those before a `|` are the failures from before the latest probe. */
  readonly a?: string;
  readonly b?: string;
  readonly nodeA?: Partial<NodeModel>;
  readonly meta?: MetaAttributes;
  /** The settings of the clone, if `db` is cloned. */
  readonly clone?: MetaAttributes;
  /** By the operation's name in the notation. */
  readonly onFail?: Readonly<Record<string, OnFail>>;
  readonly isUnfenced?: boolean;
}

function historyOf(node: string, text: string, firstCallId: number): ResourceHistory {
  const [present = '', earlier = ''] = text.split('|').toReversed();
  return { node, resource: 'db', operations: records(present, firstCallId), earlierFailures: records(earlier, 1) };
}

export function modelOf(situation: Situation): ClusterModel {
  const { a = '', b = 'probe', nodeA, meta, clone, onFail = {}, isUnfenced = false, ...rest } = situation;
  const operations = Object.entries(onFail).map(([name, policy]) => {
    const { operation, intervalMs, expectedExitCode } = kindOf(name);
    return {
      name: operation,
      intervalMs,
      onFail: policy,
      ...(expectedExitCode === 8 && { role: 'Promoted' as const }),
    };
  });
  const db: PrimitiveModel = { ...dummy('db', { 'failure-timeout': `${TIMEOUT_MS}ms`, ...meta }), operations };
  return twoNodes({
    options: { ...twoNodes().options, fencingEnabled: !isUnfenced },
    nodes: [{ ...member('a', '1'), ...nodeA }, member('b', '2')],
    resources: [clone ? { kind: 'clone', id: 'db', settings: settingsIn(clone), child: db } : db],
    // The results of `b` come before those of `a`, unless they are `late`.
    history: [historyOf('a', a, 20), historyOf('b', b, 10)],
    ...rest,
  });
}

export const observationOf = (situation: Situation) => observe(compile(modelOf(situation))).observation;

/** Returns the first slot. */
export const observed = (situation: Situation): ObservedSlot =>
  [...observationOf(situation).slots.values()][0] as ObservedSlot;

/** Describes `db` on `a`, such as `unknown`, `stopped`, `Started` or `Promoted, in doubt, needs stop`. */
export function stateOnA(situation: Situation): string {
  const { copies, knownOn, isBlocked } = observed(situation);
  const copy = copies.find(({ node }) => node === 'a');
  if (!copy) return knownOn.has('a') ? 'stopped' : 'unknown';
  const { role, hasFailedDemotion, isRoleInDoubt, recovery } = copy;
  const doubt = hasFailedDemotion ? 'undemoted' : isRoleInDoubt && 'in doubt';
  return [role, doubt, isBlocked ? 'blocked' : recovery && `needs ${recovery}`].filter(Boolean).join(', ');
}

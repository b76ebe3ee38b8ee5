/**
 * The matrix of agent failures: each kind of resource, each operation, each pattern of failure and each `on-fail`
 * policy. The fault stays in place, also across reboots, until the cluster has reached the outcome that
 * `failure-outcomes.ts` states. Then the agent is repaired. A retry must bring the service back, and the steps of
 * the status everything.
 */
import type { OperationInFlight } from '@nyx/crm/core';
import { BlockedResourcesAreNotTouched } from '../checkers/blocked.ts';
import type { AgentRun } from '../world/host-agents.ts';
import { type Cell, CellRun, type Layout, nameOfLayout } from './cell.ts';
import {
  brokenNodesOf,
  type Failure,
  type FailureCase,
  outcomeAfterRepair,
  outcomeOf,
  PATTERNS,
  type Policy,
} from './failure-outcomes.ts';
import { HOME, PEER, SHAPES, type Shape } from './shapes.ts';

const TIMEOUT_MS = 1000;

/** The resource whose agent fails, in each position that recovery treats differently. */
const SUBJECTS: Readonly<Record<string, readonly [Shape, string]>> = {
  primitive: [SHAPES.primitive, 'db'],
  migrating: [SHAPES.migrating, 'guest'],
  'group-first': [SHAPES.group, 'disk'],
  'group-middle': [SHAPES.group, 'address'],
  'group-last': [SHAPES.group, 'web'],
  clone: [SHAPES.clone, 'cache'],
  'notified-clone': [SHAPES['notified-clone'], 'cache'],
  'cloned-group-first': [SHAPES['cloned-group'], 'store'],
  'cloned-group-last': [SHAPES['cloned-group'], 'front'],
  promotable: [SHAPES.promotable, 'data'],
  'notified-promotable': [SHAPES['notified-promotable'], 'data'],
  'promotable-group-first': [SHAPES['promotable-group'], 'data'],
  'promotable-group-last': [SHAPES['promotable-group'], 'front'],
  'above-promotable': [SHAPES['notified-promotable'], 'app'],
};

const FAILURES: Readonly<Record<string, Failure>> = {
  probe: { operations: ['probe'], trigger: 'boot' },
  reprobe: { operations: ['probe'], trigger: 'cleanup' },
  start: { operations: ['start'], trigger: 'boot', policyOf: 'start' },
  monitor: { operations: ['monitor'], trigger: 'none', policyOf: 'monitor' },
  'promoted-monitor': { operations: ['promoted-monitor'], trigger: 'none', policyOf: 'promoted-monitor' },
  promote: { operations: ['promote'], trigger: 'boot', policyOf: 'promote' },
  demote: { operations: ['demote'], trigger: 'move', policyOf: 'demote' },
  'demote-for-standby': { operations: ['demote'], trigger: 'standby' },
  'stuck-demote': { operations: ['demote'], trigger: 'move', policyOf: 'demote', isIgnoredInVain: true },
  stop: { operations: ['stop'], trigger: 'standby', policyOf: 'stop' },
  'stuck-stop': { operations: ['stop'], trigger: 'standby', policyOf: 'stop', isIgnoredInVain: true },
  'stop-after-crash': { operations: ['stop'], trigger: 'crash' },
  'stop-on-command': { operations: ['stop'], trigger: 'stop' },
  // A process that holds a DRBD device open makes both fail.
  'demote-and-stop': { operations: ['demote', 'stop'], trigger: 'standby' },
  'start-and-stop': { operations: ['start', 'stop'], trigger: 'boot' },
  'probe-and-stop': { operations: ['probe', 'stop'], trigger: 'boot' },
  notify: { operations: ['notify'], trigger: 'standby' },
  'migrate-to': { operations: ['migrateTo'], trigger: 'standby' },
  'migrate-from': { operations: ['migrateFrom'], trigger: 'standby' },
};

/** `default` stands for `restart`, and for `fence` in the case of a stop. */
const POLICIES: readonly Policy[] = ['default', 'ignore', 'block', 'stop', 'standby', 'fence'];
const STOP_POLICIES: readonly Policy[] = ['default', 'ignore', 'block'];

function policiesOf({ policyOf, isIgnoredInVain }: Failure): readonly Policy[] {
  if (isIgnoredInVain) return ['ignore'];
  if (policyOf === undefined) return ['default'];
  if (policyOf === 'stop') return STOP_POLICIES;
  // Only the promoted role can be demoted. For other operations, `demote` is the same as the default.
  return policyOf.startsWith('promote') ? [...POLICIES, 'demote'] : POLICIES;
}

function hasOperations({ layers }: Shape, subject: string, { operations }: Failure): boolean {
  const layer = layers.find(({ members }) => members.includes(subject));
  // Live migration replaces the stop and the start of a move. The other operations are those of any primitive.
  if (layer?.migrates) return operations.every((operation) => operation.startsWith('migrate'));
  return operations.every((operation) => {
    if (operation === 'notify') return layer?.notifies;
    return /promote|demote/.test(operation) ? layer?.clone === 'promotable' : !operation.startsWith('migrate');
  });
}

/** A DC cannot fence itself, and a third node changes the quorum, so the failures that lead to fencing run in all layouts. */
function layoutsOf({ operations }: Failure, policy: Policy): readonly Layout[] {
  const usual = { nodeCount: 2, dc: HOME };
  if (policy === 'fence') return [usual, { nodeCount: 2, dc: PEER }];
  if (policy !== 'default' || !operations.includes('stop')) return [usual];
  return [usual, { nodeCount: 2, dc: PEER }, { nodeCount: 3, dc: HOME }];
}

const nameOf = ({ kind, expectedExitCode }: OperationInFlight): string =>
  kind === 'monitor' && expectedExitCode === 8 ? 'promoted-monitor' : kind;

/**
 * Returns the worst that a failed operation can do: a start or a promotion takes effect, and a stop or a demotion does
 * not. With `on-fail: ignore`, the operator vouches that the operation works whatever it returns, so it takes effect.
 */
function failedRun({ failure, pattern, policy }: FailureCase, { kind }: OperationInFlight): Partial<AgentRun> {
  const takesEffect = (policy === 'ignore' && !failure.isIgnoredInVain) || kind === 'start' || kind === 'promote';
  return { exitCode: 1, takesEffect, ...(pattern === 'hangs' && { durationMs: 2 * TIMEOUT_MS, effectAt: 0.01 }) };
}

function trigger(run: CellRun, { shape, subject, failure }: FailureCase): void {
  switch (failure.trigger) {
    case 'boot':
      return run.boot();
    case 'standby':
      return void run.ask({ type: 'standby', nodes: [HOME], stopServices: true });
    case 'stop':
      return void run.ask({
        type: 'stop',
        resource: shape.layers.find(({ members }) => members.includes(subject))?.id ?? '',
      });
    case 'move':
      return void run.ask({ type: 'move', resource: shape.layers[0].id, node: PEER });
    case 'cleanup':
      return void run.ask({ type: 'cleanup', resource: null, node: null });
    case 'crash':
      return run.cluster.host(HOME).agents?.crashResource(subject);
    case 'none':
      return;
  }
}

function runFailure(which: FailureCase, onTrace?: (line: string) => void): void {
  const { shape, subject, failure, pattern, policy, layout, faulty } = which;
  const onFail = failure.policyOf && policy !== 'default' && { onFail: { operation: failure.policyOf, policy } };
  const run = new CellRun({ shape, subject, ...layout, timeoutMs: TIMEOUT_MS, ...onFail }, layout.dc, onTrace);
  const { cluster } = run;
  if (policy === 'block')
    cluster.addChecker(new BlockedResourcesAreNotTouched(cluster, (each) => failure.policyOf?.endsWith(each) === true));
  if (failure.trigger !== 'boot') run.start();
  run.brokenNodes = brokenNodesOf(which, run.nodes);
  const failed = new Set<string>();
  run.behavior.fault = (node, operation) => {
    const name = nameOf(operation);
    if (operation.resource !== subject || !failure.operations.includes(name)) return null;
    if ((pattern !== 'everywhere' && node !== faulty) || (pattern === 'once' && failed.has(name))) return null;
    failed.add(name);
    return failedRun(which, operation);
  };
  cluster.say(`FAULT: ${failure.operations.join(' and ')} of ${subject} (${pattern})`);
  trigger(run, which);
  run.runUntil(() => failed.size > 0, 'the operation fails');
  const outcome = outcomeOf(which, run.nodes);
  run.expect(() => outcome);
  // A timeout leaves the same state as an error, so the repair is not tried a second time.
  if (pattern === 'hangs') return cluster.rest();
  run.repair();
  const repaired = outcomeAfterRepair(which, run.nodes);
  if (repaired) run.expect(() => repaired);
  run.followAdvice();
  run.finish();
}

function cellsOf(prefix: string, shape: Shape, subject: string, failure: Failure): readonly Cell[] {
  const isPromotable = shape.layers.some(({ clone, members }) => clone === 'promotable' && members.includes(subject));
  // The unpromoted instance and the target of a migration are on the peer.
  const isOnPeer = failure.operations.includes('migrateFrom') || (isPromotable && failure.policyOf === 'monitor');
  const faulty = isOnPeer ? PEER : HOME;
  return policiesOf(failure).flatMap((policy) =>
    layoutsOf(failure, policy).flatMap((layout) =>
      PATTERNS.map((pattern) => ({
        name: `${prefix}/${pattern}/${policy}/${nameOfLayout(layout)}`,
        run: (onTrace) => runFailure({ shape, subject, failure, pattern, policy, layout, faulty }, onTrace),
      })),
    ),
  );
}

/** Returns all cells, named `RESOURCE/OPERATION/PATTERN/ON-FAIL/LAYOUT`. */
export const failureCells = (): readonly Cell[] =>
  Object.entries(SUBJECTS).flatMap(([kind, [shape, subject]]) =>
    Object.entries(FAILURES)
      .filter(([, failure]) => hasOperations(shape, subject, failure))
      .flatMap(([name, failure]) => cellsOf(`${kind}/${name}`, shape, subject, failure)),
  );

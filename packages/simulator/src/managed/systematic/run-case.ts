/**
 * The systematic mode: every transition, interrupted by every fault at every message boundary.
 *
 * Random faults almost never hit a window of one frame. Here a transition first runs undisturbed, which lists its
 * boundaries. The simulator is deterministic, so each case replays that run up to one boundary and injects one fault
 * there. All checkers apply throughout, and once the fault is repaired the cluster must recover without an operator.
 */
import { isOnline, reportingOf } from '@nyx/crm/core';
import { assert } from '@nyx/foundation';
import { Violation } from '../../checkers/checker.ts';
import { SeededRandom } from '../../world/seeded-random.ts';
import { managedCheckers, witnessCheckers } from '../checkers/all-checkers.ts';
import { describeIncompleteRecovery } from '../scenario/full-recovery.ts';
import { DETECTION_SKEW_MS, ringScenario } from '../scenario/ring-scenario.ts';
import { RECOVERY_MS } from '../scenario/run-managed-seed.ts';
import { parseFenceRun, ScriptedBehavior } from '../script/scripted-behavior.ts';
import { DATA, type DocumentTerms, documentOf, nameOfNode } from '../world/documents.ts';
import { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import { sharedEnvironment } from '../world/shared-environment.ts';
import { type Boundary, type BoundaryFault, BoundaryInjector, describeBoundary, faultsAt } from './boundaries.ts';
import { TRANSITIONS, type TransitionSetup, transitionNamed, WITNESS_TRANSITIONS } from './transitions.ts';

/** A transition, with the size and the DC of the cluster in which it runs. */
interface Layout {
  readonly transition: string;
  readonly nodeCount: number;
  readonly dc: number;
}

export interface SystematicCase extends Layout {
  /** Where to inject the fault: an index into the message boundaries recorded in a run without faults. */
  readonly boundary: number;
  readonly fault: BoundaryFault;
}

export interface CaseResult {
  readonly steps: number;
  readonly virtualMs: number;
  readonly violation: { readonly property: string; readonly message: string } | null;
}

/** Each transition runs on two nodes and, without a witness, on three, once with every node as the DC. */
const LAYOUTS: readonly Layout[] = [2, 3].flatMap((nodeCount) =>
  Object.keys({ ...TRANSITIONS, ...(nodeCount === 2 && WITNESS_TRANSITIONS) }).flatMap((transition) =>
    Array.from({ length: nodeCount }, (_, index) => ({ transition, nodeCount, dc: index + 1 })),
  ),
);

/**
 * Returns the names of the scenarios that include this transition and cluster size, such as `2-nodes` and
 * `promotion-2`.
 */
const scenariosOf = ({ transition, nodeCount }: Layout): readonly string[] => [
  transition in WITNESS_TRANSITIONS ? 'witness' : `${nodeCount}-nodes`,
  `${transition}-${nodeCount}`,
];

export const SYSTEMATIC_SCENARIO_NAMES: readonly string[] = [...new Set(LAYOUTS.flatMap(scenariosOf))];

const LOOK_MS = 50;
/** Make fencing slow, so that both sides of a partition would have time to start a resource before either is fenced. */
const FENCING = parseFenceRun(['1s']);
/** A fault lasts until the cluster has settled without the affected node, but at most this long. */
const FAULT_MS = 10_000;

const listed = new Map<string | null, readonly SystematicCase[]>();

/**
 * The cases of one scenario, or of all with `null`, always in the same order. Throws a {@link Violation} if an
 * undisturbed run fails.
 */
export function systematicCases(scenario: string | null): readonly SystematicCase[] {
  const casesOf = (layout: Layout): readonly SystematicCase[] =>
    new Run(layout, () => {})
      .listBoundaries()
      .flatMap((at, boundary) => faultsAt(at, layout.nodeCount).map((fault) => ({ ...layout, boundary, fault })));
  const cases =
    listed.get(scenario) ??
    LAYOUTS.filter((layout) => scenario === null || scenariosOf(layout).includes(scenario)).flatMap(casesOf);
  listed.set(scenario, cases);
  return cases;
}

/**
 * Returns the case for a seed. With N cases, any N consecutive seeds cover each case once. The stride is a prime, so
 * that a shorter run samples all transitions.
 */
export function caseOfSeed(scenario: string | null, seed: number): SystematicCase {
  const cases = systematicCases(scenario);
  const stride = [53, 59, 61].find((prime) => cases.length % prime !== 0) ?? 1;
  const chosen = cases[(seed * stride) % cases.length];
  assert(chosen, 'a scenario has cases');
  return chosen;
}

/** Runs one case. `onTrace` gets a line for each event. */
export function runCase(which: SystematicCase, onTrace: (line: string) => void = () => {}): CaseResult {
  const run = new Run(which, onTrace);
  let violation: CaseResult['violation'] = null;
  try {
    run.interrupt(which.boundary, which.fault);
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    const isViolation = error instanceof Violation;
    const property = isViolation ? error.property : 'the production code does not throw';
    violation = { property, message: `${run.description}: ${isViolation ? error.message : error.stack}` };
    onTrace(`VIOLATION ${violation.message}`);
  }
  return { steps: run.cluster.ring.pace.stepCount, virtualMs: run.cluster.queue.nowMs, violation };
}

const environment = sharedEnvironment();

class Run {
  readonly cluster: ManagedCluster;
  description: string;
  readonly #layout: Layout;
  readonly #behavior = new ScriptedBehavior();
  readonly #terms: DocumentTerms;
  readonly #documents = new Map<string, DocumentTerms>();

  constructor(layout: Layout, onTrace: (line: string) => void) {
    const { transition, nodeCount, dc } = layout;
    this.#layout = layout;
    this.description = `${transition} on ${nodeCount} nodes with ${nameOfNode(dc)} as the DC`;
    this.#terms = {
      nodes: Array.from({ length: nodeCount }, (_, index) => index + 1),
      resources: transitionNamed(transition).resources,
      stickiness: 100,
      variants: {},
      unmanaged: [],
      failureTimeout: '30s',
      fencing: 'devices',
      fenceAction: 'off',
      ...transitionNamed(transition).terms,
    };
    this.cluster = new ManagedCluster(
      {
        ring: ringScenario(nodeCount),
        document: this.#write(this.#terms),
        noticesDeaths: true,
        clockSkewMaxMs: 0,
        hasOtherNetwork: false,
        detectionSkewMs: DETECTION_SKEW_MS,
        environment,
      },
      this.#behavior,
      new SeededRandom('systematic'),
      (words) => onTrace(`${(this.cluster.queue.nowMs / 1000).toFixed(3).padStart(9)} ${words}`),
    );
    for (const checker of [...managedCheckers(this.cluster), ...witnessCheckers(this.cluster)])
      this.cluster.addChecker(checker);
  }

  listBoundaries(): readonly Boundary[] {
    const stage = this.#prepare();
    const boundaries: Boundary[] = [];
    new BoundaryInjector(this.cluster, (boundary) => boundaries.push(boundary));
    const { begin, durationMs } = transitionNamed(this.#layout.transition);
    begin(stage);
    this.#settle(durationMs);
    return boundaries;
  }

  interrupt(index: number, fault: BoundaryFault): void {
    const { cluster } = this;
    const stage = this.#prepare();
    let count = 0;
    const injector = new BoundaryInjector(cluster, (boundary) => {
      if (count++ < index) return;
      const words = `${fault.type} of ${nameOfNode(fault.node)} ${describeBoundary(boundary)}`;
      this.description += `, ${words}`;
      cluster.say(`FAULT: ${words}`);
      injector.inject(fault);
    });
    transitionNamed(this.#layout.transition).begin(stage);
    assert(
      this.#runUntil(() => count > index, RECOVERY_MS),
      'the replay reaches its boundary',
    );
    this.#runUntil(this.#hasSettledAgain(), FAULT_MS);
    // A node that was cut off may still seem to be a member, and a watchdog acts only later.
    if (this.#layout.transition in WITNESS_TRANSITIONS) this.#runUntil(() => false, FAULT_MS);
    cluster.say('the fault is repaired');
    injector.heal();
    this.#behavior.agents.clear();
    this.#recover();
  }

  #write(terms: DocumentTerms): string {
    const document = documentOf(terms);
    this.#documents.set(document, terms);
    return document;
  }

  #prepare(): TransitionSetup {
    const { cluster } = this;
    const { hosts } = cluster;
    const dc = cluster.host(nameOfNode(this.#layout.dc));
    for (const host of hosts) {
      this.#behavior.devices.set(host.name, FENCING);
      // Give the intended DC the fastest disk, because the first member to write its state becomes the DC.
      host.disk.flushMs = host === dc ? [1, 1] : [8, 8];
      cluster.boot(host, host === dc ? 0 : 500);
    }
    this.#settle();
    assert(dc.manager?.core.state.dc === dc.name, `${dc.name} is the DC`);
    const [resource = ''] = this.#terms.resources;
    const active = hosts.find(({ agents }) => (resource === DATA ? agents?.promoted : agents?.active)?.has(resource));
    const standby = hosts.find((host) => host !== active);
    assert(active && standby, `${resource} runs on one host`);
    const configure = (change: Partial<DocumentTerms>): void => {
      const document = this.#write({ ...this.#terms, ...change });
      cluster.ask(active, { type: 'configure', document, origin: 'changed.yaml' });
    };
    const stage = { cluster, behavior: this.#behavior, terms: this.#terms, active, standby, configure };
    const { prepare } = transitionNamed(this.#layout.transition);
    prepare?.(stage);
    if (prepare) this.#settle();
    return stage;
  }

  /**
   * Returns a predicate that becomes true once the cluster has changed since this call and has settled again, with
   * every powered host as a member.
   */
  #hasSettledAgain(): () => boolean {
    const { hosts } = this.cluster;
    const lastSeq = Math.max(...hosts.map(({ manager }) => manager?.reporting.lastSeq ?? 0));
    const hasSettled = ({ manager }: ManagedHost): boolean => {
      const state = manager?.core.state;
      if (!state?.settled || reportingOf(state).lastSeq <= lastSeq) return false;
      return hosts.every(({ name, isPowered }) => {
        const node = state.nodes.find((each) => each.name === name);
        return isPowered ? isOnline(node) : node?.condition === 'fenced';
      });
    };
    return () => hosts.some(({ isPowered }) => isPowered) && hosts.every((host) => !host.isPowered || hasSettled(host));
  }

  #settle(atLeastMs = 0): void {
    const hasSettled = this.#hasSettledAgain();
    this.#runUntil(() => false, atLeastMs);
    if (!this.#runUntil(hasSettled, RECOVERY_MS))
      throw new Violation('an undisturbed transition ends', `${this.description} does not settle`);
  }

  #recover(): void {
    const { cluster } = this;
    const missing = (): string | null =>
      describeIncompleteRecovery(cluster, (document) => this.#documents.get(document) ?? null);
    const isWhole = (): boolean => {
      // A fence agent that was still running may power a host off after the repair.
      for (const host of cluster.hosts) cluster.boot(host);
      return missing() === null;
    };
    if (!this.#runUntil(isWhole, RECOVERY_MS))
      throw new Violation('the cluster recovers once the fault is repaired', missing() ?? '');
  }

  /** Advances virtual time until the condition holds. Returns false if it does not hold within `timeoutMs`. */
  #runUntil(condition: () => boolean, timeoutMs: number): boolean {
    const { queue } = this.cluster;
    const endMs = queue.nowMs + timeoutMs;
    while (!condition()) {
      if (queue.nowMs >= endMs) return false;
      const untilMs = queue.nowMs + LOOK_MS;
      while (queue.runNext(untilMs));
    }
    return true;
  }
}

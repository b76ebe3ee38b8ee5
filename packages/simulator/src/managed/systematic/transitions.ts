/** The transitions that the systematic mode interrupts: each takes a settled cluster through one ordinary change. */
import type { ClusterCommand } from '@nyx/crm/core';
import { assert } from '@nyx/foundation';
import type { ScriptedBehavior } from '../script/scripted-behavior.ts';
import { DATA, type DocumentTerms, SERVICE, WITNESS } from '../world/documents.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';

/** A settled cluster and the handles needed to start a transition in it. */
export interface TransitionSetup {
  readonly cluster: ManagedCluster;
  readonly behavior: ScriptedBehavior;
  readonly terms: DocumentTerms;
  /** The host that runs the first resource, or has it promoted. */
  readonly active: ManagedHost;
  /** The first host other than the active one. */
  readonly standby: ManagedHost;
  /** Applies a changed configuration. */
  readonly configure: (change: Partial<DocumentTerms>) => void;
}

export interface Transition {
  readonly resources: readonly string[];
  readonly terms?: Partial<DocumentTerms>;
  /** How long the transition lasts at least, if the cluster can appear settled in the middle of it. */
  readonly durationMs?: number;
  /**
   * Sets up the cluster for the transition under test. No fault is injected until the cluster has settled after this
   * setup.
   */
  readonly prepare?: (stage: TransitionSetup) => void;
  readonly begin: (stage: TransitionSetup) => void;
}

const GROUP = ['disk', 'address'];
const SINGLE = 'backup';

const move = (resource: string, { name }: ManagedHost): ClusterCommand => ({ type: 'move', resource, node: name });

/**
 * Sends a request while the active host stops a resource. The request cancels the pending actions of the current plan,
 * so the DC must send the next start in a separate message, which can be lost.
 */
function askDuringStop({ cluster, active, standby }: TransitionSetup, command: ClusterCommand): void {
  let isAsked = false;
  cluster.addChecker({
    property: 'a second request arrives during the stop',
    evaluations: 0,
    onOperation(host, { operation }) {
      if (isAsked || host !== active || operation !== 'stop') return;
      isAsked = true;
      cluster.queue.after(5, () => cluster.ask(standby, command));
    },
  });
}

export const TRANSITIONS: Readonly<Record<string, Transition>> = {
  switchover: {
    resources: GROUP,
    begin: ({ cluster, active, standby }) => cluster.ask(active, move(SERVICE, standby)),
  },
  'replanned-switchover': {
    resources: [SINGLE],
    begin(stage) {
      askDuringStop(stage, { type: 'cleanup', resource: SINGLE, node: stage.standby.name });
      stage.cluster.ask(stage.active, move(SINGLE, stage.standby));
    },
  },
  'replanned-restart': {
    resources: [SINGLE],
    begin(stage) {
      askDuringStop(stage, move(SINGLE, stage.standby));
      stage.active.agents?.crashResource(SINGLE);
    },
  },
  'resource-failover': {
    resources: [SINGLE],
    begin({ behavior, active }) {
      behavior.agents.set(`${SINGLE} start ${active.name}`, 'fails');
      active.agents?.crashResource(SINGLE);
    },
  },
  'host-failover': {
    resources: [SINGLE],
    begin: ({ cluster, active }) => cluster.cutPower(active, 'the transition is a failover'),
  },
  promotion: {
    resources: [DATA],
    begin: ({ cluster, active, standby }) => cluster.ask(active, move(DATA, standby)),
  },
  'configuration-change': {
    resources: [SINGLE],
    begin: ({ configure }) => configure({ variants: { [SINGLE]: 1 }, resources: [SINGLE, 'queue'] }),
  },
  join: {
    resources: [SINGLE],
    prepare: ({ cluster, standby }) => cluster.cutPower(standby, 'the host must join later'),
    begin: ({ cluster, standby }) => cluster.boot(standby),
  },
};

const WITH_WITNESS = { resources: [SINGLE], terms: { witness: WITNESS, fencing: 'none' }, durationMs: 1000 } as const;

/** The transitions of two nodes with a witness. */
export const WITNESS_TRANSITIONS: Readonly<Record<string, Transition>> = {
  'witness-added': { ...WITH_WITNESS, terms: {}, begin: ({ configure }) => configure({ witness: WITNESS }) },
  'witness-removed': {
    ...WITH_WITNESS,
    terms: { witness: WITNESS },
    begin: ({ configure }) => configure({ witness: null }),
  },
  'witness-replaced': {
    ...WITH_WITNESS,
    begin: ({ configure }) => configure({ witness: { ...WITNESS, store: 2, watchdogMs: 4000 } }),
  },
  'witness-switchover': {
    ...WITH_WITNESS,
    begin: ({ cluster, active, standby }) => cluster.ask(active, move(SINGLE, standby)),
  },
  'witness-failover': {
    ...WITH_WITNESS,
    begin: ({ cluster, active }) => cluster.cutPower(active, 'the transition is a failover'),
  },
  'witness-rejoin': {
    ...WITH_WITNESS,
    prepare: ({ cluster, standby }) => cluster.cutPower(standby, 'the host must join later'),
    begin: ({ cluster, standby }) => cluster.boot(standby),
  },
  'witness-outage': {
    ...WITH_WITNESS,
    durationMs: 8000,
    begin: ({ cluster }) => cluster.queue.after(3000, cluster.witness.fail('down')),
  },
  'witness-restart': {
    ...WITH_WITNESS,
    durationMs: 3000,
    begin({ cluster, active }) {
      const request = cluster.ask(active, { type: 'announce-restart', withinMs: 5000 });
      cluster.queue.after(500, () => request?.answer && 'acceptance' in request.answer && cluster.crashRing(active));
      cluster.queue.after(1500, () => cluster.startRing(active));
    },
  },
};

export function transitionNamed(name: string): Transition {
  const transition = TRANSITIONS[name] ?? WITNESS_TRANSITIONS[name];
  assert(transition, `the transition ${name} exists`);
  return transition;
}

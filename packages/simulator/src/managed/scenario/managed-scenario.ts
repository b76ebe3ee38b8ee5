/** Generates the cluster scenario for a seed: size, configuration, behavior of agents and fence devices, and faults. */

import { ALERT_EVENTS } from '@nyx/config';
import type { DatabaseKind } from '@nyx/crm/core';
import type { SeededRandom } from '../../world/seeded-random.ts';
import {
  DATA,
  DEVICE_KINDS,
  type DocumentTerms,
  MIGRATING,
  nameOfNode,
  SERVICE_MEMBERS,
  SINGLE_RESOURCES,
  WITNESS,
} from '../world/documents.ts';
import type { FenceAgentVersions } from '../world/fence-devices.ts';
import { drawSetting, RARE_SETTINGS } from '../world/rare-settings.ts';
import { drawShape } from '../world/shapes.ts';
import { drawSite, type Site, shapeOf } from '../world/sites.ts';
import { drawVotes } from './changing-votes.ts';
import { drawWitness } from './witness-faults.ts';

/** The relative frequency of each fault. */
export interface ManagedFaultWeights {
  readonly losePower: number;
  readonly losePowerEverywhere: number;
  readonly crashRing: number;
  readonly stallRing: number;
  readonly crashManager: number;
  readonly crashAllManagers: number;
  readonly stallManager: number;
  readonly stallAllManagers: number;
  readonly cutOff: number;
  readonly cutPair: number;
  readonly blackout: number;
  readonly cutBriefly: number;
  readonly freezeHost: number;
  readonly hangHost: number;
  readonly panicHost: number;
  readonly cyclePower: number;
  readonly crashResource: number;
  readonly breakDevice: number;
  readonly fillDisk: number;
  readonly lockDisk: number;
  readonly hangDisk: number;
  readonly standby: number;
  readonly unstandby: number;
  readonly move: number;
  readonly cleanup: number;
  readonly fence: number;
  readonly leave: number;
  readonly announceRestart: number;
  readonly configure: number;
  readonly maintenance: number;
  readonly stop: number;
  readonly start: number;
  readonly restart: number;
}

type Range = readonly [low: number, high: number];

export interface ManagedScenario {
  readonly nodeCount: number;
  readonly terms: DocumentTerms;
  readonly noticesDeaths: boolean;
  readonly clockSkewMaxMs: number;
  /** True if the hosts can also reach each other over a network that carries no cluster link. */
  readonly hasOtherNetwork: boolean;
  /** The duration of a resource agent run. */
  readonly agentMs: Range;
  /** The duration of `migrate_to`, if it differs from that of other operations. */
  readonly migrationMs?: Range;
  /** The durations of which each start takes one, if they differ from that of other operations. */
  readonly startMs?: readonly number[];
  /** The duration of every probe and notification, if it is fixed. Results that arrive together need only one plan. */
  readonly inquiryMs?: number;
  /** The probability that one agent run fails during the fault phase. */
  readonly failProbability: number;
  readonly hangProbability: number;
  /** The response time of each node's fence device, in order of node ID. */
  readonly deviceMs: readonly number[];
  /** The same for the PDUs, if there is a second fencing level. */
  readonly pduMs?: readonly number[];
  readonly fenceAgents?: FenceAgentVersions;
  /** How long each node's first device takes to cut the power, if that is later than its replies to queries. */
  readonly lateCutMs?: readonly number[];
  readonly bmcsDieWithHosts?: boolean;
  /** The kinds of fence devices that a node cannot reach throughout the fault phase, although its peers can. */
  readonly unreachableDevices?: readonly { readonly requester: string; readonly kind: string }[];
  /** When a simulated fence device cuts the power, as a fraction of its total response time. */
  readonly cutShare: number;
  /** The typical duration of a `blackout`, if it is a switch that reboots and not a brief disturbance. */
  readonly switchOutageMs?: number;
  /** Every host boots for the first time within this period after the simulation starts. */
  readonly firstBootsMs: number;
  /** When the fault phase begins, if that is later than the last boot. */
  readonly faultsFromMs?: number;
  readonly faults: ManagedFaultWeights;
  readonly faultIntervalMs: Range;
  readonly faultPhaseMs: number;
  /** The probability that the next fault follows almost immediately. */
  readonly togetherProbability: number;
  /**
   * True if an operator runs `nyxctl recover` for hosts that really are off. Hosts then stay off longer and may boot
   * disconnected from the network.
   */
  readonly hasRecoveries: boolean;
  /** True if operations sometimes end before their agent runs. */
  readonly hasLaunchFaults?: boolean;
  /** True if the reporting part of one member is damaged again and again. */
  readonly damagesReporting?: boolean;
  /** True if the cluster is left without an operator between the fault phase and the repair. */
  readonly isUnattended?: boolean;
  /** True if an operator replaces hosts during the fault phase. */
  readonly hasReplacements?: boolean;
  /** True if an operator performs documented procedures during the fault phase. `faults` then holds only commands. */
  readonly hasProcedures?: boolean;
  /** True if one failure at a time strikes the healthy cluster, instead of `faults`. */
  readonly hasSingleFailures?: boolean;
  /** True if managers restart during one failover after another. `faults` then holds only commands. */
  readonly interruptsFailovers?: boolean;
  /** True if operators watch the status closely and acknowledge its problems. */
  readonly hasAcknowledgments?: boolean;
  /** True if `faults` only prepare the cluster for tests of the takeovers that its status promises. */
  readonly testsPromises?: boolean;
  /** True if faults last until an operator repairs them as the status advises, instead of `faults`. */
  readonly testsAdvice?: boolean;
  /** The cluster runs only a replicated database, which gets faults of its own instead of `faults`. */
  readonly database?: DatabaseKind;
  /** The services from which `terms.shape` was made. They meet their own events, instead of `faults`. */
  readonly site?: Site;
}

export const MANAGED_FAULTS = [
  ...['losePower', 'losePowerEverywhere', 'crashRing', 'stallRing', 'crashManager', 'crashAllManagers'],
  ...['stallManager', 'stallAllManagers', 'cutOff', 'cutPair', 'blackout', 'crashResource', 'breakDevice'],
  ...['fillDisk', 'lockDisk', 'hangDisk', 'standby', 'unstandby', 'move', 'cleanup', 'fence', 'leave'],
  ...['announceRestart', 'configure', 'maintenance', 'stop', 'start', 'restart'],
  ...['cutBriefly', 'freezeHost', 'hangHost', 'panicHost', 'cyclePower'],
] as (keyof ManagedFaultWeights)[];

/**
 * The faults that are injected only rarely, because they destroy state that other faults need in order to have an
 * effect.
 */
const RARE: readonly (keyof ManagedFaultWeights)[] = ['losePowerEverywhere', 'fence', 'leave', 'announceRestart'];

function drawFaults(random: SeededRandom): ManagedFaultWeights {
  const weightOf = (name: keyof ManagedFaultWeights): number => {
    if (random.chance(0.5)) return 0;
    return RARE.includes(name) ? 1 : random.between(1, 6);
  };
  return weightsOf(weightOf);
}

const weightsOf = (weightOf: (name: keyof ManagedFaultWeights) => number): ManagedFaultWeights =>
  Object.fromEntries(MANAGED_FAULTS.map((name) => [name, weightOf(name)])) as unknown as ManagedFaultWeights;

function drawManagedScenario(random: SeededRandom): ManagedScenario {
  const nodeCount = random.pick([2, 2, 2, 3, 3, 3, 4, 5]);
  const fails = random.chance(0.5);
  const terms: DocumentTerms = {
    nodes: Array.from({ length: nodeCount }, (_, index) => index + 1),
    resources: [
      ...SERVICE_MEMBERS,
      ...SINGLE_RESOURCES.slice(0, random.between(0, SINGLE_RESOURCES.length)),
      ...(random.stream('promotable').chance(0.5) ? [DATA] : []),
    ],
    stickiness: random.pick([0, 100]),
    variants: {},
    unmanaged: [],
    failureTimeout: '30s',
    fencing: random.stream('fencing').chance(0.1) ? 'disk' : 'devices',
    fenceAction: random.pick(['off', 'reboot'] as const),
  };
  return {
    nodeCount,
    terms,
    noticesDeaths: random.chance(0.5),
    clockSkewMaxMs: random.pick([0, 3000, 43_200_000]),
    hasOtherNetwork: random.stream('other network').chance(0.5),
    agentMs: random.pick([
      [5, 60],
      [50, 400],
      [200, 3000],
    ] as const),
    failProbability: fails ? random.pick([0.02, 0.1]) : 0,
    hangProbability: fails ? random.pick([0, 0.02]) : 0,
    deviceMs: terms.nodes.map(() => random.pick([60, 300, 1000, 4000])),
    cutShare: random.pick([0.1, 0.5, 0.95]),
    firstBootsMs: random.pick([10, 500, 9000]),
    faults: drawFaults(random.stream('faults')),
    faultIntervalMs: random.pick([
      [50, 1500],
      [500, 5000],
      [3000, 12_000],
    ] as const),
    faultPhaseMs: random.pick([8000, 20_000, 40_000]),
    togetherProbability: random.pick([0.1, 0.4]),
    hasRecoveries: false,
  };
}

/** Overrides parts of a randomly generated scenario to produce a named scenario. */
type Narrowed = (drawn: ManagedScenario, random: SeededRandom) => ManagedScenario;

const withFaults =
  (...names: readonly (keyof ManagedFaultWeights)[]) =>
  (drawn: ManagedScenario): ManagedScenario => ({
    ...drawn,
    faults: weightsOf((name) => (names.includes(name) ? 3 : 0)),
  });

/**
 * The `on-fail` combinations to choose from. Ignoring a failed stop is excluded, because it allows a resource to run
 * twice.
 */
const ON_FAIL: readonly NonNullable<DocumentTerms['onFail']>[] = [
  { monitor: 'block' },
  { stop: 'block' },
  { start: 'block', promote: 'block' },
  { monitor: 'block', start: 'block', stop: 'block' },
  { monitor: 'ignore' },
  { monitor: 'ignore', start: 'ignore', stop: 'block' },
];

/** A scenario in which operations fail often, with `on-fail: block` or `ignore`. */
const withOnFail: Narrowed = (drawn, random) => {
  const resources = drawn.terms.resources.filter((each) => !SINGLE_RESOURCES.includes(each) || each === MIGRATING);
  return {
    ...drawn,
    terms: { ...drawn.terms, resources, onFail: random.pick(ON_FAIL) },
    faults: { ...drawn.faults, crashManager: 6, crashAllManagers: 3, cutOff: 4, crashResource: 8 },
    failProbability: 0.1,
    faultIntervalMs: [500, 6000],
    faultPhaseMs: 30_000,
  };
};

/** Two nodes with a witness. Most runs have random faults. The others have single failures, procedures or recoveries. */
const withWitness: Narrowed = (drawn, random) => {
  const fencing = random.pick(['devices', 'none'] as const);
  const resources = [...SERVICE_MEMBERS, ...random.pick([[], [], [], [DATA], [DATA], ['backup'], [MIGRATING]])];
  const requires = random.chance(0.3) ? { [random.pick(['address', 'backup'])]: 'quorum' } : {};
  const terms: DocumentTerms = {
    ...drawn.terms,
    nodes: [1, 2],
    fencing,
    resources,
    requires,
    failureTimeout: '10s',
    witness: drawWitness(random),
  };
  const pair = { ...drawn, nodeCount: 2, terms, faultPhaseMs: random.pick([12_000, 24_000]) };
  const healthy = { ...withFaults('move', 'cleanup', 'restart')(pair), failProbability: 0, hangProbability: 0 };
  switch (random.below(10)) {
    case 0:
    case 3: {
      const service = resources.filter((each) => !SINGLE_RESOURCES.includes(each));
      const sticky = { ...terms, resources: service, stickiness: 1000, witness: WITNESS };
      return {
        ...healthy,
        terms: sticky,
        deviceMs: drawn.deviceMs.map((ms) => Math.min(ms, 1000)),
        agentMs: [5, 60],
        faultPhaseMs: 30_000,
        hasSingleFailures: true,
      };
    }
    case 1:
      return { ...healthy, hasProcedures: true };
    case 2: {
      const outages = withFaults('losePower', 'losePowerEverywhere', 'leave', 'crashManager', 'cutOff')(pair);
      return {
        ...outages,
        terms: { ...terms, fenceAction: 'off' },
        faultIntervalMs: [2000, 12_000],
        faultPhaseMs: 60_000,
        hasRecoveries: true,
      };
    }
    default:
      return fencing === 'devices' && random.chance(0.2) ? { ...pair, terms: { ...terms, witness: null } } : pair;
  }
};

/** Two nodes whose managers restart during failovers. */
const withRestarts: Narrowed = (drawn) => ({
  ...withFaults('move', 'cleanup', 'restart')(drawn),
  nodeCount: 2,
  terms: { ...drawn.terms, nodes: [1, 2], fenceAction: 'off' },
  agentMs: [20, 400],
  failProbability: 0,
  hangProbability: 0,
  firstBootsMs: 10,
  faultPhaseMs: 40_000,
  interruptsFailovers: true,
});

/** Hosts are replaced among sparse faults. Half of the runs have a witness. */
const withReplacements: Narrowed = (drawn, random) => {
  const base = random.chance(0.5) ? withWitness(drawn, random) : drawn;
  const { faults } = withFaults('losePower', 'cutOff', 'crashManager', 'move', 'configure', 'leave')(base);
  return {
    ...base,
    faults: base.hasRecoveries ? base.faults : faults,
    faultIntervalMs: [3000, 15_000],
    faultPhaseMs: 45_000,
    hasProcedures: false,
    hasSingleFailures: false,
    hasReplacements: true,
  };
};

/** Adds replacements to some runs with random faults. */
const sometimesReplacing = (scenario: ManagedScenario, random: SeededRandom): ManagedScenario =>
  !scenario.hasProcedures && !scenario.hasSingleFailures && random.stream('replacements').chance(0.1)
    ? { ...scenario, hasReplacements: true }
    : scenario;

const withSettings: Narrowed = (drawn, random) => ({
  ...drawn,
  terms: { ...drawn.terms, settings: RARE_SETTINGS.flatMap((choices) => drawSetting(choices, random)) },
  faults: { ...drawn.faults, crashResource: 6, configure: 10, standby: 0 },
});

/** Faults are far enough apart for the status to catch up with each. Half of the runs test its promises. */
const withVerdicts: Narrowed = (drawn, random) => {
  const nodes = drawn.terms.nodes.slice(0, 3);
  const small = { ...drawn, nodeCount: nodes.length, terms: { ...drawn.terms, nodes } };
  const testsPromises = random.chance(0.5);
  const base = testsPromises && random.chance(0.3) ? withSettings(small, random) : small;
  const watched = { ...base, terms: { ...base.terms, hasSpareLink: true }, hasAcknowledgments: true };
  if (!testsPromises) {
    const faults = { ...base.faults, crashResource: 20, losePower: 10 };
    return { ...watched, faults, faultIntervalMs: [4000, 16_000], faultPhaseMs: 60_000 };
  }
  const { faults } = withFaults('move', 'leave', 'configure', 'maintenance', 'stop', 'losePower')(base);
  const hasWitness = base === small && base.nodeCount === 2 && random.chance(0.4);
  return {
    ...watched,
    terms: {
      ...watched.terms,
      ...(hasWitness && { fencing: random.pick(['devices', 'none'] as const), witness: drawWitness(random) }),
    },
    faults: { ...faults, crashResource: 9, standby: base === small ? 3 : 0 },
    failProbability: 0,
    hangProbability: 0,
    faultPhaseMs: 0,
    testsPromises,
  };
};

const SHAPE_FAULTS: Partial<ManagedFaultWeights> = {
  standby: 4,
  unstandby: 5,
  move: 5,
  stop: 4,
  start: 5,
  restart: 4,
  cleanup: 2,
  maintenance: 2,
  configure: 3,
  crashResource: 6,
  cyclePower: 4,
  crashManager: 3,
  crashAllManagers: 1,
  stallManager: 1,
  cutOff: 1,
  leave: 1,
};

/**
 * A generated configuration with slow agents, so that commands and faults meet operations in flight. Runs are short,
 * because most of the variety comes from the number of shapes.
 */
const withShape: Narrowed = (drawn, random) => {
  const nodes = random.pick([
    [1, 2],
    [1, 2],
    [1, 2, 3],
  ]);
  const shape = drawShape(nodes.map(nameOfNode), random.stream('shape'));
  return {
    ...drawn,
    nodeCount: nodes.length,
    terms: { ...drawn.terms, nodes, resources: [], shape, fencing: 'devices', failureTimeout: '5s' },
    agentMs: [100, 900],
    ...(random.stream('inquiries').chance(0.75) && { inquiryMs: 300 }),
    failProbability: random.pick([0, 0, 0.03]),
    hangProbability: 0,
    deviceMs: nodes.map(() => random.pick([60, 300])),
    firstBootsMs: 10,
    faultsFromMs: 2000,
    faults: weightsOf((name) => SHAPE_FAULTS[name] ?? 0),
    faultIntervalMs: [200, 2200],
    faultPhaseMs: 8000,
    togetherProbability: 0.15,
  };
};

/** Agents fail only where an event has broken them, and only a cleanup ends a failure, so that every ban is known. */
const withSite: Narrowed = (drawn, random) => {
  const nodes = [1, 2, 3].slice(0, random.pick([2, 2, 3]));
  const site = drawSite(nodes.map(nameOfNode), random.stream('site'));
  return {
    ...withFaults()(drawn),
    nodeCount: nodes.length,
    terms: {
      ...drawn.terms,
      nodes,
      resources: [],
      shape: shapeOf(site),
      stickiness: 100,
      fencing: 'devices',
      fenceAction: 'off',
      failureTimeout: 'never',
    },
    site,
    noticesDeaths: true,
    agentMs: [20, 300],
    startMs: [50, 300, 1200, 3000],
    failProbability: 0,
    hangProbability: 0,
    deviceMs: nodes.map(() => random.pick([60, 300])),
    firstBootsMs: 10,
  };
};

/** Faults are far enough apart for a takeover, which waits for the grace period, to precede a host's return. */
const withoutFencing: Narrowed = (drawn, random) => ({
  ...drawn,
  terms: { ...drawn.terms, fencing: 'unfenced' },
  faults: { ...drawn.faults, losePower: 15, cutOff: 6 },
  faultIntervalMs: [1000, 14_000],
  faultPhaseMs: 40_000,
  // Commands and failing agents could explain a stop that a return has caused.
  ...(random.stream('only absences').chance(0.5) && {
    faults: withFaults('losePower', 'cutOff', 'panicHost')(drawn).faults,
    faultsFromMs: drawn.firstBootsMs + 5 * drawn.agentMs[1] + 2000,
    failProbability: 0,
    hangProbability: 0,
  }),
});

/**
 * Makes the promotable resource a DRBD volume, where its guarantees hold and no operator gives up a replica's data: with power
 * fencing or a witness, and without recoveries, replacements or the removal of nodes, which needs four.
 */
const withVolume: Narrowed = (drawn, random) => {
  const { terms, nodeCount, hasRecoveries, hasReplacements, hasOtherNetwork } = drawn;
  const isFenced = terms.fencing === 'devices' || terms.fencing === 'none';
  if (!terms.resources.includes(DATA) || !isFenced || nodeCount > 3 || hasRecoveries || hasReplacements) return drawn;
  const volume = {
    promotesConsistent: Boolean(terms.witness),
    usesClusterLink: !hasOtherNetwork || random.chance(0.3),
  };
  return { ...drawn, terms: { ...terms, volume } };
};

/** A volume that is in use before the faults begin. A third of the runs have a witness, and some have no operator. */
const withDrbd: Narrowed = (drawn, random) => {
  const nodes = drawn.terms.nodes.slice(0, 3);
  const base: ManagedScenario = random.chance(1 / 3)
    ? withWitness(drawn, random)
    : {
        ...drawn,
        nodeCount: nodes.length,
        terms: { ...drawn.terms, nodes, fencing: 'devices' },
        isUnattended: random.chance(0.3),
      };
  const terms = { ...base.terms, resources: [...SERVICE_MEMBERS, DATA] };
  return { ...base, terms, hasRecoveries: false, firstBootsMs: 10, faultsFromMs: 5000 };
};

const withDatabase: Narrowed = (drawn, random) => ({
  ...withFaults()(drawn),
  nodeCount: 2,
  terms: {
    ...drawn.terms,
    nodes: [1, 2],
    resources: [DATA],
    ...(random.chance(1 / 3)
      ? { witness: WITNESS, fencing: random.pick(['devices', 'none'] as const) }
      : { fencing: 'devices' }),
  },
  agentMs: [20, 300],
  failProbability: 0,
  hangProbability: 0,
  firstBootsMs: 10,
  faultPhaseMs: 0,
  hasRecoveries: true,
  database: random.pick(['postgresql', 'mariadb', 'redis'] as const),
});

/** Failures never expire here, so that only the advice can end them. */
const withAdvice: Narrowed = (drawn, random) => {
  const kind = random.pick(['devices', 'devices', 'witness', 'unfenced'] as const);
  const hasWitness = kind === 'witness';
  const nodes = !hasWitness && random.chance(0.25) ? [1, 2, 3] : [1, 2];
  const hasVolume = kind !== 'unfenced' && random.chance(0.6);
  const isDatabase = kind !== 'unfenced' && !hasVolume && random.stream('database').chance(0.5);
  return {
    ...withFaults()(drawn),
    nodeCount: nodes.length,
    terms: {
      ...drawn.terms,
      nodes,
      resources: [...SERVICE_MEMBERS, ...(hasVolume || isDatabase ? [DATA] : [])],
      ...(isDatabase && { isDatabase }),
      stickiness: random.pick([0, 100, 100, 100]),
      failureTimeout: 'never',
      fencing: hasWitness ? random.pick(['devices', 'none'] as const) : kind,
      hasClientProbe: random.chance(0.7),
      ...(random.chance(0.25) && { onFail: { [random.pick(['start', 'monitor'])]: 'standby' } }),
      ...(kind === 'unfenced' && random.chance(0.5) && { multipleActive: 'block' }),
      ...(hasWitness && { witness: WITNESS }),
      ...(hasVolume && { volume: { promotesConsistent: hasWitness, usesClusterLink: !drawn.hasOtherNetwork } }),
    },
    agentMs: [20, 300],
    failProbability: 0,
    hangProbability: 0,
    firstBootsMs: 10,
    faultPhaseMs: 0,
    hasRecoveries: random.chance(0.3),
    testsAdvice: true,
  };
};

const NAMED: Readonly<Record<string, Narrowed>> = {
  quiet: (drawn) => ({ ...withFaults()(drawn), failProbability: 0, hangProbability: 0 }),
  managers: withFaults('crashManager', 'crashAllManagers', 'stallManager', 'stallAllManagers', 'blackout', 'crashRing'),
  power: withFaults('losePower', 'losePowerEverywhere', 'cutOff', 'breakDevice', 'standby', 'unstandby', 'move'),
  silence: withFaults(
    'cutBriefly',
    'cutOff',
    'freezeHost',
    'hangHost',
    'panicHost',
    'cyclePower',
    'losePower',
    'breakDevice',
    'stallRing',
  ),
  disks: withFaults(
    'fillDisk',
    'lockDisk',
    'hangDisk',
    'losePower',
    'crashManager',
    'standby',
    'unstandby',
    'configure',
  ),
  'cut-off': (drawn) => ({
    ...withFaults(
      'cutOff',
      'cutPair',
      'crashRing',
      'stallRing',
      'crashManager',
      'losePower',
      'breakDevice',
      'move',
    )(drawn),
    terms: { ...drawn.terms, fencing: 'disk' },
  }),
  // A scenario in which the network flaps while slow fence devices are at work, mostly fencing nodes that are still
  // alive.
  blinks: (drawn, random) => ({
    ...withFaults('cutBriefly', 'blackout', 'cutPair', 'fence', 'move', 'crashResource')(drawn),
    terms: { ...drawn.terms, fencing: random.chance(0.7) ? 'disk' : 'devices' },
    deviceMs: drawn.deviceMs.map(() => random.pick([1000, 4000, 8000])),
    failProbability: 0.1,
    faultIntervalMs: [500, 5000],
  }),
  // A scenario of slow live migrations in quick succession, so that faults can strike between `migrate_to` and
  // `migrate_from`.
  migrations: (drawn) => ({
    ...drawn,
    terms: { ...drawn.terms, resources: [...SERVICE_MEMBERS, MIGRATING] },
    agentMs: [20, 300],
    migrationMs: [3000, 12_000],
    faults: { ...drawn.faults, move: 100 },
    faultIntervalMs: [300, 3000],
    faultPhaseMs: 60_000,
  }),
  recoveries: (drawn) => ({
    ...withFaults('losePower', 'losePowerEverywhere', 'leave', 'crashManager', 'cutOff')(drawn),
    faultIntervalMs: [3000, 25_000],
    faultPhaseMs: 150_000,
    hasRecoveries: true,
  }),
  restarts: withRestarts,
  // A scenario in which a client watches the service through one fault or command after another.
  clients: (drawn, random) => ({
    ...withFaults()(drawn),
    terms: {
      ...drawn.terms,
      fencing: 'devices',
      stickiness: 100,
      hasClientProbe: true,
      ...(drawn.nodeCount === 2 && random.chance(0.4) && { witness: WITNESS }),
    },
    agentMs: random.pick([
      [5, 60],
      [200, 1200],
    ] as const),
    failProbability: 0,
    hangProbability: 0,
    faultPhaseMs: 120_000,
  }),
  advice: withAdvice,
  settings: withSettings,
  shapes: withShape,
  sites: withSite,
  verdicts: withVerdicts,
  'damaged-reporting': (drawn) => ({ ...drawn, damagesReporting: true }),
  'launch-failures': (drawn) => ({ ...drawn, hasLaunchFaults: true }),
  unattended: (drawn) => ({ ...drawn, terms: { ...drawn.terms, fencing: 'devices' }, isUnattended: true }),
  unfenced: withoutFencing,
  'on-fail': withOnFail,
  drbd: withDrbd,
  databases: withDatabase,
  witness: (drawn, random) => sometimesReplacing(withWitness(drawn, random), random),
  replacements: withReplacements,
  votes: (drawn, random) => ({
    ...drawn,
    terms: { ...drawn.terms, votes: drawVotes(drawn.nodeCount, random) },
    faults: { ...drawn.faults, configure: 15, cutOff: 8, hangDisk: 6, losePower: 4, move: 4 },
  }),
  alerts: (drawn, random) => ({
    ...drawn,
    terms: { ...drawn.terms, alertEvents: random.shuffled(ALERT_EVENTS).slice(random.below(ALERT_EVENTS.length)) },
  }),
  procedures: (drawn, random) => ({
    ...withFaults('move', 'cleanup', 'restart')(drawn),
    terms: random.chance(0.3) ? { ...drawn.terms, votes: drawVotes(drawn.nodeCount, random) } : drawn.terms,
    failProbability: 0,
    hangProbability: 0,
    faultPhaseMs: 60_000,
    hasProcedures: true,
  }),
  // A scenario in which two nodes and their slow fence devices share one switch.
  switch: (drawn, random) => ({
    ...withFaults('blackout', 'cutOff', 'breakDevice', 'move')(drawn),
    nodeCount: 2,
    terms: { ...drawn.terms, nodes: [1, 2], fencing: 'devices' },
    deviceMs: [1, 2].map(() => random.pick([300, 1000, 4000, 8000])),
    switchOutageMs: random.pick([3000, 10_000, 30_000]),
    faultIntervalMs: [3000, 20_000],
    faultPhaseMs: 60_000,
  }),
  // A scenario in which partitions and dead hosts last long enough for several turns of a fence race.
  levels: (drawn) => ({
    ...withFaults('blackout', 'cutOff', 'losePower', 'freezeHost', 'breakDevice', 'move')(drawn),
    nodeCount: 2,
    terms: { ...drawn.terms, nodes: [1, 2], fencing: 'devices' },
    switchOutageMs: 30_000,
    faultIntervalMs: [3000, 20_000],
    faultPhaseMs: 60_000,
  }),
  operators: withFaults(
    'standby',
    'unstandby',
    'move',
    'cleanup',
    'fence',
    'leave',
    'configure',
    'cutOff',
    'losePower',
    'maintenance',
    'stop',
    'start',
    'restart',
  ),
};

/** Adds PDUs to a cluster with power fencing. Their speed differs from the BMCs', and nodes may not reach all devices. */
const withSecondLevel: Narrowed = (drawn, random) => {
  if (drawn.terms.fencing !== 'devices') return drawn;
  const pduMs = drawn.deviceMs.map(() => random.pick([60, 300, 1000, 4000]));
  // A true `power_timeout` makes the turns as short as after a measurement, so that a wrong length has consequences.
  const limitS = (usualMs: readonly number[]): number => Math.ceil((1.25 * Math.max(...usualMs)) / 1000);
  const limits = random.chance(0.7) && { powerTimeoutS: { bmc: limitS(drawn.deviceMs), pdu: limitS(pduMs) } };
  return {
    ...drawn,
    terms: { ...drawn.terms, levels: { pdus: random.pick([1, 2] as const), ...limits } },
    pduMs,
    bmcsDieWithHosts: random.chance(0.7),
    unreachableDevices: drawn.terms.nodes
      .filter(() => random.chance(0.4))
      .map((id) => ({ requester: nameOfNode(id), kind: random.pick(DEVICE_KINDS) })),
  };
};

/** The share of each scenario's clusters that have a second fencing level. `''` is the scenario without a name. */
const SECOND_LEVEL_SHARES: Readonly<Record<string, number>> = {
  '': 0.35,
  power: 0.35,
  silence: 0.35,
  switch: 0.35,
  restarts: 0.35,
  replacements: 0.35,
  witness: 0.2,
  levels: 1,
};

/** The defaults of `power_timeout` in Debian's fence agents, and some values of `delay`, in seconds. */
const POWER_TIMEOUTS_S = [20, 30, 40, 60, 150, 300];
const DELAYS_S = [0, 0, 3, 15, 30];

/** Gives each of two hosts its own version of the fence agent, and devices that take up to its `power_timeout`. */
const withSlowAgents: Narrowed = (drawn, random) => {
  const { terms } = drawn;
  if (terms.fencing !== 'devices' || drawn.nodeCount !== 2 || drawn.testsPromises) return drawn;
  const versions = [1, 2].map(() => ({ powerTimeoutS: random.pick(POWER_TIMEOUTS_S), delayS: random.pick([0, 0, 3]) }));
  // Each device is switched by the agent of its target's peer.
  const lateCutMs = versions.toReversed().map(({ powerTimeoutS }) => random.pick([0, 0.3, 0.8]) * 1000 * powerTimeoutS);
  return {
    ...drawn,
    terms: { ...terms, agentDelaysS: versions.map(() => random.pick(DELAYS_S)) },
    fenceAgents: Object.fromEntries(versions.map((version, index) => [nameOfNode(index + 1), version])),
    ...(!terms.levels?.powerTimeoutS && { lateCutMs }),
  };
};

/** The share of each scenario's clusters that have slow agents. */
const SLOW_AGENT_SHARES: Readonly<Record<string, number>> = { '': 0.15, switch: 0.4, levels: 0.5, witness: 0.25 };

/** How much longer a failover can take because of the scenario's agents: two rounds, and an order that must settle. */
export function agentAllowanceMs({ fenceAgents = {}, terms }: ManagedScenario): number {
  const versions = Object.values(fenceAgents);
  const longestS = (seconds: readonly number[]): number => Math.max(0, ...seconds);
  const delayS = longestS([...versions.map(({ delayS }) => delayS), ...(terms.agentDelaysS ?? [])]);
  return 5 * 1000 * (delayS + longestS(versions.map(({ powerTimeoutS }) => powerTimeoutS)));
}

/** The scenarios in which some clusters have the default `failure-timeout`, so that no expiry ends their retries. */
const LASTING_FAILURE_SCENARIOS: readonly (string | null)[] = [null, 'unattended'];

const sometimesLasting: Narrowed = (drawn, random) =>
  random.chance(0.2) ? { ...drawn, terms: { ...drawn.terms, failureTimeout: 'default' } } : drawn;

/** The scenarios whose clusters can have a DRBD volume. */
const VOLUME_SCENARIOS: readonly (string | null)[] = [null, 'witness', 'drbd'];

/** The names of the predefined scenarios. Without a name, the whole scenario is random. */
export const MANAGED_SCENARIO_NAMES: readonly string[] = Object.keys(NAMED);

/** Generates a random scenario, restricted to the named scenario unless `name` is `null`. */
export function makeManagedScenario(random: SeededRandom, name: string | null): ManagedScenario {
  const plain = drawManagedScenario(random);
  const drawn = LASTING_FAILURE_SCENARIOS.includes(name)
    ? sometimesLasting(plain, random.stream('failure timeout'))
    : plain;
  if (name === null && random.stream('unfenced').chance(0.15)) return withoutFencing(drawn, random);
  const hasLaunchFaults = name === null && random.stream('launch').chance(0.15);
  const narrowed =
    NAMED[name ?? '']?.(drawn, random.stream('named')) ??
    (hasLaunchFaults ? { ...drawn, hasLaunchFaults } : sometimesReplacing(drawn, random));
  const scenario = VOLUME_SCENARIOS.includes(name) ? withVolume(narrowed, random.stream('volume')) : narrowed;
  const levels = random.stream('fencing levels');
  const leveled = levels.chance(SECOND_LEVEL_SHARES[name ?? ''] ?? 0) ? withSecondLevel(scenario, levels) : scenario;
  const agents = random.stream('fence agents');
  return agents.chance(SLOW_AGENT_SHARES[name ?? ''] ?? 0) ? withSlowAgents(leveled, agents) : leveled;
}

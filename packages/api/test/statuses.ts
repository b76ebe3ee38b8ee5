/** Sample statuses of the reference deployment, used to test screens and schemas. */

import type { LinkStatus, NodeStatus, ResourceStatus, StatusView } from '@nyx/contract';
import { withUnknownVerdict } from '@nyx/contract/problems';
import { withVerdict } from '@nyx/crm/core';
import { marked } from '@nyx/foundation';

const link = (index: number, change: Partial<LinkStatus> = {}): LinkStatus => ({
  peer: 'nyx-secondary',
  link: index,
  localAddress: index === 0 ? '10.0.1.1' : '10.77.1.1',
  peerAddress: index === 0 ? '10.0.1.2' : '10.77.1.2',
  state: 'up',
  changedMsAgo: 7_380_000,
  roundTripUs: index === 0 ? 182 : 240,
  flaps: 0,
  heardMsAgo: 40,
  repliedMsAgo: null,
  unansweredMs: null,
  localProblem: null,
  multicast: null,
  ...change,
});

const primary = (change: Partial<NodeStatus> = {}): NodeStatus => ({
  name: 'nyx-primary',
  id: 1,
  state: 'online',
  standby: false,
  dc: true,
  links: [],
  version: null,
  unfit: false,
  downLinks: [],
  pending: null,
  ...change,
});

const secondary = (change: Partial<NodeStatus> = {}): NodeStatus => ({
  name: 'nyx-secondary',
  id: 2,
  state: 'online',
  standby: false,
  dc: false,
  links: [link(0), link(1)],
  version: null,
  unfit: false,
  downLinks: [],
  pending: null,
  ...change,
});

const AGENTS = [
  ['res_filesystem', 'ocf:heartbeat:Filesystem', { kind: 'kernel-event' }, { kind: 'script', cause: 'fstype' }],
  ['res_ip', 'ocf:heartbeat:IPaddr2', { kind: 'kernel-event' }, { kind: 'built-in' }],
  ['res_nginx', 'ocf:heartbeat:nginx', { kind: 'kernel-event' }, { kind: 'built-in' }],
  ['res_mattermost', 'ocf:nyx:Mattermost', null, null],
] as const;

const service = (change: Partial<ResourceStatus> = {}): ResourceStatus[] =>
  AGENTS.map(([id, agent, detection, implementation]) => ({
    id,
    agent,
    group: 'nyx-service',
    state: 'started',
    managed: true,
    node: 'nyx-primary',
    since: '2026-12-03T14:02:11.000Z',
    activeOn: ['nyx-primary'],
    instances: null,
    lastSeen: [],
    operation: null,
    failCounts: {},
    detection,
    implementation,
    why: 'It runs on nyx-primary, where it was started first and stays by stickiness.',
    ...change,
  }));

type Facts = Parameters<typeof withVerdict>[0];
type Health = NonNullable<ReturnType<Facts['assessments']['get']>>['health'];

/** The facts that the manager knows in addition to the status. `health` is that of nyx-service. */
type Known = Partial<Facts> & { readonly health?: Health };

const OUTAGE = { is: 'down', causeSeq: null, isSudden: true, isUncertain: false, lastUpAgoMs: 0 } as const;

const lostOn = (node: string, error: string): Known => ({
  health: { ...OUTAGE, node, isUncertain: true, cause: { type: 'node-lost', node, awaitsFencing: true } },
  warnings: [
    {
      code: 'NYX_CLUSTER_FENCING_FAILS',
      message: `Failover is blocked: ${node} could not be fenced.`,
      remedy: marked`If failover stays blocked, make sure that ${node} is powered off, which interrupts its services. A takeover while it runs can destroy data. Then run: [[nyxctl recover]]`,
      problem: { kind: 'fencing', severity: 'critical', nodes: [node], error },
    },
  ],
});

/** Adds the manager's verdict, for one service that consists of all resources. */
function assessed(
  status: Facts['status'],
  { health = { is: 'up', node: 'nyx-primary' }, ...known }: Known,
): StatusView {
  if (status.manager.state === 'down') return withUnknownVerdict(status, 'down');
  const id = 'nyx-service';
  const nodes = 'node' in health && health.node ? [health.node] : [];
  const assessment = {
    health,
    nodes,
    isCritical: true,
    isPlanned: false,
    isNew: false,
    stopped: new Map(),
    unmanaged: [],
  };
  return withVerdict({
    status,
    isCurrent: status.manager.state === 'dc' || status.manager.state === 'member',
    services: [{ id, resources: status.resources.map((each) => each.id), dependencies: [], parts: [id] }],
    assessments: new Map([[id, assessment]]),
    probingAfter: null,
    takeovers: {
      gaps: (status.takeoverGaps ?? []).map(({ node, resources, why }) => ({
        node,
        resources,
        why,
        cause: 'scheduler',
      })),
      uncertain: [],
      unready: new Map(),
      successors: new Map(status.takeoverGaps && [[id, 'nyx-secondary']]),
    },
    warnings: [],
    failures: status.failures,
    links: [],
    unresponsive: [],
    acknowledgments: [],
    servicesWith: () => [id],
    conditionOf: () => undefined,
    probeProblems: [],
    hasPeerWon: false,
    countdownFor: () => null,
    allowsRetry: () => true,
    attemptFor: () => null,
    movesForRoom: () => [],
    faultBehind: () => null,
    recoveryAdviceFor: () => null,
    absenceOf: () => null,
    canPowerOn: () => false,
    configuration: null,
    canFence: () => false,
    hasDiskError: () => false,
    hasLaunchError: () => false,
    staleReplicas: [],
    untriedFor: () => [],
    releasedBy: () => undefined,
    isUnmanaged: () => false,
    canStoreCommands: true,
    canStoreRecovery: true,
    canConfigure: true,
    hasBans: false,
    refusalCode: undefined,
    rejectionOf: () => null,
    stepsIfRunning: () => null,
    isInRing: () => false,
    replicaStartOf: () => null,
    isPermitted: () => true,
    isRecovered: false,
    failedOn: () => [],
    isFailed: () => false,
    isAnswering: () => false,
    addresses: new Map(),
    expectedReturnOf: () => null,
    standbyRequestOf: () => undefined,
    ...known,
  });
}

export function healthyStatus(change: Partial<StatusView> = {}, known: Known = {}): StatusView {
  const status: Facts['status'] = {
    cluster: 'nyx',
    seenBy: 'nyx-primary',
    at: '2026-01-01T12:00:00.000Z',
    manager: { state: 'dc', reason: 'It is the DC.' },
    quorum: {
      quorate: true,
      votes: 2,
      expectedVotes: 2,
      twoNode: true,
      waitingFor: [],
      reason: '2 of 2 votes are present.',
    },
    dc: 'nyx-primary',
    settled: true,
    configuration: { version: 4, digest: '5f2c9a', author: 'nyx-primary' },
    requiredFeatureLevel: 1,
    observing: null,
    overrides: [],
    witness: null,
    fencing: {
      enabled: true,
      devices: [
        { id: 'power-primary', agent: 'fence_ipmilan', targets: ['nyx-primary'], state: 'working', lastOffMs: 1850 },
        {
          id: 'power-secondary',
          agent: 'fence_ipmilan',
          targets: ['nyx-secondary'],
          state: 'working',
          lastOffMs: 1920,
        },
      ],
      delay: { ms: 0, origin: 'this node holds the service', except: [] },
      pending: [],
    },
    nodes: [primary({ version: '0.2.0' }), secondary({ version: '0.2.0' })],
    resources: service(),
    replicas: [],
    databases: [],
    takeoverGaps: [],
    lastFailoverTest: null,
    failures: [],
    lastEvent: 41,
    ...change,
  };
  return { ...assessed(status, known), ...change };
}

/** A status in which the node named secondary, which ran the service, is lost and cannot be fenced. */
export const lostUnfencedStatus = (): StatusView =>
  healthyStatus(
    {
      quorum: {
        quorate: true,
        votes: 1,
        expectedVotes: 2,
        twoNode: true,
        waitingFor: [],
        reason: '1 of 2 expected votes is present, and two-node needs only 1.',
      },
      settled: true,
      fencing: {
        enabled: true,
        devices: [],
        delay: { ms: 0, origin: 'no device could be slower', except: [] },
        pending: [
          {
            target: 'nyx-secondary',
            attempt: 0,
            state: 'no-device',
            reason: 'nyx-secondary stopped responding and may still be running resources',
            lastError: null,
          },
        ],
      },
      nodes: [
        primary(),
        secondary({
          state: 'lost',
          links: [
            link(0, { state: 'down', changedMsAgo: 42_000, roundTripUs: null, flaps: 1 }),
            link(1, { state: 'down', changedMsAgo: 42_000, roundTripUs: null, flaps: 1 }),
          ],
          pending: 'failover is blocked: no fence device is configured for nyx-secondary',
        }),
      ],
      resources: service({
        state: 'blocked',
        node: 'nyx-secondary',
        activeOn: ['nyx-secondary'],
        why: 'It may still run on nyx-secondary, which is lost and not fenced.',
      }),
      takeoverGaps: null,
    },
    lostOn('nyx-secondary', 'no device can fence it'),
  );

export const linkDownStatus = (): StatusView =>
  healthyStatus(
    {
      nodes: [
        primary(),
        secondary({ links: [link(0, { state: 'down', changedMsAgo: 12_400, roundTripUs: null, flaps: 2 }), link(1)] }),
      ],
    },
    { links: [{ link: 0, nodes: ['nyx-primary', 'nyx-secondary'], since: '2026-01-01T11:59:47.600Z' }] },
  );

export const failedResourceStatus = (): StatusView =>
  healthyStatus(
    {
      settled: false,
      resources: service().map((resource) =>
        resource.id === 'res_nginx'
          ? {
              ...resource,
              state: 'failed',
              operation: { name: 'start', node: 'nyx-primary', migration: null },
              failCounts: { 'nyx-primary': 2 },
              why: 'It failed 2 times on nyx-primary and moves after the third.',
            }
          : resource.id === 'res_mattermost'
            ? { ...resource, state: 'stopped', node: null, activeOn: [], why: 'It waits for res_nginx in its group.' }
            : resource,
      ),
      failures: [
        {
          resource: 'res_nginx',
          node: 'nyx-primary',
          operation: 'monitor',
          exitCode: 7,
          reason: 'not running: the main process ended',
          at: '2026-01-01T11:58:30.000Z',
        },
        {
          resource: 'res_nginx',
          node: 'nyx-primary',
          operation: 'start',
          exitCode: 1,
          reason: 'nginx: [emerg] bind() to 0.0.0.0:80 failed (98: Address already in use)',
          at: '2026-01-01T11:59:56.000Z',
        },
      ],
    },
    {
      health: {
        ...OUTAGE,
        node: null,
        cause: {
          type: 'failed',
          resource: 'res_nginx',
          node: 'nyx-primary',
          operation: 'start',
          reason: 'nginx: [emerg] bind() to 0.0.0.0:80 failed (98: Address already in use)',
        },
      },
    },
  );

/** The manager is down, so the status has only the ring's information. */
export const managerDownStatus = (): StatusView =>
  healthyStatus({
    manager: { state: 'down', reason: 'The manager was started 3 times in a minute and is held back.' },
    dc: null,
    settled: false,
    configuration: { version: 0, digest: '', author: '' },
    fencing: {
      enabled: true,
      devices: [],
      delay: { ms: 0, origin: 'not known while the manager is down', except: [] },
      pending: [],
    },
    nodes: [primary({ dc: false }), secondary()],
    resources: [],
    takeoverGaps: null,
    lastEvent: 0,
  });

export const unfencedStatus = (known: Known = {}): StatusView =>
  healthyStatus(
    {
      fencing: {
        enabled: false,
        devices: [],
        delay: { ms: 0, origin: 'fencing is switched off', except: [] },
        pending: [],
      },
    },
    {
      warnings: [
        {
          code: 'NYX_CLUSTER_UNFENCED',
          message:
            'The cluster runs unfenced: a node that is only partitioned is assumed dead, and a service may run twice.',
          remedy: marked`Add a fence device for each node and remove fencing: none, then: [[nyxctl config apply /etc/nyx/nyx.yaml]]`,
        },
      ],
      ...known,
    },
  );

/**
 * A status after two partitions with diverged configurations have merged. The configuration that was discarded has been
 * saved to a file.
 */
export const divergedStatus = (): StatusView =>
  healthyStatus(
    {
      configuration: { version: 5, digest: '81b03d', author: 'nyx-primary' },
    },
    {
      warnings: [
        {
          code: 'NYX_CLUSTER_DIVERGED',
          message:
            'nyx-secondary changed the configuration while it was partitioned (version 5 there, version 5 here); its copy is saved on nyx-secondary',
          remedy: marked`Compare, then on nyx-secondary: [[nyxctl config apply /var/lib/nyx/diverged/5-81b03d0c2f11.yaml]]`,
        },
      ],
    },
  );

/** A node is being fenced while the service moves. */
export const failoverStatus = (): StatusView =>
  healthyStatus(
    {
      seenBy: 'nyx-secondary',
      dc: 'nyx-secondary',
      settled: false,
      quorum: {
        quorate: true,
        votes: 1,
        expectedVotes: 2,
        twoNode: true,
        waitingFor: [],
        reason: '1 of 2 expected votes is present, and two-node needs only 1.',
      },
      fencing: {
        enabled: true,
        devices: [
          { id: 'power-primary', agent: 'fence_ipmilan', targets: ['nyx-primary'], state: 'failing', lastOffMs: 1850 },
          {
            id: 'power-secondary',
            agent: 'fence_ipmilan',
            targets: ['nyx-secondary'],
            state: 'working',
            lastOffMs: 1920,
          },
        ],
        delay: {
          ms: 2150,
          origin: 'the slowest recent off of power-secondary, 1.9 s, and 250 ms of detection skew',
          except: [],
        },
        pending: [
          {
            target: 'nyx-primary',
            attempt: 2,
            state: 'retrying',
            reason: 'nyx-primary stopped responding and may still be running resources',
            lastError: 'fence_ipmilan: connection to 10.0.9.1 timed out',
          },
        ],
      },
      nodes: [
        primary({
          state: 'fencing',
          dc: false,
          links: [
            link(0, { peer: 'nyx-primary', state: 'down', changedMsAgo: 3100, roundTripUs: null, flaps: 1 }),
            link(1, { peer: 'nyx-primary', state: 'down', changedMsAgo: 3100, roundTripUs: null, flaps: 1 }),
          ],
          pending: 'nyx-primary is being fenced with power-primary (attempt 2)',
        }),
        secondary({ dc: true, links: [] }),
      ],
      resources: service({
        state: 'unknown',
        why: 'It was last seen on nyx-primary, which is being fenced; then it starts on nyx-secondary.',
      }),
      takeoverGaps: null,
    },
    lostOn('nyx-primary', 'fence_ipmilan: connection to 10.0.9.1 timed out'),
  );

/** One replica is resynchronizing, and the replicas of another volume are in split brain. */
export const replicasDifferStatus = (): StatusView => {
  const copy = (resource: string, node: string, change: object) => ({
    resource,
    node,
    disk: 'UpToDate',
    connection: 'Connected',
    donePercent: null,
    differingKib: 0,
    peerDisk: null,
    outdated: false,
    frozen: false,
    paused: false,
    verifying: false,
    ...change,
  });
  return healthyStatus({
    replicas: [
      copy('nyx-data', 'nyx-primary', {}),
      copy('nyx-data', 'nyx-secondary', { disk: 'Inconsistent', donePercent: 43, differingKib: 51_200 }),
      copy('mails', 'nyx-primary', { connection: 'StandAlone', differingKib: 12 }),
      copy('mails', 'nyx-secondary', { connection: 'StandAlone', differingKib: 4 }),
    ],
  });
};

/** A cluster with watchdogs instead of fence devices. If the witness is unusable, only nyx-secondary cannot reach it. */
export const witnessStatus = (state: 'ready' | 'unusable' | 'disarmed' = 'ready'): StatusView =>
  healthyStatus({
    fencing: { ...healthyStatus().fencing, devices: [] },
    witness: {
      backend: 'nyx',
      url: 'https://witness:2225',
      state: state === 'unusable' ? 'degraded' : state,
      reason:
        state === 'ready' ? 'either node can take over if the other fails' : 'only nyx-primary can continue alone',
      identity: 'c0ffee',
      arbiter: state === 'ready' ? 'witness' : 'casting-vote',
      castingVote: state === 'ready' ? null : 'nyx-primary',
      generation: 3,
      recorded: state === 'ready' ? ['nyx-primary', 'nyx-secondary'] : [],
      nodes: ['nyx-primary', 'nyx-secondary'].map((name, index) => ({
        name,
        problem: state === 'unusable' && index === 1 ? 'the witness is unreachable' : null,
        watchdog: { armed: state !== 'disarmed', driver: 'iTCO_wdt', timeoutMs: 3000, tested: false, error: null },
        takeoverMs: state === 'disarmed' ? null : 7480,
      })),
    },
  });

/**
 * The cluster status as one node sees it.
 *
 * This is the response of `GET /api/v1/status`, which `nyxctl status` and scripts read. Names are those of the
 * configuration. Absent values are `null` rather than omitted.
 */

import { type Static, Type } from 'typebox';
import { DatabaseStatus } from './database-status.ts';
import { Override } from './overrides.ts';
import { Closed, Named, Nullable, Ref } from './schema-vocabulary.ts';
import { ClusterVerdict, ServiceStatus } from './verdict.ts';

const WitnessState = Type.Union([
  Type.Literal('ready', { description: 'Either node would take over without an operator if its peer failed now.' }),
  Type.Literal('changing', {
    description: 'The nodes are checking the witness, arming their watchdogs, or deciding which of them continues.',
  }),
  Type.Literal('degraded', { description: 'A node cannot use the witness, or could not be fenced.' }),
  Type.Literal('disarmed', { description: 'An operator has suspended the witness and the watchdogs.' }),
  Type.Literal('alone', { description: 'The peer is absent, and this node continues.' }),
  Type.Literal('blocked', { description: 'The peer is absent, and this node may not continue.' }),
]);

const WitnessNode = Type.Object({
  name: Type.String(),
  problem: Nullable(Type.String({ description: 'Why the node cannot use the witness.' })),
  watchdog: Nullable(
    Type.Object(
      {
        armed: Type.Boolean(),
        driver: Nullable(Type.String()),
        timeoutMs: Nullable(Type.Number({ description: 'The timeout that the driver uses.' })),
        tested: Type.Boolean({ description: 'A failover test has seen this armed watchdog reset its host.' }),
        error: Nullable(Type.String({ description: 'Why the watchdog could not be armed.' })),
      },
      { description: 'Null if no watchdog is configured. For a lost node, the report on which its peer relies.' },
    ),
  ),
  takeoverMs: Nullable(
    Type.Number({
      description:
        'How long after its last heartbeat the node counts as fenced by its watchdog. Null if its peer cannot rely on that.',
    }),
  ),
});

export const WitnessStatus = Closed(
  {
    backend: Type.String({ description: 'The kind of store: `nyx`, `etcd` or `s3`.' }),
    url: Type.String(),
    state: WitnessState,
    reason: Type.String({ description: 'One sentence that explains the state.' }),
    arbiter: Type.Union([Type.Literal('witness'), Type.Literal('casting-vote'), Type.Literal('fencing')], {
      description: 'What decides which node continues if the nodes lose contact.',
    }),
    castingVote: Nullable(Type.String({ description: 'The only node that continues without its peer.' })),
    identity: Type.String({ description: "Identifies the cluster's record in the store. A backup includes it." }),
    generation: Type.Integer({ description: 'The generation of the last record that this node knows of.' }),
    recorded: Type.Array(Type.String(), {
      description: 'The members in that record. Empty while the record has to be written again.',
    }),
    nodes: Type.Array(WitnessNode),
  },
  { $id: 'WitnessStatus', description: 'Set while a witness is configured or in use.' },
);
export type WitnessStatus = Static<typeof WitnessStatus>;

export const LinkStatus = Named('LinkStatus', {
  peer: Type.String(),
  link: Type.Integer({ minimum: 0 }),
  localAddress: Type.String(),
  peerAddress: Type.String(),
  state: Type.Union([Type.Literal('up'), Type.Literal('down')]),
  changedMsAgo: Type.Number({ description: 'When the link came up or, if it is down, when it stopped replying.' }),
  roundTripUs: Nullable(Type.Number()),
  flaps: Type.Integer({ description: 'How often the link has failed and returned while the peer kept running.' }),
  heardMsAgo: Type.Number(),
  repliedMsAgo: Nullable(Type.Number()),
  unansweredMs: Nullable(Type.Number({ description: 'Set while the link is up but has missed a reply.' })),
  localProblem: Nullable(Type.String({ description: 'Why this node cannot use its own address or port.' })),
  multicast: Nullable(
    Type.Object(
      {
        group: Type.String(),
        state: Type.Union([
          Type.Literal('active'),
          Type.Literal('unverified'),
          Type.Literal('failed'),
          Type.Literal('disabled-on-peer'),
        ]),
      },
      { description: 'Set with the multicast transport. The peer gets unicast unless the state is `active`.' },
    ),
  ),
});
export type LinkStatus = Static<typeof LinkStatus>;

export const NodeState = Type.Union(
  [
    Type.Literal('online', { description: 'A member that has the current cluster state and may run resources.' }),
    Type.Literal('standby', {
      description: 'A member in standby, by request or after a failure. It is not allowed to run resources.',
    }),
    Type.Literal('joining', { description: 'A member that does not have the current cluster state yet.' }),
    Type.Literal('lost', { description: 'The node is unreachable and not fenced, so its resources cannot fail over.' }),
    Type.Literal('fencing', { description: 'The node is unreachable and is being fenced.' }),
    Type.Literal('fenced', { description: 'The node was verified as fenced, or its watchdog has expired.' }),
    Type.Literal('left', { description: 'The node left the cluster gracefully.' }),
    Type.Literal('never-seen', { description: 'The node has not been seen since the cluster started.' }),
  ],
  { $id: 'NodeState' },
);
export type NodeState = Static<typeof NodeState>;

export const NodeStatus = Named('NodeStatus', {
  name: Type.String(),
  id: Type.Integer(),
  version: Nullable(
    Type.String({ description: 'The Nyx version that the node runs; null while its manager cannot be reached.' }),
  ),
  state: NodeState,
  standby: Type.Boolean(),
  unfit: Type.Boolean({
    description: 'True if the node cannot store the cluster state or launch agents.',
  }),
  dc: Type.Boolean(),
  links: Type.Array(Ref(LinkStatus), {
    description:
      'The links from the node that answered the request to the listed node; empty if they are the same node.',
  }),
  downLinks: Type.Array(Type.Object({ link: Type.Integer(), peer: Type.String() }), {
    description: 'The links that are down between the listed node and any online node.',
  }),
  pending: Nullable(
    Type.String({
      description: 'What the cluster is waiting for regarding this node, such as its fencing, in one sentence.',
    }),
  ),
});
export type NodeStatus = Static<typeof NodeStatus>;

export const ResourceState = Type.Union(
  [
    Type.Literal('started'),
    Type.Literal('stopped'),
    Type.Literal('starting'),
    Type.Literal('stopping'),
    Type.Literal('failed'),
    Type.Literal('blocked', {
      description: 'The cluster cannot currently start, stop or recover the resource; `why` gives the reason.',
    }),
    Type.Literal('maintenance', {
      description: 'The resource is in maintenance mode and is not monitored; `node` is where it was last seen.',
    }),
    Type.Literal('unknown', {
      description: 'The resource has not been probed yet, or was last seen on a node that is now unreachable.',
    }),
  ],
  { $id: 'ResourceState' },
);
export type ResourceState = Static<typeof ResourceState>;

/** One active instance of a clone. */
export const InstanceStatus = Named('InstanceStatus', {
  id: Type.String({ description: 'The id of the clone, followed by `:N` for a unique clone.' }),
  node: Type.String(),
  role: Type.Union([Type.Literal('Started'), Type.Literal('Unpromoted'), Type.Literal('Promoted')]),
  failed: Type.Boolean(),
});
export type InstanceStatus = Static<typeof InstanceStatus>;

const OperationInProgress = Type.Object(
  {
    name: Type.String({ description: "`probe`, or the agent's action, such as `start` or `migrate_to`." }),
    node: Type.String(),
    migration: Nullable(
      Type.Object({ source: Type.String(), target: Type.String() }, { description: 'The nodes of a live migration.' }),
    ),
  },
  { description: 'The operation in progress, other than a recurring monitor or a notification.' },
);
export type OperationInProgress = Static<typeof OperationInProgress>;

const FailureDetection = Type.Union(
  [
    Type.Object({ kind: Type.Literal('kernel-event') }),
    Type.Object({ kind: Type.Literal('monitor'), intervalMs: Type.Integer() }),
    Type.Object(
      { kind: Type.Literal('suspended') },
      { description: 'The host is restarting or upgrading the resource.' },
    ),
  ],
  { description: 'How a failure of the active resource is detected.' },
);
export type FailureDetection = Static<typeof FailureDetection>;

export const AgentImplementation = Type.Union(
  [
    Type.Object({ kind: Type.Literal('built-in') }),
    Type.Object({
      kind: Type.Literal('script'),
      cause: Type.String({
        description:
          'The name of the parameter or setting that requires the script, or `changed` or `missing` for the state of the script.',
      }),
    }),
  ],
  { description: 'For an agent that exists both built in and as a script, the one in use.' },
);
export type AgentImplementation = Static<typeof AgentImplementation>;

export const ResourceStatus = Named('ResourceStatus', {
  id: Type.String(),
  agent: Type.String(),
  group: Nullable(Type.String()),
  state: ResourceState,
  managed: Type.Boolean({
    description: 'If false, the resource is monitored but not started, stopped or recovered.',
  }),
  node: Nullable(
    Type.String({
      description:
        'The node where the resource runs or is promoted. In the states `unknown` and `maintenance`, where it was last seen.',
    }),
  ),
  since: Nullable(
    Type.String({
      format: 'date-time',
      description:
        'When the resource was started or promoted on that node. Null if it is inactive, or was already active when first probed.',
    }),
  ),
  activeOn: Type.Array(Type.String(), {
    description:
      'All nodes where the resource is active, even if failed. More than one is an error, except for a clone.',
  }),
  instances: Nullable(
    Type.Array(Ref(InstanceStatus), {
      description: 'The active instances of a clone. Null for other resources.',
    }),
  ),
  lastSeen: Type.Array(Ref(InstanceStatus), {
    description:
      'The instances of a clone that cannot be checked now, because of an unreachable node or maintenance mode, as they were last seen.',
  }),
  operation: Nullable(OperationInProgress),
  failCounts: Type.Record(Type.String(), Type.Integer()),
  detection: Nullable(FailureDetection),
  implementation: Nullable(AgentImplementation),
  why: Type.String({ description: 'One sentence that explains where the resource runs, or why it is not running.' }),
});
export type ResourceStatus = Static<typeof ResourceStatus>;

export const FailureStatus = Named('FailureStatus', {
  resource: Type.String(),
  node: Type.String(),
  operation: Type.String(),
  exitCode: Nullable(Type.Integer()),
  reason: Type.String(),
  at: Type.String({ format: 'date-time' }),
});
export type FailureStatus = Static<typeof FailureStatus>;

export const FencingStatus = Named('FencingStatus', {
  enabled: Type.Boolean({ description: 'False only if fencing is explicitly disabled in the configuration.' }),
  devices: Type.Array(
    Type.Object({
      id: Type.String(),
      agent: Type.String(),
      targets: Type.Array(Type.String()),
      state: Type.Union([Type.Literal('unknown'), Type.Literal('working'), Type.Literal('failing')]),
      lastOffMs: Nullable(
        Type.Number({ description: "The duration of the fence device's slowest recent `off` action." }),
      ),
    }),
  ),
  delay: Type.Object(
    {
      ms: Type.Number(),
      origin: Type.String({ description: 'An explanation of how the fencing delay was computed.' }),
      except: Type.Array(Type.String(), {
        description:
          'The nodes that no device would fence now, because they have no usable one or because no resource is managed.',
      }),
    },
    { description: 'How long this node would delay fencing if its peer became unreachable now.' },
  ),
  pending: Type.Array(
    Type.Object({
      target: Type.String(),
      attempt: Type.Integer(),
      state: Type.Union([
        Type.Literal('delayed'),
        Type.Literal('running'),
        Type.Literal('retrying'),
        Type.Literal('no-device'),
        Type.Literal('self-fencing', { description: 'The target counts as fenced once its watchdog has expired.' }),
      ]),
      reason: Type.String(),
      lastError: Nullable(Type.String()),
    }),
  ),
});
export type FencingStatus = Static<typeof FencingStatus>;

export const ReplicaStatus = Named('ReplicaStatus', {
  resource: Type.String(),
  node: Type.String(),
  disk: Type.String({ description: 'The DRBD disk state: `UpToDate`, `Inconsistent`, `Diskless`, ...' }),
  peerDisk: Nullable(
    Type.String({ description: "The state of the peer's disk, as this node sees it. Null if that is unknown." }),
  ),
  outdated: Type.Boolean({
    description:
      'True if another node has newer data. DRBD on a disconnected node cannot know that, so `disk` may still be `UpToDate`.',
  }),
  connection: Type.String({
    description: 'The DRBD connection state, which is `Connected` during normal replication.',
  }),
  donePercent: Nullable(Type.Number({ description: 'The progress of the resynchronization, if one is running.' })),
  paused: Type.Boolean({ description: 'True if the resynchronization is paused.' }),
  verifying: Type.Boolean({ description: 'True while DRBD compares the replicas (`drbdadm verify`).' }),
  differingKib: Type.Number({
    description: 'The amount of out-of-sync DRBD data, as reported by the node of this replica.',
  }),
  frozen: Type.Boolean({
    description:
      'True if the DRBD replica has lost its peer and I/O is suspended until the cluster allows it to resume.',
  }),
});
export type ReplicaStatus = Static<typeof ReplicaStatus>;
/** The resources that could not fail over if a node died now. */
export const TakeoverGap = Named('TakeoverGap', {
  node: Type.String(),
  resources: Type.Array(Type.String(), {
    description: 'The ids of the top-level resources that would not be able to fail over if the node failed now.',
  }),
  why: Type.String({
    description: 'Why no other node would be able to take over the resources if this node failed.',
  }),
  uncertain: Type.Boolean({
    description: 'True if the takeover depends only on a promotion score that an agent has yet to set.',
  }),
});
export type TakeoverGap = Static<typeof TakeoverGap>;

/** The result of the most recent failover test. */
export const FailoverTestResult = Named('FailoverTestResult', {
  node: Type.String({ description: 'The node that the failover test powered off.' }),
  at: Type.String({ format: 'date-time' }),
  downtimeMs: Nullable(
    Type.Integer({ description: 'How long the services were down for clients during the failover test.' }),
  ),
  rejoined: Type.Boolean({
    description: 'True if the node rejoined the cluster on its own after the failover test.',
  }),
  failure: Nullable(Type.String({ description: 'Why the failover test failed; null if it succeeded.' })),
});
export type FailoverTestResult = Static<typeof FailoverTestResult>;

export const StatusView = Named('StatusView', {
  cluster: Type.String(),
  seenBy: Type.String({ description: 'The node that handled the request.' }),
  at: Type.String({ format: 'date-time' }),
  verdict: Ref(ClusterVerdict),
  services: Type.Array(Ref(ServiceStatus)),
  manager: Type.Object({
    state: Type.Union([
      Type.Literal('dc', { description: 'This node is the DC.' }),
      Type.Literal('member'),
      Type.Literal('joining', { description: 'This node is synchronizing the cluster state.' }),
      Type.Literal('refused', { description: 'This node was refused membership; a warning gives the reason.' }),
      Type.Literal('down', {
        description: 'The resource manager is not running. Only nodes, links and quorum are known.',
      }),
    ]),
    reason: Type.String(),
  }),
  quorum: Type.Object({
    quorate: Type.Boolean(),
    votes: Type.Integer(),
    expectedVotes: Type.Integer(),
    twoNode: Type.Boolean(),
    waitingFor: Type.Array(Type.String()),
    reason: Type.String(),
  }),
  dc: Nullable(Type.String()),
  settled: Type.Boolean({ description: 'True if no actions are running or planned.' }),
  configuration: Type.Object({
    version: Type.Integer({ description: 'The configuration version; 0 before the cluster is created.' }),
    digest: Type.String(),
    author: Type.String({ description: 'The user, token or node that submitted this configuration version.' }),
  }),
  requiredFeatureLevel: Nullable(
    Type.Integer({ description: 'The feature level that a Nyx release must support in order to join this cluster.' }),
  ),
  observing: Nullable(
    Type.Object(
      {
        mayEnd: Type.Boolean({ description: 'A change that hands the resources over to Nyx could still take effect.' }),
      },
      { description: 'Set while Nyx only observes the resources of Pacemaker.' },
    ),
  ),
  overrides: Type.Array(Ref(Override), {
    description: 'The active overrides: maintenance mode, stopped resources and promotion restrictions.',
  }),
  fencing: Ref(FencingStatus),
  witness: Nullable(Ref(WitnessStatus)),
  nodes: Type.Array(Ref(NodeStatus)),
  resources: Type.Array(Ref(ResourceStatus)),
  replicas: Type.Array(Ref(ReplicaStatus), {
    description: 'The state of each replicated disk on each present node.',
  }),
  databases: Type.Array(Ref(DatabaseStatus), {
    description: 'The copies of each replicated database. Empty while a node works at feature level 1.',
  }),
  takeoverGaps: Nullable(
    Type.Array(Ref(TakeoverGap), {
      description:
        'The nodes whose failure would stop a service now. Empty if every service could fail over. Null if nothing runs or the answer is not known yet.',
    }),
  ),
  lastFailoverTest: Nullable(Ref(FailoverTestResult)),
  failures: Type.Array(Ref(FailureStatus)),
  lastEvent: Type.Integer({
    description: 'The sequence number of the newest event. Pass it as `after` to receive only later events.',
  }),
});
export type StatusView = Static<typeof StatusView>;

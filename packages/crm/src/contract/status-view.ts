/**
 * The cluster status as one node sees it.
 *
 * This is the response of `GET /api/v1/status`, which `nyxctl status` and scripts read. Names are those of the
 * configuration. Absent values are `null` rather than omitted.
 */
import { type Static, Type } from 'typebox';
import type { Override } from './holds.ts';

const Nullable = <Schema extends Parameters<typeof Type.Union>[0][number]>(schema: Schema) =>
  Type.Union([schema, Type.Null()]);

export const LinkStatus = Type.Object(
  {
    peer: Type.String(),
    link: Type.Integer({ minimum: 0 }),
    localAddress: Type.String(),
    peerAddress: Type.String(),
    state: Type.Union([Type.Literal('up'), Type.Literal('down')]),
    sinceMs: Type.Number(),
    roundTripUs: Nullable(Type.Number()),
    flaps: Type.Integer(),
    heardMsAgo: Type.Number(),
  },
  { $id: 'LinkStatus', additionalProperties: false },
);
export type LinkStatus = Static<typeof LinkStatus>;

export const NodeState = Type.Union(
  [
    Type.Literal('online', { description: 'A caught-up member that may run resources.' }),
    Type.Literal('standby', { description: 'A caught-up member that may run none, by request or after a failure.' }),
    Type.Literal('joining', { description: 'A member that is not caught up yet.' }),
    Type.Literal('lost', { description: 'It stopped answering and is not fenced: nothing of it may be taken over.' }),
    Type.Literal('fencing', { description: 'It stopped answering and is being fenced.' }),
    Type.Literal('fenced', { description: 'It was isolated and that was verified.' }),
    Type.Literal('left', { description: 'It took leave in order.' }),
    Type.Literal('never-seen', { description: 'It has not been met since the cluster started.' }),
  ],
  { $id: 'NodeState' },
);
export type NodeState = Static<typeof NodeState>;

export const NodeStatus = Type.Object(
  {
    name: Type.String(),
    id: Type.Integer(),
    state: NodeState,
    standby: Type.Boolean(),
    dc: Type.Boolean(),
    links: Type.Array(Type.Ref('LinkStatus'), {
      description: "This node's links to that peer; empty for the node itself.",
    }),
    pending: Nullable(Type.String({ description: 'What is awaited from or for this node, in one sentence.' })),
  },
  { $id: 'NodeStatus', additionalProperties: false },
);
export interface NodeStatus extends Omit<Static<typeof NodeStatus>, 'links'> {
  links: LinkStatus[];
}

export const ResourceState = Type.Union(
  [
    Type.Literal('started'),
    Type.Literal('stopped'),
    Type.Literal('starting'),
    Type.Literal('stopping'),
    Type.Literal('failed'),
    Type.Literal('blocked', { description: 'It needs something that is not there; `why` says what is awaited.' }),
    Type.Literal('maintenance', {
      description: 'It is left alone, and not watched; `node` is where it was last seen.',
    }),
    Type.Literal('unknown', { description: 'Not probed yet, or last seen on a node that nobody can ask now.' }),
  ],
  { $id: 'ResourceState' },
);
export type ResourceState = Static<typeof ResourceState>;

/** One active instance of a clone. */
export const InstanceStatus = Type.Object(
  {
    id: Type.String({ description: 'The id of the clone, with `:N` where instances can be told apart.' }),
    node: Type.String(),
    role: Type.Union([Type.Literal('Started'), Type.Literal('Unpromoted'), Type.Literal('Promoted')]),
    failed: Type.Boolean(),
  },
  { $id: 'InstanceStatus', additionalProperties: false },
);
export type InstanceStatus = Static<typeof InstanceStatus>;

export const ResourceStatus = Type.Object(
  {
    id: Type.String(),
    agent: Type.String(),
    group: Nullable(Type.String()),
    state: ResourceState,
    managed: Type.Boolean({ description: 'False: it is watched, and nobody starts, stops or repairs it.' }),
    node: Nullable(
      Type.String({
        description: 'Where it runs or is promoted, or was last seen where its state is `unknown` or `maintenance`.',
      }),
    ),
    since: Nullable(
      Type.String({
        format: 'date-time',
        description:
          'When it was started or promoted there. Null where it is not active, or was so before this cluster looked.',
      }),
    ),
    activeOn: Type.Array(Type.String(), {
      description: 'Every node where it is active, failed or not: more than one is an error, unless it is a clone.',
    }),
    instances: Nullable(
      Type.Array(Type.Ref('InstanceStatus'), {
        description: 'Of a clone: the active instances. Null for anything else.',
      }),
    ),
    operation: Nullable(Type.String({ description: 'The operation in flight, such as `start on nyx-secondary`.' })),
    failCounts: Type.Record(Type.String(), Type.Integer()),
    detection: Nullable(
      Type.String({ description: 'How a death of it is noticed: `kernel event` or `monitor every 10s`.' }),
    ),
    implementation: Nullable(
      Type.String({
        description:
          'Of an agent that Nyx has built in and that has a script too, what runs: `built-in`, or `script` with the reason. Null of any other.',
      }),
    ),
    why: Type.String({ description: 'One sentence: why it is where it is, or why it runs nowhere.' }),
  },
  { $id: 'ResourceStatus', additionalProperties: false },
);
export interface ResourceStatus extends Omit<Static<typeof ResourceStatus>, 'instances'> {
  instances: InstanceStatus[] | null;
}

export const FailureStatus = Type.Object(
  {
    resource: Type.String(),
    node: Type.String(),
    operation: Type.String(),
    exitCode: Nullable(Type.Integer()),
    reason: Type.String(),
    at: Type.String({ format: 'date-time' }),
  },
  { $id: 'FailureStatus', additionalProperties: false },
);
export type FailureStatus = Static<typeof FailureStatus>;

export const Warning = Type.Object(
  {
    code: Type.String({ description: 'A code of the error catalogue.' }),
    message: Type.String(),
    remedy: Type.String({ description: 'What settles it; a command where there is one.' }),
  },
  { $id: 'Warning', additionalProperties: false },
);
export type Warning = Static<typeof Warning>;

export const FencingStatus = Type.Object(
  {
    enabled: Type.Boolean({ description: 'False only by the explicit setting to run unfenced.' }),
    devices: Type.Array(
      Type.Object({
        id: Type.String(),
        agent: Type.String(),
        targets: Type.Array(Type.String()),
        state: Type.Union([Type.Literal('unknown'), Type.Literal('working'), Type.Literal('failing')]),
        lastOffMs: Nullable(Type.Number({ description: 'How long its slowest recent `off` took.' })),
      }),
    ),
    delay: Type.Object(
      {
        ms: Type.Number(),
        origin: Type.String({ description: 'How the delay was computed, in words.' }),
      },
      { description: 'How long this node would hold fencing back now if its peer fell silent.' },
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
        ]),
        reason: Type.String(),
        lastError: Nullable(Type.String()),
      }),
    ),
  },
  { $id: 'FencingStatus', additionalProperties: false },
);
export type FencingStatus = Static<typeof FencingStatus>;

export const ReplicaStatus = Type.Object(
  {
    resource: Type.String(),
    node: Type.String(),
    disk: Type.String({ description: "DRBD's word for the data there: `UpToDate`, `Inconsistent`, `Diskless`, ..." }),
    connection: Type.String({ description: "DRBD's word: `Connected` where the copies are kept the same." }),
    donePercent: Nullable(Type.Number({ description: 'While copies are brought together: how far that is.' })),
    differingKib: Type.Number({ description: 'How much the copies differ, as far as that node knows.' }),
    frozen: Type.Optional(
      Type.Boolean({ description: 'It has lost its peer, and programs wait until the cluster lets it go on alone.' }),
    ),
  },
  { $id: 'ReplicaStatus', additionalProperties: false },
);
export type ReplicaStatus = Static<typeof ReplicaStatus>;
/** The resources that could not fail over if a node died now. */
export const TakeoverGap = Type.Object(
  {
    node: Type.String(),
    resources: Type.Array(Type.String(), { description: 'Ids of top-level resources.' }),
    why: Type.String({ description: 'Why no other node could take them over.' }),
  },
  { $id: 'TakeoverGap', additionalProperties: false },
);
export type TakeoverGap = Static<typeof TakeoverGap>;

/** The result of the most recent failover test. */
export const FailoverTestResult = Type.Object(
  {
    node: Type.String({ description: 'The node that was switched off.' }),
    at: Type.String({ format: 'date-time' }),
    downtimeMs: Nullable(Type.Integer({ description: 'For how long clients were without the services.' })),
    rejoined: Type.Boolean({ description: 'Whether the node came back by itself.' }),
    failure: Type.Optional(Type.String({ description: 'Why it has failed, if it has.' })),
  },
  { $id: 'FailoverTestResult', additionalProperties: false },
);
export type FailoverTestResult = Static<typeof FailoverTestResult>;

export const StatusView = Type.Object(
  {
    cluster: Type.String(),
    seenBy: Type.String({ description: 'The node that answers.' }),
    at: Type.String({ format: 'date-time' }),
    manager: Type.Object({
      state: Type.Union([
        Type.Literal('dc', { description: 'It is the DC.' }),
        Type.Literal('member'),
        Type.Literal('joining', { description: 'It is catching up.' }),
        Type.Literal('refused', { description: 'It may not take part; a warning says why.' }),
        Type.Literal('down', { description: 'Only nodes, links and quorum are known.' }),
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
    settled: Type.Boolean({ description: 'Nothing is in flight or planned.' }),
    configuration: Type.Object({
      version: Type.Integer({ description: '0 before the founding.' }),
      digest: Type.String(),
      author: Type.String({ description: 'Who asked for it: a user, a token or a node.' }),
    }),
    overrides: Type.Array(Type.Ref('Override'), { description: 'What people want to be left alone or kept stopped.' }),
    tickets: Type.Optional(
      Type.Array(Type.Object({ id: Type.String(), granted: Type.Boolean(), standby: Type.Boolean() }), {
        description: 'The tickets that constraints are about; absent where there is none.',
      }),
    ),
    fencing: Type.Ref('FencingStatus'),
    nodes: Type.Array(Type.Ref('NodeStatus')),
    resources: Type.Array(Type.Ref('ResourceStatus')),
    replicas: Type.Array(Type.Ref('ReplicaStatus'), { description: 'What present nodes have of replicated disks.' }),
    takeoverGaps: Nullable(
      Type.Array(Type.Ref('TakeoverGap'), {
        description:
          'The nodes whose death would end a service now. Empty: another node could take over. Null: nothing runs, or it is not known yet.',
      }),
    ),
    lastFailoverTest: Nullable(Type.Ref('FailoverTestResult')),
    failures: Type.Array(Type.Ref('FailureStatus')),
    warnings: Type.Array(Type.Ref('Warning')),
    lastEvent: Type.Integer({ description: 'The seq of the newest journal entry, to follow the events from.' }),
  },
  { $id: 'StatusView', additionalProperties: false },
);
export interface StatusView
  extends Omit<
    Static<typeof StatusView>,
    | 'overrides'
    | 'fencing'
    | 'nodes'
    | 'resources'
    | 'replicas'
    | 'takeoverGaps'
    | 'lastFailoverTest'
    | 'failures'
    | 'warnings'
  > {
  overrides: Override[];
  fencing: FencingStatus;
  nodes: NodeStatus[];
  resources: ResourceStatus[];
  replicas: ReplicaStatus[];
  takeoverGaps: TakeoverGap[] | null;
  lastFailoverTest: FailoverTestResult | null;
  failures: FailureStatus[];
  warnings: Warning[];
}

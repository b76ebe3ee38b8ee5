/** The schema of the result of `ringReading`. The ring's client library documents the fields, in `RingStatus`. */

import { Type } from 'typebox';
import { Closed, Named, Nullable, OneOf } from './schema-vocabulary.ts';

const RingId = Closed({ seq: Type.Integer(), representative: Type.Integer() });
const RingMember = Closed({ node: Type.Integer(), name: Type.String(), incarnation: Type.Integer() });
const GroupMember = Closed({ node: Type.Integer(), incarnation: Type.Integer(), client: Type.Integer() });

const Quorum = Closed({
  quorate: Type.Boolean(),
  votes: Type.Integer(),
  expectedVotes: Type.Integer(),
  twoNode: Type.Boolean(),
  waitForAll: Type.Boolean(),
  waitingFor: Type.Array(Type.String()),
  reason: Type.String({ description: 'Why this partition has or lacks quorum.' }),
});

const Membership = Closed({
  self: RingMember,
  configuration: Closed({ kind: OneOf('regular', 'transitional'), ring: RingId, members: Type.Array(RingMember) }),
  absent: Type.Array(
    Closed({
      node: Type.Integer(),
      name: Type.String(),
      state: OneOf('never-seen', 'lost', 'fenced', 'left'),
      incarnation: Nullable(Type.Integer()),
    }),
  ),
  quorum: Quorum,
  guards: Type.Array(
    Closed({
      node: Type.Integer(),
      incarnation: Type.Integer(),
      watchdogTimeoutMs: Type.Integer(),
      detectionMs: Type.Integer(),
    }),
    { description: 'The nodes that have an armed watchdog.' },
  ),
});

const Timing = Closed({
  profile: Type.String(),
  heartbeatIntervalMs: Type.Number(),
  suspicionTimeoutMs: Type.Number(),
  tokenTimeoutMs: Type.Number(),
  tokenRetransmitMs: Type.Number(),
  joinTimeoutMs: Type.Number(),
  consensusTimeoutMs: Type.Number(),
  mergeIntervalMs: Type.Number(),
});

// The schema of the ring's counters. It allows any key, because later releases may add counters.
const Counters = Type.Record(Type.String(), Type.Integer());

const Statistics = Type.Object(
  {
    gathers: Type.Integer(),
    tokensReceived: Type.Integer(),
    framesDelivered: Type.Integer(),
    messagesDelivered: Type.Integer(),
    datagramsSent: Type.Integer(),
    datagramsReceived: Type.Integer(),
    sendErrors: Counters,
    clients: Type.Array(
      Type.Object({
        client: Type.Integer(),
        groups: Type.Array(Type.String()),
        multicasts: Type.Integer(),
        unreadBytes: Type.Integer(),
        throttled: Type.Boolean(),
      }),
    ),
    clientsGone: Counters,
    refusals: Counters,
  },
  { description: 'Statistics counters since the ring process started. Later releases may add more counters.' },
);

const Supervised = Closed({
  name: Type.String(),
  phase: OneOf('registered', 'waiting-for-quorum', 'checked', 'silent', 'ending', 'restarting', 'failed'),
  changedMsAgo: Type.Number(),
  processId: Nullable(Type.Integer()),
  instance: Type.Integer(),
  recovery: OneOf('quit', 'restart', 'report'),
  check: OneOf('event', 'ping'),
  intervalMs: Type.Number(),
  whileQuorate: Type.Boolean(),
  vital: Type.Boolean(),
  reason: Type.String(),
});

const Watchdog = Closed({
  state: OneOf('fed', 'starved', 'unusable'),
  timeoutMs: Nullable(Type.Number()),
  reason: Type.String(),
  fedMsAgo: Nullable(Type.Number()),
});

/** The ring's status. */
export const RingView = Named('RingView', {
  cluster: Type.String(),
  version: Type.String({ description: 'The Nyx version with which `nyxd` was started.' }),
  membership: Membership,
  state: OneOf('gather', 'commit', 'recovery', 'operational'),
  links: Type.Array(Type.Ref('LinkStatus')),
  timing: Timing,
  suspicionTimeoutMs: Type.Number({
    description:
      'The current failure detection timeout. It increases while this node is slow or its links lose heartbeats.',
  }),
  stalls: Type.Array(Closed({ endedMsAgo: Type.Number(), stallMs: Type.Number() }), {
    description: "Recent stalls of the event loop of this node's ring process, newest first.",
  }),
  groups: Type.Array(Closed({ group: Type.String(), members: Type.Array(GroupMember) })),
  statistics: Statistics,
  supervised: Type.Array(Supervised),
  watchdog: Watchdog,
  realtime: Closed({ active: Type.Boolean(), reason: Type.String() }),
  drops: Type.Record(Type.String(), Type.Integer(), { description: 'The number of dropped datagrams, by reason.' }),
  refusedPeers: Type.Array(
    Closed({
      peer: Type.String(),
      reason: Type.String(),
      cause: Nullable(OneOf('duplicate-node', 'ring-state-unwritable', 'unauthenticated')),
    }),
  ),
  differingTimings: Type.Array(
    Closed({ peer: Type.String(), heartbeatIntervalMs: Type.Number(), suspicionTimeoutMs: Type.Number() }),
    { description: "Peers whose failure detection settings differ from this node's." },
  ),
  conflictingPeers: Type.Array(Closed({ node: Type.Integer(), address: Type.String(), listed: Type.Boolean() }), {
    description:
      'Nodes that have the cluster key but form a separate quorum. ' +
      'They cannot merge with this node, because only one side has the other in its node list.',
  }),
  manager: Closed({ state: OneOf('up', 'restarting', 'down'), restarts: Type.Integer(), reason: Type.String() }),
});

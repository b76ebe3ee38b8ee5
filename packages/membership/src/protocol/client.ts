/** Field tables for the frames between clients and the ring. `proto/client.proto` documents each frame. */
import {
  bool,
  bytes,
  double,
  list,
  message,
  oneOf,
  optional,
  string,
  uint32,
  uint64,
  type ValueOf,
} from '@nyx/foundation/protobuf';

const Nothing = message({});
const Group = message({ group: [1, string] });

const Supervise = message({
  name: [1, string],
  intervalMs: [2, uint32],
  processId: [3, uint32],
  byPing: [4, bool],
  recovery: [5, string],
  whileQuorate: [6, bool],
  vital: [7, bool],
  pidNamespace: [8, string],
});

const RegistryKey = message({ key: [1, string] });
const RegistryValue = message({ typeName: [1, string], text: [2, string] });
const RegistryEntry = message({ key: [1, string], value: [2, RegistryValue] });
const RegistryChange = message({ key: [1, string], before: [2, RegistryValue], after: [3, RegistryValue] });
const RegistryWatchId = message({ id: [1, uint32] });

const RegistryRequest = message({
  operation: oneOf({
    get: [1, RegistryKey],
    set: [2, RegistryEntry],
    increment: [3, message({ key: [1, string], by: [2, double] })],
    remove: [4, RegistryKey],
    list: [5, message({ prefix: [1, string], after: [2, string] })],
    watch: [6, message({ id: [1, uint32], prefix: [2, string] })],
    poll: [7, RegistryWatchId],
    unwatch: [8, RegistryWatchId],
  }),
});

export type RegistryOperation = NonNullable<ValueOf<typeof RegistryRequest>['operation']>;

const WatchdogRequest = message({
  operation: oneOf({
    arm: [1, message({ device: [1, string], timeoutMs: [2, uint32] })],
    disarm: [2, Nothing],
    reset: [3, message({ isTest: [1, bool] })],
    'ask-silence': [4, message({ peer: [1, string], enforceMs: [2, uint32] })],
  }),
});

export type WatchdogOperation = NonNullable<ValueOf<typeof WatchdogRequest>['operation']>;

const WatchdogArmed = message({
  driver: [1, string],
  timeoutMs: [2, uint32],
  lastFeedWithinMs: [3, uint32],
  measuredResetMs: [4, uint32],
});

export const ClientFrame = message({
  request: [1, uint32],
  body: oneOf({
    'watch-membership': [2, Nothing],
    'join-group': [3, Group],
    'leave-group': [4, Group],
    multicast: [5, message({ group: [1, string], payload: [2, optional(bytes)], safe: [3, bool] })],
    'report-fenced': [6, message({ node: [1, uint32], incarnation: [2, uint64] })],
    supervise: [7, Supervise],
    beat: [8, Nothing],
    'get-status': [9, Nothing],
    'leave-cluster': [10, Nothing],
    disconnect: [11, Nothing],
    'start-checks': [12, Nothing],
    'stop-checks': [13, Nothing],
    'store-state': [14, message({ state: [1, bytes] })],
    'mark-failed': [15, message({ reason: [1, string] })],
    'report-occupied': [17, message({ occupied: [1, bool] })],
    'reload-files': [18, Nothing],
    'rotate-key': [19, Nothing],
    'expect-votes': [20, message({ votes: [1, uint32] })],
    'end-wait-for-all': [21, message({ reason: [1, string] })],
    'give-up': [22, message({ node: [1, uint32], incarnation: [2, uint64] })],
    'check-restart': [23, Nothing],
    watchdog: [24, WatchdogRequest],
    'running-settings': [25, Nothing],
    registry: [30, RegistryRequest],
  }),
});

/** A request from a client to the ring. */
export type RequestBody = NonNullable<ValueOf<typeof ClientFrame>['body']>;

const RingId = message({ seq: [1, uint64], representative: [2, uint32] });
const GroupMember = message({ node: [1, uint32], incarnation: [2, uint64], client: [3, uint64] });
const GroupChange = message({ member: [1, GroupMember], reason: [2, string] });
const RingMember = message({ node: [1, uint32], name: [2, string], incarnation: [3, uint64] });
const AbsentPeer = message({ node: [1, uint32], name: [2, string], state: [3, string], incarnation: [4, uint64] });

const GroupConfiguration = message({
  group: [1, string],
  transitional: [2, bool],
  ring: [3, RingId],
  members: [4, list(GroupMember)],
  joined: [5, list(GroupChange)],
  left: [6, list(GroupChange)],
  change: [7, uint64],
});

const Quorum = message({
  quorate: [1, bool],
  votes: [2, uint32],
  expectedVotes: [3, uint32],
  twoNode: [4, bool],
  waitForAll: [5, bool],
  waitingFor: [6, list(string)],
  reason: [7, string],
});

const NodeGuard = message({
  node: [1, uint32],
  incarnation: [2, uint64],
  watchdogTimeoutMs: [3, uint32],
  detectionMs: [4, uint32],
});

const MembershipView = message({
  self: [1, RingMember],
  transitional: [2, bool],
  ring: [3, RingId],
  members: [4, list(RingMember)],
  absent: [5, list(AbsentPeer)],
  quorum: [6, Quorum],
  guards: [7, list(NodeGuard)],
});

export const RingFrame = message({
  request: [1, uint32],
  body: oneOf({
    welcome: [2, message({ self: [1, GroupMember] })],
    done: [3, Nothing],
    refusal: [4, message({ code: [1, string], message: [2, string], remedy: [3, string] })],
    status: [5, message({ json: [1, string] })],
    'multicasts-taken': [6, message({ count: [1, uint64] })],
    'group-message': [7, message({ group: [1, string], sender: [2, GroupMember], payload: [3, optional(bytes)] })],
    'group-configuration': [8, GroupConfiguration],
    membership: [9, MembershipView],
    supervised: [10, message({ instance: [1, uint32], hasState: [2, bool], state: [3, bytes] })],
    ping: [11, Nothing],
    report: [12, message({ sentences: [1, list(string)] })],
    silence: [13, message({ node: [1, uint32], incarnation: [2, uint64], isSilent: [3, bool] })],
    'watchdog-armed': [14, WatchdogArmed],
    'silent-for': [15, message({ silentMs: [1, double] })],
    'registry-entry': [20, message({ key: [1, string], value: [2, RegistryValue], isUnchanged: [3, bool] })],
    'registry-page': [21, message({ entries: [1, list(RegistryEntry)], hasMore: [2, bool] })],
    'registry-update': [22, message({ missed: [1, uint64], changes: [2, list(RegistryChange)] })],
  }),
});

/** A reply or event from the ring to a client. */
export type RingFrameBody = NonNullable<ValueOf<typeof RingFrame>['body']>;
/** The ring's reply or event of the given type. */
export type RingFrameBodyOf<Type extends RingFrameBody['type']> = Extract<RingFrameBody, { readonly type: Type }>;

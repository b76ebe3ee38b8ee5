/** Field tables for ring frames and their entries. `proto/ring.proto` documents each one. */
import { bool, bytes, list, message, oneOf, optional, string, uint32, uint64 } from '@nyx/foundation/protobuf';

const RingId = message({ seq: [1, uint64], representative: [2, uint32] });

const Join = message({
  ringSeq: [1, uint64],
  proc: [2, list(uint32)],
  failed: [3, list(uint32)],
  reachable: [4, list(uint32)],
  formatMin: [5, uint32],
  formatMax: [6, uint32],
  committedSeq: [7, uint64],
});

const CommitMember = message({
  node: [1, uint32],
  filled: [2, bool],
  incarnation: [3, uint64],
  oldRing: [4, RingId],
  aru: [5, uint64],
  high: [6, uint64],
  safe: [7, uint64],
  missing: [8, list(uint64)],
});

const CommitToken = message({
  ring: [1, RingId],
  format: [2, uint32],
  rotation: [3, uint32],
  members: [4, list(CommitMember)],
});

const Token = message({
  ring: [1, RingId],
  tokenSeq: [2, uint64],
  seq: [3, uint64],
  aru: [4, uint64],
  aruMember: [5, uint32],
  retransmit: [6, list(uint64)],
  framesInRotation: [7, uint32],
  idleRotations: [8, uint32],
});

const Message = message({
  ring: [1, RingId],
  seq: [2, uint64],
  sender: [3, uint32],
  safe: [4, bool],
  continues: [5, bool],
  continued: [6, bool],
  entries: [7, list(bytes)],
  recovered: [8, bytes],
});

const Announcement = message({
  ring: [1, RingId],
  members: [2, list(uint32)],
  reachable: [3, list(uint32)],
  formatMin: [4, uint32],
  formatMax: [5, uint32],
});

const ReleaseToken = message({ ring: [1, RingId] });

export const Frame = message({
  body: oneOf({
    join: [1, Join],
    'commit-token': [2, CommitToken],
    token: [3, Token],
    message: [4, Message],
    announcement: [5, Announcement],
    'release-token': [6, ReleaseToken],
  }),
});

const Multicast = message({ group: [1, string], client: [2, uint64], payload: [3, optional(bytes)] });
const GroupJoin = message({ group: [1, string], client: [2, uint64] });
const GroupLeave = message({ group: [1, string], client: [2, uint64], reason: [3, uint32] });
const LocalGroup = message({ group: [1, string], clients: [2, list(uint64)] });
const PeerKnowledge = message({
  node: [1, uint32],
  incarnation: [2, uint64],
  ringSeq: [3, uint64],
  state: [4, uint32],
});
const NodeLeave = message({});
const ResetWaitElapsed = message({ node: [1, uint32], incarnation: [2, uint64] });
const SetVotes = message({ version: [1, uint64], votes: [2, uint32] });
const Guard = message({
  node: [1, uint32],
  incarnation: [2, uint64],
  watchdogTimeoutMs: [3, uint32],
  detectionMs: [4, uint32],
});
const Synchronization = message({
  groups: [1, list(LocalGroup)],
  peers: [2, list(PeerKnowledge)],
  guards: [3, list(Guard)],
  votes: [4, SetVotes],
  allSeen: [5, bool],
});

export const Entry = message({
  body: oneOf({
    multicast: [1, Multicast],
    'group-join': [2, GroupJoin],
    'group-leave': [3, GroupLeave],
    synchronization: [4, Synchronization],
    peer: [5, PeerKnowledge],
    'node-leave': [6, NodeLeave],
    guard: [7, Guard],
    'reset-wait-elapsed': [8, ResetWaitElapsed],
    'votes-proposed': [9, SetVotes],
    'votes-stored': [10, SetVotes],
  }),
});

/** The status of a two-node ring, with an example of each kind of entry. */
import type { RingOperations } from '@nyx/contract';
import { incarnation, nodeId, nodeName } from '@nyx/foundation';

const [ONE, TWO, THREE] = [nodeId(1), nodeId(2), nodeId(3)];
const primary = { node: ONE, name: nodeName('nyx-primary'), incarnation: incarnation(7) };
const secondary = { node: TWO, name: nodeName('nyx-secondary'), incarnation: incarnation(9) };

export const ringStatus = (): Awaited<ReturnType<RingOperations['status']>> => ({
  cluster: 'nyx',
  version: '1.0.0',
  membership: {
    self: primary,
    configuration: { kind: 'regular', ring: { seq: 12, representative: ONE }, members: [primary, secondary] },
    absent: [{ node: THREE, name: nodeName('nyx-third'), state: 'never-seen', incarnation: null }],
    quorum: {
      quorate: true,
      votes: 2,
      expectedVotes: 3,
      twoNode: false,
      waitForAll: true,
      waitingFor: [],
      reason: '2 of 3 votes are a majority',
    },
    guards: [{ node: ONE, incarnation: incarnation(7), watchdogTimeoutMs: 10_000, detectionMs: 640 }],
  },
  state: 'operational',
  links: [
    {
      peer: nodeName('nyx-secondary'),
      link: 0,
      localAddress: '10.0.1.1',
      peerAddress: '10.0.1.2',
      state: 'up',
      sinceMs: 60_000,
      roundTripUs: 310.5,
      flaps: 0,
      heardMsAgo: 40,
      contactMsAgo: 40,
    },
  ],
  hostClockMs: 0,
  timing: {
    profile: 'default',
    heartbeatIntervalMs: 50,
    suspicionTimeoutMs: 320,
    tokenTimeoutMs: 1000,
    tokenRetransmitMs: 240,
    joinTimeoutMs: 50,
    consensusTimeoutMs: 1200,
    mergeIntervalMs: 200,
  },
  suspicionTimeoutMs: 331.5,
  stalls: [{ agoMs: 5000, stallMs: 61.2 }],
  groups: [{ group: 'nyx.manager', members: [{ node: ONE, incarnation: incarnation(7), client: 1 }] }],
  statistics: {
    gathers: 2,
    tokensReceived: 900,
    framesDelivered: 40,
    messagesDelivered: 70,
    datagramsSent: 4000,
    datagramsReceived: 3900,
    sendErrors: { EHOSTUNREACH: 3 },
    clients: [{ client: 1, groups: ['nyx.manager'], multicasts: 12, unreadBytes: 0, throttled: false }],
    clientsGone: { clean: 3 },
    refusals: { NYX_RING_REQUEST_INVALID: 1 },
  },
  supervised: [
    {
      name: 'nyx-manager',
      phase: 'checked',
      sinceMs: 60_000,
      processId: 1234,
      instance: 0,
      recovery: 'report',
      check: 'event',
      intervalMs: 30_000,
      whileQuorate: false,
      vital: true,
      reason: '',
    },
  ],
  watchdog: { state: 'fed', timeoutMs: 10_000, reason: '', fedMsAgo: 120 },
  realtime: { active: true, reason: 'SCHED_RR, priority 2' },
  drops: { 'not-authentic': 4 },
  differingTimings: [],
  refusedPeers: [{ peer: 'nyx-third', reason: 'it has another key' }],
  conflictingPeers: [],
  manager: { state: 'up', restarts: 0, reason: '' },
});

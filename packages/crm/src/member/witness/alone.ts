/** The procedures of a node whose peer is absent: it contends for the witness, keeps the record, and waits out the peer's watchdog. */
import { CONTEST_DELAY_MS, detectionExcessMs, type WitnessLocation } from '@nyx/config';
import { isAboutToExit } from '../../replicated/rules/departure.ts';
import { findNode } from '../../replicated/state/cluster-state.ts';
import { mayTakeOver } from '../../replicated/state/overrides.ts';
import {
  hasCastingVote,
  hasConfirmedVote,
  isSame,
  possibleWitnesses,
  selfFencingMs,
  usesFenceRace,
  witnessFor,
} from '../../replicated/state/witness-terms.ts';
import { phrase } from '../../reporting/phrases.ts';
import {
  busiestNode,
  couldWin,
  type Member,
  peerOf,
  read,
  reportRepair,
  sendStep,
  swap,
  untilNextCheckMs,
} from './member.ts';
import { pause, type Steps, until } from './procedure.ts';
import type { Reading } from './record.ts';

const RETRY_MS = { beforeDefeat: 100, afterDefeat: 1000 } as const;

const hasRebooted = ({ self, replica }: Member): boolean => findNode(replica.state, self.name)?.boot !== self.boot;

/** How long this node lets its peer try first. */
function delayMs(member: Member): number {
  const { configuration } = member.replica;
  const baseMs = defaultDelayMs(member);
  return baseMs === 0 || !configuration ? baseMs : baseMs + detectionExcessMs(configuration.timing);
}

function defaultDelayMs(member: Member): number {
  const { replica, self } = member;
  if (!replica.inSync && hasRebooted(member)) return CONTEST_DELAY_MS.boot;
  if (member.isGivingUp()) return CONTEST_DELAY_MS.givingUp;
  if (!replica.inSync) return CONTEST_DELAY_MS.restart;
  if (member.isImpaired()) return CONTEST_DELAY_MS.impaired;
  return busiestNode(replica) === self.name ? CONTEST_DELAY_MS.holder : CONTEST_DELAY_MS.standby;
}

/** Waits for this node's turn. A peer that is off, has left or has no manager does not contend. */
function* awaitTurn(member: Member): Steps {
  const { replica, power } = member;
  const isUncontested = (): boolean => {
    const peer = peerOf(member);
    return replica.inSync && (peer?.condition !== 'lost' || power.proofOf(replica.state, peer.name) !== null);
  };
  const ms = delayMs(member);
  if (ms === 0 || isUncontested()) return;
  const { state, configuration } = replica;
  const { nowMs, clusterMs, effects } = member.step();
  if (replica.inSync && configuration) power.ask({ state, configuration, nowMs }, peerOf(member)?.name ?? '', effects);
  member.turnAtMs = clusterMs + ms;
  yield pause(ms, isUncontested);
  member.turnAtMs = undefined;
}

/** A manager that has only the state on its disk applies no messages until it has ended its wait. */
function endWait({ replica, step }: Member): void {
  if (!replica.inSync) step().effects.send.push({ type: 'continue', epoch: replica.epoch, recovery: null });
}

const writeAlone = (member: Member, location: WitnessLocation, reading: Reading): Steps<number | null> =>
  swap(member, location, reading, { members: [member.self.name], floor: member.disk.storedGeneration });

/** Tells the operator of a node that may not use the witness whether its peer has continued alone. */
function* watchPeer(member: Member, peer: string): Steps {
  const location = possibleWitnesses(member.replica.state).at(-1);
  if (!location) return;
  for (;;) {
    const reading = yield* read(member, location);
    if (reading?.isNewer && isSame(reading.members, [peer])) break;
    yield pause(untilNextCheckMs(member, member.step().nowMs));
  }
  member.defeat = phrase('record-names-peer', { peer });
}

/** Tries to win until it does (rules 1 to 3). */
export function* contend(member: Member): Steps {
  const { replica, self } = member;
  const peer = peerOf(member)?.name ?? '';
  if (!replica.inSync && hasConfirmedVote(replica.state, self)) {
    yield* awaitTurn(member);
    return endWait(member);
  }
  const location = witnessFor(replica.state, self.name);
  // A win is useless if `fencing` terms may apply, and those would make this node wait for its peer.
  const mustWait = usesFenceRace(replica.state) && (!replica.inSync || replica.state.primary.survivorOnDisk === peer);
  if (location === null || mustWait) {
    const isPeers = hasCastingVote(replica.state, peer);
    member.defeat = isPeers ? phrase('peer-has-casting-vote', { peer }) : phrase('terms-changing');
    return yield* watchPeer(member, peer);
  }
  yield* awaitTurn(member);
  for (;;) {
    const reading = yield* read(member, location);
    if (reading?.members.includes(self.name)) {
      // A win would lock the peer out until this node returns.
      if (replica.inSync && isAboutToExit(replica.state, self.name)) return;
      const generation = yield* writeAlone(member, location, reading);
      if (generation !== null) {
        endWait(member);
        return sendStep(member, { kind: 'written', generation, members: [self.name] });
      }
    } else if (reading) {
      member.health = { location, problem: reading.problem };
      member.defeat = reading.problem ?? phrase('record-names-peer', { peer });
    }
    yield pause(member.defeat === null ? RETRY_MS.beforeDefeat : RETRY_MS.afterDefeat);
  }
}

/** Gives up on a witness that does not answer, early enough to stop resources before the watchdog resets the host. */
export function* limitContest(member: Member): Steps {
  const location = witnessFor(member.replica.state, member.self.name);
  if (location !== null) yield pause(delayMs(member) + location.timeoutMs);
  member.defeat ??= member.health?.problem ?? phrase('witness-late');
}

/** Makes the record name only this node, if it continues by its casting vote or an operator's confirmation (rule 8). */
function* recordSurvivor(member: Member): Steps {
  const { replica, self } = member;
  const isRecorded = (): boolean => isSame(replica.state.arbitration?.recorded, [self.name]);
  const remaining = new Set(possibleWitnesses(replica.state));
  while (!isRecorded()) {
    for (const location of remaining) {
      const reading = yield* read(member, location);
      const generation = reading && !isRecorded() && (yield* writeAlone(member, location, reading));
      if (!generation) continue;
      remaining.delete(location);
      if (remaining.size === 0) sendStep(member, { kind: 'written', generation, members: [self.name] });
    }
    yield pause(RETRY_MS.afterDefeat, isRecorded);
  }
}

/**
 * Keeps the record usable for this node's next boot (rule 9). It is renewed once, as soon as the disk has stored the win,
 * so that its floor excludes every earlier copy of the disk.
 */
export function* keepRecord(member: Member): Steps {
  const { replica, self, disk } = member;
  yield* recordSurvivor(member);
  const location = witnessFor(replica.state, self.name);
  if (location === null) return;
  const known = (): number => replica.state.arbitration?.generation ?? 0;
  let unrenewed = known();
  for (;;) {
    const beganMs = member.step().nowMs;
    const reading = yield* read(member, location);
    const isIntact = isSame(reading?.members, [self.name]);
    if (reading?.isNewer && !isIntact) {
      member.defeat = phrase('record-overruled');
      return sendStep(member, { kind: 'foreign-write', how: 'overruled' });
    }
    if (reading && (!isIntact || disk.storedGeneration >= unrenewed)) {
      const isRenewal = disk.storedGeneration >= unrenewed;
      const generation = yield* writeAlone(member, location, reading);
      if (generation !== null) {
        if (isRenewal) unrenewed = Number.POSITIVE_INFINITY;
        if (!isIntact) reportRepair(member, reading);
        sendStep(member, { kind: 'renewed', generation });
        yield until(() => known() >= generation);
      }
    } else if (reading && (yield* couldWin(member, location))) member.health = { location, problem: null };
    const isWaitingForDisk = disk.storedGeneration < unrenewed;
    yield pause(untilNextCheckMs(member, beganMs), () => isWaitingForDisk && disk.storedGeneration >= unrenewed);
  }
}

/** Reports the peer as fenced once the ring has not heard it for the promised time (rule 5). */
export function* awaitSelfFencing(member: Member): Steps {
  const { replica } = member;
  const peer = peerOf(member);
  const waitMs = peer ? selfFencingMs(replica.state, peer.name) : null;
  if (!peer || waitMs === null) return;
  const isNeeded = (): boolean =>
    ['lost', 'pending'].includes(peer.condition) &&
    replica.configuration !== null &&
    mayTakeOver(replica.state, replica.configuration);
  for (;;) {
    yield until(isNeeded);
    const { nowMs } = member.step();
    member.waitingSinceMs ??= nowMs;
    // At first the peer may rejoin. But if a lossy link or a broken manager prevents that, each heartbeat would restart the wait.
    const enforceMs = nowMs - member.waitingSinceMs > waitMs / 2 ? waitMs : 0;
    const answer = yield { kind: 'ask-silence', peer: peer.name, enforceMs };
    const silentMs = answer.kind === 'silence' ? Math.floor(answer.silentMs) : null;
    if (silentMs !== null && silentMs >= waitMs)
      return sendStep(member, { kind: 'self-fenced', target: peer.name, silentMs });
    yield pause(silentMs === null ? RETRY_MS.beforeDefeat : waitMs - silentMs);
  }
}

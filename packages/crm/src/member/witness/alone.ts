/** The procedures of a node whose peer is absent: it contends for the witness, and then waits out the peer's watchdog. */
import { CONTEST_DELAY_MS, detectionExcessMs } from '@nyx/config';
import { findNode } from '../../replicated/state/cluster-state.ts';
import { mayTakeOver } from '../../replicated/state/overrides.ts';
import {
  hasCastingVote,
  isSame,
  possibleWitnesses,
  selfFencingMs,
  witnessFor,
} from '../../replicated/state/witness-terms.ts';
import { phrase } from '../../reporting/phrases.ts';
import { busiestNode, type Member, peerOf, read, sendStep, swap } from './member.ts';
import { pause, type Steps, until } from './procedure.ts';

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
  if (!replica.inSync) return hasRebooted(member) ? CONTEST_DELAY_MS.boot : CONTEST_DELAY_MS.restart;
  if (member.hasNetworkFailure()) return CONTEST_DELAY_MS.networkFailure;
  return busiestNode(replica.state) === self.name ? CONTEST_DELAY_MS.holder : CONTEST_DELAY_MS.standby;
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
  const { nowMs, effects } = member.step();
  if (replica.inSync && configuration) power.ask({ state, configuration, nowMs }, peerOf(member)?.name ?? '', effects);
  yield pause(ms, isUncontested);
}

/** A manager that has only the state on its disk applies no messages until it has ended its wait. */
function endWait({ replica, step }: Member): void {
  if (!replica.inSync) step().effects.send.push({ type: 'continue', epoch: replica.epoch, recovery: null });
}

/** Tries to win until it does (rules 1 to 3). */
export function* contend(member: Member): Steps {
  const { replica, self } = member;
  const peer = peerOf(member)?.name ?? '';
  if (!replica.inSync && hasCastingVote(replica.state, self.name) && !hasRebooted(member)) {
    yield* awaitTurn(member);
    return endWait(member);
  }
  const location = witnessFor(replica.state, self.name);
  if (location === null) {
    const isPeers = hasCastingVote(replica.state, peer);
    member.defeat = isPeers ? phrase('peer-has-casting-vote', { peer }) : phrase('terms-changing');
    return;
  }
  yield* awaitTurn(member);
  for (;;) {
    const reading = yield* read(member, location);
    if (reading?.members.includes(self.name)) {
      const win = yield* swap(member, location, reading, [self.name]);
      if (win) {
        endWait(member);
        return sendStep(member, win);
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

/** Makes the record name only this node, which continues by its casting vote or an operator's confirmation (rule 8). */
export function* recordSurvivor(member: Member): Steps {
  const { replica, self } = member;
  const isRecorded = (): boolean => isSame(replica.state.arbitration?.recorded, [self.name]);
  const remaining = new Set(possibleWitnesses(replica.state));
  while (!isRecorded()) {
    for (const location of remaining) {
      const reading = yield* read(member, location);
      const written = reading && !isRecorded() && (yield* swap(member, location, reading, [self.name]));
      if (!written) continue;
      remaining.delete(location);
      if (remaining.size === 0) return sendStep(member, written);
    }
    yield pause(RETRY_MS.afterDefeat);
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

/** A node that cannot store new terms gives its peer the casting vote by removing itself from the record (rule 11). */
import { isMember } from '../../replicated/machines/node-machine.ts';
import type { Terms } from '../../replicated/messages/witness-messages.ts';
import { awaitsWatchdog, couldContinue, hasCastingVote, isSame } from '../../replicated/state/witness-terms.ts';
import { busiestNode, type Member, read, sendStep, swap } from './member.ts';
import { pause, type Steps, until } from './procedure.ts';

const RETRY_MS = 200;

export interface Resignation {
  readonly terms: Terms;
  readonly resigning: string;
}

/**
 * Returns the proposal to make if only one node has completed the trial write, and the current terms keep that node from serving
 * or from continuing alone. Otherwise, or if its peer cannot resign, returns `null`.
 */
export function dueResignation({ replica: { state, configuration } }: Member): Resignation | null {
  const { arbitration } = state;
  const [healthy, other] = arbitration?.trialWrite?.storedOn ?? [];
  const resigning = state.nodes.find((node) => isMember(node) && node.name !== healthy)?.name;
  if (!arbitration || !healthy || other || !resigning || configuration?.witness?.isDisarmed) return null;
  const { terms, reports } = arbitration;
  const isAble =
    isSame(reports[resigning]?.witness, { location: terms.witness, problem: null }) && !reports[resigning]?.mayHoldVote;
  if (!isAble || reports[healthy]?.isDeparting) return null;
  const isCutOff =
    reports[healthy]?.witness?.problem &&
    busiestNode({ state, configuration }) === healthy &&
    !hasCastingVote(state, healthy);
  if (couldContinue(state, healthy) && !awaitsWatchdog(state, healthy) && !isCutOff) return null;
  // A restarted manager keeps only the promise on its disk, which may have none.
  return { terms: { ...terms, castingVote: healthy, watchdogs: {}, departing: null }, resigning };
}

/** Carries out each resignation that the DC proposes for this node, once the peer has stored the proposal. */
export function* resign(member: Member): Steps {
  const { replica, self, disk } = member;
  const { arbitration } = replica.state;
  if (!arbitration) return;
  for (;;) {
    yield until(() => arbitration.change?.resigning === self.name && !disk.mayHoldVote);
    const { change, generation: floor } = arbitration;
    if (!change?.terms.witness || !change.terms.castingVote) return;
    const { id, witness, castingVote: peer } = change.terms;
    const hasEnded = (): boolean => arbitration.change?.terms.id !== id;
    yield until(() => hasEnded() || isSame(arbitration.change?.storedOn, [peer]));
    while (!hasEnded()) {
      const reading = yield* read(member, witness);
      const generation = reading && !hasEnded() && (yield* swap(member, witness, reading, { members: [peer], floor }));
      if (generation) {
        sendStep(member, { kind: 'renewed', generation });
        sendStep(member, { kind: 'stored', id });
      }
      yield generation ? until(hasEnded) : pause(RETRY_MS, hasEnded);
    }
  }
}

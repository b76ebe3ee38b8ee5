/** Adds votes and the witness to `what-if`. The scheduler counts no votes, and assumes that every lost node is fenced. */

import { type ClusterConfiguration, devicesFor } from '@nyx/config';
import type { WhatIfAnswer } from '@nyx/contract';
import { describeDuration, NyxError, t } from '@nyx/foundation';
import { mayRunExclusive, stopsWithoutWin } from '../health/exclusive.ts';
import { arbitrationObstacle, fencingObstacle } from '../health/readiness.ts';
import { busiestNode } from '../member/witness/member.ts';
import { canFenceEachOther } from '../member/witness/together.ts';
import { wouldHaveQuorum } from '../replicated/rules/authority.ts';
import { type ClusterState, type ConfiguredState, onlineNames } from '../replicated/state/cluster-state.ts';
import {
  dependsOnWitness,
  hasCastingVote,
  selfFencingMs,
  usesFenceRace,
  usesWitness,
} from '../replicated/state/witness-terms.ts';
import { phraseText, renderPhrase } from '../reporting/phrases.ts';

/** The assumptions for the prediction, and the function that completes its answer. */
export interface WhatIfQuestion {
  readonly assumptions: readonly string[];
  readonly complete: (answer: WhatIfAnswer) => WhatIfAnswer;
}

const WITNESS_DOWN = /^\s*witness\s+(down|lost)\s*$/;
const NODE_LOST = /^\s*node\s+(\S+)\s+(?:lost|unclean)\s*$/;

/** The witness and a node are assumed to fail at the same moment. Throws a `NyxError` for `witness down` without a witness. */
export function whatIfQuestion(
  { state, configuration }: { readonly state: ClusterState; readonly configuration: ClusterConfiguration | null },
  given: readonly string[],
): WhatIfQuestion {
  const assumptions = given.filter((text) => !WITNESS_DOWN.test(text));
  const isDown = assumptions.length < given.length;
  const named = assumptions.map((text) => NODE_LOST.exec(text)?.[1]);
  const plain: WhatIfQuestion = { assumptions, complete: (answer) => answer };
  if (!configuration || !(configuration.witness || usesWitness(state))) {
    const voters = onlineNames(state).filter((name) => !named.includes(name));
    // Other assumptions may bring a node back, or state the quorum themselves.
    const losesQuorum = configuration && named.every(Boolean) && !wouldHaveQuorum(configuration, { voters });
    if (!isDown) return losesQuorum ? { ...plain, assumptions: [...assumptions, 'quorum lost'] } : plain;
    throw new NyxError('NYX_SCHEDULER_ASSUMPTION', t`the cluster has no witness`, {
      remedy: t`To add one, see: [[nyxctl witness add --help]]`,
    });
  }
  const view = { state, configuration };
  const noted = (answer: WhatIfAnswer, witness: string): WhatIfAnswer => ({
    ...answer,
    assumed: [...answer.assumed.slice(0, assumptions.length), ...(isDown ? [t`the witness is down`] : [])],
    witness,
  });
  const lost = onlineNames(state).find((name) => named.includes(name));
  const survivor = onlineNames(state).find((name) => !named.includes(name));
  if (!lost || !survivor) {
    const complete = (answer: WhatIfAnswer): WhatIfAnswer =>
      sparedNodes(view).reduce(withoutFencing, isDown ? noted(answer, describeFallback(view)) : answer);
    return { ...plain, complete };
  }
  if (!dependsOnWitness(state, [survivor]))
    return {
      ...plain,
      complete: (answer) => noted(answer, t`The witness is not in use, so ${phraseText('fencing-decides')}`),
    };
  const together = t`the witness and ${lost} fail at the same moment. If the witness fails first, ${fallbackOf(view)}`;
  const obstacle =
    arbitrationObstacle(state, survivor)?.why ?? (isDown && !hasCastingVote(state, survivor) ? together : null);
  if (obstacle !== null) {
    const command = 'set cluster options.without-quorum=freeze';
    const frozen = stopsWithoutWin(view, survivor) ? [] : [command];
    return {
      assumptions: [...assumptions, 'quorum lost', ...frozen],
      complete: (answer) =>
        noted(withoutFencing(answer, lost), t`${survivor} would have no quorum: ${renderPhrase(obstacle)}`),
    };
  }
  const wins = hasCastingVote(state, survivor)
    ? t`${survivor} would continue with its casting vote`
    : t`${survivor} would win at the witness`;
  const takeover =
    configuration.fencing.enabled &&
    (usesFenceRace(state) || mayRunExclusive(view, lost)) &&
    describeTakeover(view, lost, wins);
  const complete = (answer: WhatIfAnswer): WhatIfAnswer =>
    takeover
      ? noted(devicesFor(configuration, lost).length > 0 ? answer : withoutFencing(answer, lost), takeover)
      : noted(withoutFencing(answer, lost), t`${wins}. ${lost} runs nothing that requires fencing`);
  return { ...plain, complete };
}

/** The absent nodes that no device will fence. */
const sparedNodes = (view: ConfiguredState): readonly string[] =>
  view.configuration.nodes
    .map(({ name }) => name)
    .filter((name) => !usesFenceRace(view.state) && !onlineNames(view.state).includes(name))
    .filter((name) => devicesFor(view.configuration, name).length === 0 || !mayRunExclusive(view, name));

function withoutFencing(answer: WhatIfAnswer, target: string): WhatIfAnswer {
  const kept = answer.summary.map(({ fenceOperation, node }) => fenceOperation === null || node !== target);
  const isKept = (_: unknown, index: number): boolean => kept[index] === true;
  return { ...answer, summary: answer.summary.filter(isKept), changes: answer.changes.filter(isKept) };
}

function describeTakeover(view: ConfiguredState, lost: string, wins: string): string {
  const obstacle = fencingObstacle(view, lost);
  if (obstacle !== null) return t`${wins}, but could not take over: ${renderPhrase(obstacle.why)}`;
  const ms = selfFencingMs(view.state, lost);
  if (ms === null) return t`${wins}, and take over when a device has fenced ${lost}`;
  const time = describeDuration(ms);
  return devicesFor(view.configuration, lost).length > 0
    ? t`${wins}, and take over when a device has fenced ${lost}, or within ${time}, when the watchdog of ${lost} has expired`
    : t`${wins}, and take over within ${time}, when the watchdog of ${lost} has expired`;
}

function fallbackOf({ state, configuration }: ConfiguredState): string {
  if (!configuration.witness?.isDisarmed && canFenceEachOther(configuration)) return phraseText('fencing-decides');
  return phraseText('only-casting-vote', {
    node: busiestNode({ state, configuration }, state.arbitration?.terms.castingVote) ?? '',
  });
}

const describeFallback = (view: ConfiguredState): string =>
  onlineNames(view.state).length < 2
    ? t`A node that already continues alone needs the witness only after a reboot`
    : t`Until the witness is back, ${fallbackOf(view)}`;

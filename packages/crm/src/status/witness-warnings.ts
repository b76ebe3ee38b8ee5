/** The warnings about the witness and its watchdogs. `waits.ts` has the warning of a node that cannot continue alone. */

import type { Warning, WitnessStatus } from '@nyx/contract';
import { joinSentences, listed, t, withPeriod } from '@nyx/foundation';
import { withoutWitness } from '../health/readiness.ts';
import { isOnline } from '../replicated/machines/node-machine.ts';
import { mayTakeOver } from '../replicated/state/overrides.ts';
import { isSame } from '../replicated/state/witness-terms.ts';
import { phraseText, renderPhrase } from '../reporting/phrases.ts';
import { warning } from '../reporting/warning.ts';
import type { StatusInput } from './view-input.ts';
import { isUnusable } from './witness-status.ts';

export const witnessWarnings = (input: StatusInput, witness: WitnessStatus): Warning[] => [
  ...stateWarnings(input, witness),
  ...stuckWarnings(input, witness),
];

function stateWarnings(input: StatusInput, witness: WitnessStatus): Warning[] {
  const { state, configuration } = input;
  if (!state.arbitration || !configuration) return [];
  if (isUnusable(witness)) {
    const consequence = renderPhrase(withoutWitness(state.arbitration));
    const message = t`${witness.reason}. Until that is fixed, ${consequence}`;
    const { reports } = state.arbitration;
    const [remedy] = witness.nodes.flatMap(({ name, problem }) => (problem && reports[name]?.witness?.remedy) || []);
    return [warning('NYX_CLUSTER_WITNESS_UNUSABLE', message, remedy && renderPhrase(remedy))];
  }
  if (witness.state === 'disarmed')
    return [warning('NYX_CLUSTER_WITNESS_DISARMED', t`the witness is disarmed: ${witness.reason}`)];
  // In maintenance mode, the watchdogs are disarmed on purpose.
  if (witness.state === 'degraded' && mayTakeOver(state, configuration))
    return [warning('NYX_CLUSTER_WATCHDOG_NOT_ARMED', witness.reason)];
  return witness.state === 'alone' ? aloneWarnings(input, witness) : [];
}

function aloneWarnings(
  { self, isRecovered, witness }: StatusInput,
  { nodes, reason, recorded }: WitnessStatus,
): Warning[] {
  const peer = nodes.find(({ name }) => name !== self.name)?.name ?? '';
  const problem = nodes.find(({ name }) => name === self.name)?.problem;
  const remedy = witness?.health?.remedy;
  const repair = joinSentences([
    t`Repair the witness, which ${self.name} needs after a reboot.`,
    remedy ? withPeriod(renderPhrase(remedy)) : null,
  ]);
  if (isSame(recorded, [self.name])) {
    if (!problem) return [];
    return [
      warning('NYX_CLUSTER_WITNESS_UNUSABLE', phraseText('witness-problem', { nodes: [self.name], problem }), repair),
    ];
  }
  // A restarted manager does not know whether its casting vote came from a recovery.
  const keep = isRecovered
    ? t`Keep ${peer} off until this warning disappears, because it could win with outdated data.`
    : t`If you have used \`nyxctl recover\`, keep ${peer} off until this warning disappears, because it could win with outdated data.`;
  const message = problem ? `${reason}: ${problem}` : reason;
  return [warning('NYX_CLUSTER_WITNESS_NOT_RECORDED', message, joinSentences([repair, keep]))];
}

function stuckWarnings({ state, isCurrent, members }: StatusInput, witness: WitnessStatus): Warning[] {
  const isChangeDue = witness.state === 'changing' || (isUnusable(witness) && witness.arbiter === 'witness');
  const nodes = state.nodes.filter((node) => isOnline(node) && node.diskError !== null).map(({ name }) => name);
  if (!isCurrent || members.length < 2 || !isChangeDue || nodes.length === 0) return [];
  const message = t`${listed(nodes)} cannot save a change of the witness to disk: if a node fails now, its peer may be unable to continue`;
  return [warning('NYX_CLUSTER_WITNESS_STUCK', message)];
}

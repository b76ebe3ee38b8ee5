/** The warnings about the witness and its watchdogs. `waits.ts` has the warning of a node that cannot continue alone. */

import type { Warning, WitnessStatus } from '@nyx/contract';
import { joinSentences, listed, t } from '@nyx/foundation';
import { withoutWitness } from '../health/readiness.ts';
import { isOnline } from '../replicated/machines/node-machine.ts';
import { mayTakeOver } from '../replicated/state/overrides.ts';
import { renderPhrase } from '../reporting/phrases.ts';
import { warning } from '../reporting/warning.ts';
import type { StatusInput } from './view-input.ts';

export const witnessWarnings = (input: StatusInput, witness: WitnessStatus): Warning[] => [
  ...stateWarnings(input, witness),
  ...stuckWarnings(input, witness),
];

function stateWarnings(input: StatusInput, witness: WitnessStatus): Warning[] {
  const { state, configuration } = input;
  if (!state.arbitration || !configuration) return [];
  switch (witness.state) {
    case 'unusable': {
      const consequence = renderPhrase(withoutWitness(state.arbitration));
      return [warning('NYX_CLUSTER_WITNESS_UNUSABLE', t`${witness.reason}. Until that is fixed, ${consequence}`)];
    }
    case 'disarmed':
      return [warning('NYX_CLUSTER_WITNESS_DISARMED', t`the witness is disarmed: ${witness.reason}`)];
    case 'degraded':
      // In maintenance mode, the watchdogs are disarmed on purpose.
      return mayTakeOver(state, configuration) ? [warning('NYX_CLUSTER_WATCHDOG_NOT_ARMED', witness.reason)] : [];
    case 'alone':
      return [unrecordedWarning(input, witness)];
    default:
      return [];
  }
}

/** A restarted manager does not know whether its casting vote came from a recovery, so the remedy covers that case. */
function unrecordedWarning({ self, isRecovered }: StatusInput, { nodes, reason }: WitnessStatus): Warning {
  const peer = nodes.find(({ name }) => name !== self.name)?.name ?? '';
  const problem = nodes.find(({ name }) => name === self.name)?.problem;
  const keep = isRecovered
    ? t`Keep ${peer} off until this warning disappears, because it could win with outdated data.`
    : t`If you have used nyxctl recover, keep ${peer} off until this warning disappears, because it could win with outdated data.`;
  return warning(
    'NYX_CLUSTER_WITNESS_NOT_RECORDED',
    problem ? `${reason}: ${problem}` : reason,
    joinSentences([t`Repair the witness, which ${self.name} needs after a reboot.`, keep]),
  );
}

function stuckWarnings({ state, isCurrent }: StatusInput, witness: WitnessStatus): Warning[] {
  const isChangeDue = witness.state === 'changing' || (witness.state === 'unusable' && witness.arbiter === 'witness');
  const nodes = state.nodes.filter((node) => isOnline(node) && node.diskError !== null).map(({ name }) => name);
  if (!isCurrent || !isChangeDue || nodes.length === 0) return [];
  const message = t`the arbitration terms cannot change, because ${listed(nodes)} cannot store them: if a node fails now, its peer may be unable to continue`;
  return [warning('NYX_CLUSTER_WITNESS_STUCK', message)];
}

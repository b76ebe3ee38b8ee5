/** Explains which actions of a plan the DC holds back, and why. */

import { t } from '@nyx/foundation';
import type { GraphAction } from '@nyx/scheduler';
import type { GateInput, GateName, GateResult } from '../dc/gates.ts';
import { startDenialOf } from '../replicated/rules/safety.ts';
import { lostNames } from '../replicated/state/cluster-state.ts';
import { denialReason } from '../reporting/denials.ts';
import { describeOperation } from '../reporting/resource-events.ts';

const gateReasons = (): Readonly<Record<Exclude<GateName, 'authority'>, string>> => ({
  launch: t`the node cannot launch the agent`,
  'first-probes': t`the first probes of all resources have not finished`,
  exclusivity: t`the resource may still be running or promoted on another node`,
  unfencing: t`the node has not been unfenced`,
  reprobe: t`resources that were running have not been probed again yet`,
  'lost-node': t`a lost node may still return before it is fenced`,
  shutdown: t`the node may still be running resources`,
  'concurrent-starts': t`the node is busy with other starts`,
});

export function gateReason(input: GateInput, gate: GateName, action: GraphAction): string {
  if (gate !== 'authority') return gateReasons()[gate];
  return denialReason(startDenialOf(input, action) ?? 'no-quorum', lostNames(input.state));
}

function describeNodeAction({ kind, node }: GraphAction): string {
  if (kind === 'shutdown') return t`shutdown of ${node}`;
  return kind === 'fence' ? t`fence of ${node}` : t`${kind} action of ${node}`;
}

/** Returns one sentence for each held action. */
export const heldActionSentences = (input: GateInput, held: GateResult['held']): readonly string[] =>
  held.map(({ action, gate }) => {
    const { kind, operation, recordedAs, node } = action;
    const subject =
      recordedAs === null
        ? describeNodeAction(action)
        : describeOperation(kind === 'probe' ? kind : operation, recordedAs, node);
    return t`The ${subject} is held back by the ${gate} gate: ${gateReason(input, gate, action)}.`;
  });

/** Explains which actions of a plan the DC holds back, and why. */
import type { GraphAction } from '@nyx/scheduler';
import { denialReason } from './denials.ts';
import type { GateInput, GateName, GateResult } from './planning/gates.ts';
import { startDenialOf } from './planning/safety.ts';

const REASONS: Readonly<Record<Exclude<GateName, 'authority'>, string>> = {
  launch: 'the node cannot launch the agent',
  'first-probes': 'the first probes of all resources have not finished',
  exclusivity: 'the resource may still be running or promoted on another node',
  unfencing: 'the node has not been unfenced',
  reprobe: 'the resources that were running on the node are being probed again',
  shutdown: 'the node may still be running resources',
  'removal-order': 'a resource that was removed from the configuration has to stop first',
  'migration-source': 'the resource has to stop on the source of its live migration first',
};

export function gateReason(input: GateInput, gate: GateName, action: GraphAction): string {
  return gate === 'authority' ? denialReason(input, startDenialOf(input, action) ?? 'no-quorum') : REASONS[gate];
}

/** Returns one sentence for each held action. */
export const heldActionSentences = (input: GateInput, held: GateResult['held']): readonly string[] =>
  held.map(({ action, gate }) => {
    const { kind, operation, recordedAs, node } = action;
    const subject =
      recordedAs === null ? `${kind} of ${node}` : `${kind === 'probe' ? kind : operation} of ${recordedAs} on ${node}`;
    return `The ${subject} is held back by the ${gate} gate: ${gateReason(input, gate, action)}.`;
  });

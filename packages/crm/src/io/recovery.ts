/**
 * Probes absent nodes before an operator confirms that they are powered off. A host whose cluster daemon or heartbeat
 * links have failed still answers from its kernel, and may still be running resources.
 */

import type { CommandRefusals, PlannedCommand, Recovery, UnconfirmedNode } from '@nyx/contract';
import { joinClauses, NyxError, shared, t } from '@nyx/foundation';
import type { NetworkEvidencePort } from '../ports.ts';
import type { Refusal } from '../reporting/refusals.ts';

type Network = Pick<NetworkEvidencePort, 'answersOf'>;
type Absences = Pick<Recovery, 'absent' | 'blockedBy'>;

const PROBE_VALID_MS = 1000;

/**
 * Shares the probes of each node among callers, because a probe starts `ping` and any viewer can request one. The results
 * are for display only: a confirmation needs its own probe.
 */
export function sharedProbes(probe: Network['answersOf']): Network {
  const probes = new Map<string, () => ReturnType<Network['answersOf']>>();
  return {
    answersOf(addresses) {
      const key = JSON.stringify(addresses);
      const latest = probes.get(key) ?? shared(PROBE_VALID_MS, () => probe(addresses));
      probes.set(key, latest);
      return latest();
    },
  };
}

/** Adds each absent node's probe result to the recovery status. A node that the ring still hears is not probed. */
export async function withAnswers<Known extends Absences>(recovery: Known, network: Network): Promise<Known> {
  const look = async (node: UnconfirmedNode): Promise<UnconfirmedNode> => ({
    ...node,
    answers: node.answers ?? (await network.answersOf(node.addresses)),
  });
  return { ...recovery, absent: await Promise.all(recovery.absent.map(look)) };
}

/**
 * Verifies that the nodes declared as powered off did not respond. Throws `NYX_CLUSTER_PEER_ANSWERS` if one did, or
 * `NYX_CLUSTER_NOTHING_TO_RECOVER` if the cluster was not waiting for one of them when the probe began.
 */
export function refuseUnlessSilent(recovery: Absences, off: readonly string[]): void {
  const error = confirmationError(recovery, off);
  if (error) throw error;
}

function confirmationError({ absent, blockedBy }: Absences, off: readonly string[]): NyxError | null {
  const other = off.find((name) => !absent.some((node) => node.name === name));
  if (other !== undefined) {
    const problem = t`the cluster is not waiting for confirmation that ${other} is powered off`;
    return new NyxError(
      'NYX_CLUSTER_NOTHING_TO_RECOVER',
      blockedBy === null ? problem : joinClauses([problem, blockedBy]),
    );
  }
  const answering = absent.filter(({ name, answers }) => off.includes(name) && answers !== null);
  if (answering.length === 0) return null;
  const evidence = answering.map(({ name, answers }) => t`${name} is not powered off: ${answers}`).join('; ');
  return new NyxError('NYX_CLUSTER_PEER_ANSWERS', evidence, { data: { nodes: answering.map(({ name }) => name) } });
}

/** Completes the predicted refusals of commands with the probe that precedes a real confirmation. */
export const withProbeRefusals = (
  commands: readonly PlannedCommand[],
  predicted: readonly (Refusal | null)[],
  probe: () => Promise<Recovery>,
): Promise<CommandRefusals> =>
  Promise.all(
    commands.map(async (command, index) => {
      const refusal = predicted[index];
      const error =
        (command.type === 'recover' && confirmationError(await probe(), command.confirm)) ||
        (refusal && new NyxError(refusal.code, refusal.message, refusal));
      return error ? { code: error.code, message: error.message, remedy: error.remedy } : null;
    }),
  );

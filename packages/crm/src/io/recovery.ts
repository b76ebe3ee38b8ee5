/**
 * Looks on the network for absent nodes before anybody says that they are off. A host whose cluster software is gone, or whose heartbeat
 * networks are, still answers by its kernel: such a one may run the service.
 */
import { NyxError } from '@nyx/foundation';
import type { Recovery, UnconfirmedNode } from '../contract/recovery.ts';
import type { NetworkEvidencePort } from '../ports.ts';

type Network = Pick<NetworkEvidencePort, 'answersOf'>;

/** The same with how each absent node answers now; what the ring hears of one needs no further look. */
export async function withAnswers(recovery: Recovery, network: Network): Promise<Recovery> {
  const look = async (node: UnconfirmedNode): Promise<UnconfirmedNode> => ({
    ...node,
    answers: node.answers ?? (await network.answersOf(node.addresses)),
  });
  return { ...recovery, absent: await Promise.all(recovery.absent.map(look)) };
}

/**
 * Throws unless each node that is said to be off was looked for and showed itself nowhere: `NYX_CLUSTER_PEER_ANSWERS`, or
 * `NYX_CLUSTER_NOTHING_TO_RECOVER` for one that nothing waited for when the search began.
 */
export function refuseUnlessSilent({ absent, blockedBy }: Recovery, off: readonly string[]): void {
  const other = off.find((name) => !absent.some((node) => node.name === name));
  if (other !== undefined) {
    const what = blockedBy === null ? '' : `; ${blockedBy}`;
    throw new NyxError('NYX_CLUSTER_NOTHING_TO_RECOVER', `nothing waits for the word that ${other} is off${what}`);
  }
  const answering = absent.filter(({ name, answers }) => off.includes(name) && answers !== null);
  if (answering.length === 0) return;
  const evidence = answering.map(({ name, answers }) => `${name} is not off: ${answers}`).join('; ');
  throw new NyxError('NYX_CLUSTER_PEER_ANSWERS', evidence, { data: { nodes: answering.map(({ name }) => name) } });
}

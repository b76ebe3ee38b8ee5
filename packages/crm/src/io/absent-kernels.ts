/** Probes the kernels of the peers that are not in the ring, so that the status can tell a running host from a dead one. */

import { isLoopback } from '@nyx/config';
import type { LinkView } from '@nyx/membership/client';
import type { NetworkEvidencePort } from '../ports.ts';

const PROBE_INTERVAL_MS = 2000;

/**
 * Calls `onChange` whenever the names of the peers whose kernels answer have changed. `absentLinks` returns the links to the
 * absent peers. Returns a function that stops the probes.
 */
export function watchAbsentKernels(
  network: Pick<NetworkEvidencePort, 'kernelAnswer'>,
  absentLinks: () => readonly LinkView[],
  onChange: (answering: readonly string[]) => void,
): () => void {
  let reported = '';
  const probe = async (): Promise<void> => {
    // This host would answer on a loopback link itself.
    const links = absentLinks().filter(({ peerAddress }) => !isLoopback(peerAddress));
    const answers = [...Map.groupBy(links, ({ peer }) => peer)].map(async ([peer, own]) =>
      (await network.kernelAnswer(own.map(({ peerAddress }) => peerAddress))) === 'answers' ? [peer] : [],
    );
    const answering = (await Promise.all(answers)).flat();
    if (answering.join() !== reported) onChange(answering);
    reported = answering.join();
  };
  const timer = setInterval(() => void probe(), PROBE_INTERVAL_MS).unref();
  return () => clearInterval(timer);
}

/** Checks this host without a cluster, either before the cluster exists or while Nyx is not running. */
import { nodeOfHost } from '@nyx/config';
import type { Examination } from '@nyx/contract';
import type { WallClock } from '@nyx/foundation';
import { judge } from '../core/findings.ts';
import { collectHostFacts, type HostCheckContext } from './collect-host-facts.ts';
import { intentOf } from './examiner.ts';

/**
 * Runs the checks on this host. `document` is the text of the configuration file, or empty if there is none. Never
 * rejects.
 */
export async function examineAlone(
  look: Omit<HostCheckContext, 'ringStatus'>,
  document: string,
  wallClock: WallClock,
): Promise<Examination> {
  const intent = intentOf(document);
  const facts = await collectHostFacts({ ...look, ringStatus: async () => null }, intent);
  const node = nodeOfHost(intent.configuration?.nodes ?? [], look.host)?.name ?? look.host.hostName;
  return {
    at: new Date(wallClock.epochMs()).toISOString(),
    seenBy: node,
    nodes: [node],
    ...judge({
      configuration: intent.configuration,
      hosts: [{ node, facts, clockMs: null }],
      silent: [],
      lastFailoverTest: undefined,
      unmeasuredDevices: [],
    }),
  };
}

/** Looks at this host with no cluster around it: before there is one, or while Nyx does not run. */
import { nodeOfHost } from '@nyx/crm/configuration';
import type { Examination } from '@nyx/crm/contract';
import type { WallClock } from '@nyx/foundation';
import { judge } from '../core/findings.ts';
import { intentOf } from './examiner.ts';
import { type HostLook, lookAtHost } from './look-at-host.ts';

/** `document` is the configuration file; empty where there is none. Never rejects. */
export async function examineAlone(
  look: Omit<HostLook, 'ringStatus'>,
  document: string,
  wallClock: WallClock,
): Promise<Examination> {
  const intent = intentOf(document);
  const facts = await lookAtHost({ ...look, ringStatus: async () => null }, intent);
  const node = nodeOfHost(intent.configuration?.nodes ?? [], look.hostName)?.name ?? look.hostName;
  return {
    at: new Date(wallClock.epochMs()).toISOString(),
    seenBy: node,
    nodes: [node],
    ...judge({
      configuration: intent.configuration,
      hosts: [{ node, facts, clockMs: null }],
      silent: [],
      lastFailoverTest: undefined,
    }),
  };
}

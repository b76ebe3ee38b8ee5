/** Checks a host before it becomes a node. */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { createServer, isIPv6 } from 'node:net';
import { type AgentCatalogue, serviceUnits } from '@nyx/agents/contract';
import { type ClusterConfiguration, listenAddresses, nodeOfHost, placedPrimitives } from '@nyx/config';
import type { HostFinding } from '@nyx/contract';
import type { HostFacts } from '../core/facts.ts';
import { type CandidateHost, preflightFindings } from '../core/preflight.ts';
import { collectHostFacts, type HostCheckContext } from './collect-host-facts.ts';
import { intentOf } from './examiner.ts';

async function isInUse(protocol: 'tcp' | 'udp', address: string, port: number): Promise<boolean> {
  const socket =
    protocol === 'tcp'
      ? createServer((connection) => connection.destroy()).listen(port, address)
      : createSocket(isIPv6(address) ? 'udp6' : 'udp4').bind(port, address);
  try {
    await once(socket, 'listening');
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EADDRINUSE';
  } finally {
    await new Promise<void>((resolve) => socket.close(() => resolve()));
  }
}

async function busyPortsOf(configuration: ClusterConfiguration, facts: HostFacts): Promise<CandidateHost['busyPorts']> {
  const { ring, api } = configuration.ports;
  const { hosts } = listenAddresses(configuration, () => facts.addresses);
  const needed = [
    ...facts.links.map(({ link, address }) => ({ protocol: 'udp' as const, port: ring + link, addresses: [address] })),
    { protocol: 'tcp' as const, port: api, addresses: hosts },
  ];
  const used = await Promise.all(
    needed.map(({ protocol, port, addresses }) => Promise.all(addresses.map((each) => isInUse(protocol, each, port)))),
  );
  return needed.filter((_, index) => used[index]?.includes(true));
}

async function activeUnitsOf(
  configuration: ClusterConfiguration,
  catalogue: AgentCatalogue,
): Promise<CandidateHost['activeUnits']> {
  const uses = placedPrimitives(configuration).flatMap(({ primitive: { id, agent } }) =>
    serviceUnits(agent).map((unit) => ({ resource: id, unit })),
  );
  const states = await catalogue.units(...new Set(uses.map(({ unit }) => unit)));
  return uses.filter((use) => states?.some(({ unit, isActive }) => unit === use.unit && isActive));
}

/**
 * Returns the findings that keep this host from starting as a node with the configuration `document`. Changes nothing.
 * Does not query fence devices or the witness, because the host does not have their secrets yet.
 */
export async function runPreflight(
  look: Omit<HostCheckContext, 'ringStatus'>,
  document: string,
): Promise<readonly HostFinding[]> {
  const intent = intentOf(document);
  const { configuration } = intent;
  const facts = await collectHostFacts({ ...look, ringStatus: async () => null }, { ...intent, lacksSecrets: true });
  return preflightFindings(configuration, {
    node: nodeOfHost(configuration?.nodes ?? [], look.host)?.name ?? look.host.hostName,
    facts,
    clockMs: null,
    activeUnits: configuration ? await activeUnitsOf(configuration, look.catalogue) : [],
    busyPorts: configuration ? await busyPortsOf(configuration, facts) : [],
  });
}

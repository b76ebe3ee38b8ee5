/** Decides which findings keep a host from becoming a node. */

import { type ClusterConfiguration, floatingAddresses, parseAddress, placedPrimitives } from '@nyx/config';
import type { HostFinding } from '@nyx/contract';
import type { NyxErrorCode } from '@nyx/foundation';
import { marked } from '@nyx/foundation';
import type { ExaminedHost } from './finding-kind.ts';
import { judge } from './findings.ts';

/** A host that has not run nyxd yet. On a node, active units and ports in use are normal. */
export interface CandidateHost extends ExaminedHost {
  /** The active systemd units that run the service of a resource. */
  readonly activeUnits: readonly { readonly resource: string; readonly unit: string }[];
  /** The ports that nyxd needs and another program has bound. */
  readonly busyPorts: readonly { readonly protocol: 'tcp' | 'udp'; readonly port: number }[];
}

/** With these warnings, a service would run twice or could not fail over to the host. */
const BLOCKING_WARNINGS: readonly string[] = [
  'NYX_CONFIG_UNKNOWN_AGENT',
  'NYX_CONFIG_PROGRAM_MISSING',
  'NYX_CONFIG_STARTED_AT_BOOT',
] satisfies readonly NyxErrorCode[];

/** A second instance makes the cluster restart the first, unless the resource is a clone or is not managed. */
function secondInstances(configuration: ClusterConfiguration, host: CandidateHost): readonly HostFinding[] {
  const { node, facts, activeUnits } = host;
  const exclusive = placedPrimitives(configuration)
    .filter(({ clone, meta }) => clone === null && meta.isManaged && !meta.maintenance && !configuration.maintenance)
    .map(({ primitive }): string => primitive.id);
  const own = facts.addresses.flatMap((address) => parseAddress(address)?.canonical ?? []);
  const units = activeUnits
    .filter(({ resource }) => exclusive.includes(resource))
    .map(({ resource, unit }) => ({
      message: `${unit} is already running on ${node}, so the resource ${resource} could be active on two nodes`,
      remedy: `Run \`systemctl stop ${unit}\`. The cluster starts the service itself.`,
      commands: [{ node, command: `systemctl stop ${unit}` }],
    }));
  const addresses = floatingAddresses(configuration, exclusive)
    .filter(({ address }) => own.includes(parseAddress(address)?.canonical ?? ''))
    .map(({ resource, address }) => ({
      message: `${node} already has the floating address ${address} of the resource ${resource}`,
      remedy:
        "If this host is not serving clients, remove the address from the interface and from the host's network configuration.",
      commands: [],
    }));
  return [...units, ...addresses].map((found) => ({
    kind: 'already-active',
    severity: 'fault',
    nodes: [node],
    ...found,
  }));
}

/** Returns the findings that the operator must fix before the host starts nyxd with this configuration. */
export function preflightFindings(
  configuration: ClusterConfiguration | null,
  host: CandidateHost,
): readonly HostFinding[] {
  const { node, busyPorts } = host;
  const { findings } = judge({
    configuration,
    hosts: [host],
    silent: [],
    lastFailoverTest: undefined,
    unmeasuredDevices: [],
  });
  return [
    ...findings
      .filter(
        ({ kind, severity }) => severity === 'fault' || (severity === 'warning' && BLOCKING_WARNINGS.includes(kind)),
      )
      // The command that runs these checks enables nyxd afterward.
      .filter(({ kind }) => kind !== 'nyx-not-enabled'),
    ...(configuration ? secondInstances(configuration, host) : []),
    ...busyPorts.map(
      ({ protocol, port }): HostFinding => ({
        kind: 'port-in-use',
        severity: 'fault',
        nodes: [node],
        message: `${protocol.toUpperCase()} port ${port}, which Nyx needs, is in use on ${node}`,
        remedy: marked`Find the program that uses it: [[ss --${protocol} -lnp sport = :${port}]]. If it is not needed, stop it.`,
        commands: [],
      }),
    ),
  ];
}

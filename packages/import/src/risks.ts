/** Finds the dangers that a faithful import of a Pacemaker cluster would have. */
import {
  type ClusterConfiguration,
  dataResources,
  describeUnsupportedDrbd,
  plugsOf,
  replicatedDisks,
  type UnsupportedDrbd,
} from '@nyx/config';
import {
  capitalized,
  deviceHostNames,
  firstLookAlike,
  hostsEntryCommand,
  listedInFull,
  marked,
  namesOutsideHostsFile,
} from '@nyx/foundation';
import type { XmlElement } from '@nyx/scheduler';
import type { CorosyncConf } from './corosync-conf.ts';
import { loopbackLinks } from './node-addresses.ts';

export interface Risk {
  readonly kind:
    | 'unfenced'
    | 'fencing-needs-dns'
    | 'loopback-link'
    | 'dead-link'
    | 'drbd-constraints'
    | 'missing-constraint'
    | 'drbd-policy'
    | 'drbd-unsupported'
    | 'leftover-move'
    | 'unmonitored'
    | 'unmonitored-promotion'
    | 'look-alike'
    | 'recipe';
  readonly message: string;
  readonly remedy: string;
}

/** The facts that only a host of the running cluster has. */
export interface HostFindings {
  /** Corosync's numbers of the links on which a peer is disconnected. */
  readonly deadLinks: readonly number[];
  /** The `fencing` option of each DRBD resource whose configuration could be read. */
  readonly drbdPolicies: ReadonlyMap<string, string>;
  readonly unsupportedDrbd: readonly UnsupportedDrbd[];
}

/** Returns the risks, the most serious first. */
export function risksOf(
  configuration: ClusterConfiguration,
  corosync: CorosyncConf,
  host?: HostFindings,
): readonly Risk[] {
  if (configuration.nodes.length < 2) return [];
  return [
    ...fencingRisks(configuration),
    ...unsupportedDrbdRisks(configuration, host),
    ...drbdRisks(configuration, host),
    ...linkRisks(corosync, host),
  ];
}

function fencingRisks(configuration: ClusterConfiguration): readonly Risk[] {
  if (configuration.fencing.enabled) return [];
  const data = dataResources(configuration);
  const damage = data.length > 0 ? `the data of ${listedInFull(data)}` : 'any replicated or shared data';
  const remedies = [
    marked`After the migration, add the BMC of each host. See \`nyxctl fence-device add --help\`.`,
    ...(configuration.nodes.length === 2 ? [marked`For hosts without a BMC, use \`nyxctl witness add URL\`.`] : []),
    ...(data.length > 0 && !configuration.defaults.acceptsDataLoss
      ? ['To accept the risk until then, pass --accept-data-loss. Otherwise enable fencing in Pacemaker first.']
      : []),
  ];
  const message = `Fencing is disabled. If a node hangs or all its links fail, its services run twice, which can destroy ${damage}.`;
  return [{ kind: 'unfenced', message, remedy: remedies.join(' ') }];
}

/** `hosts` is the text of /etc/hosts, and `addresses` has the names that could be resolved. */
export function dnsRisks(
  { fencing }: ClusterConfiguration,
  hosts: string,
  addresses: ReadonlyMap<string, string> | undefined,
): readonly Risk[] {
  const uses = fencing.devices.flatMap((device) => {
    const plugs = device.targets.flatMap((target) => plugsOf(device, target));
    return namesOutsideHostsFile(deviceHostNames(device.parameters, plugs), hosts).map((name) => ({ name, ...device }));
  });
  return [...Map.groupBy(uses, ({ name }) => name)].map(([name, devices]) => ({
    kind: 'fencing-needs-dns',
    message: `Only a name server resolves ${name}, the address of ${listedInFull(devices.map(({ id }) => id))}. While DNS is down, that device cannot fence.`,
    remedy: marked`Add the name to /etc/hosts on every host: [[${hostsEntryCommand(name, addresses?.get(name) ?? null)}]]`,
  }));
}

const unsupportedDrbdRisks = (configuration: ClusterConfiguration, host?: HostFindings): readonly Risk[] =>
  (host?.unsupportedDrbd ?? [])
    .filter(({ name }) => replicatedDisks(configuration).some((disk) => disk.name === name))
    .map(describeUnsupportedDrbd)
    .map(({ message, remedy }) => ({
      kind: 'drbd-unsupported',
      message: `${capitalized(message)}. The handover is refused until you change that.`,
      remedy,
    }));

const drbdRisks = (configuration: ClusterConfiguration, host?: HostFindings): readonly Risk[] =>
  replicatedDisks(configuration).flatMap(({ name }) => {
    const policy = host?.drbdPolicies.get(name);
    if (policy === 'resource-and-stonith') return [];
    const message =
      policy === undefined
        ? `The fencing policy of the DRBD resource ${name} is unknown here. Unless it is resource-and-stonith, a failover can lose writes.`
        : `The DRBD resource ${name} has the fencing policy ${policy}, so a failover right after a replication failure can lose writes.`;
    const remedy = configuration.fencing.enabled
      ? 'Use "fencing resource-and-stonith;" in the DRBD configuration of every host.'
      : 'Once the cluster has fencing, use "fencing resource-and-stonith;" in the DRBD configuration of every host.';
    return [{ kind: 'drbd-policy', message, remedy }];
  });

function linkRisks(corosync: CorosyncConf, host?: HostFindings): readonly Risk[] {
  const loopback = loopbackLinks(corosync);
  return [...new Set([...loopback, ...(host?.deadLinks ?? [])])].map((link) =>
    loopback.includes(link)
      ? {
          kind: 'loopback-link',
          message: `Corosync's link ${link} has a loopback address, so it does not connect the hosts and is no redundancy.`,
          remedy: "Add a link on another network, such as a direct cable, to each node's `links`.",
        }
      : {
          kind: 'dead-link',
          message: `Corosync's link ${link} is down.`,
          remedy: marked`Check its cables, switches and addresses. For details, run: [[corosync-cfgtool -s]]`,
        },
  );
}

/** Pacemaker passes such a character on too, so the import keeps it. The message omits the value, which may be a password. */
export function lookAlikeRisks({ name, attributes, children, line }: XmlElement): readonly Risk[] {
  const own = Object.entries(attributes).flatMap(([attribute, value = '']): Risk | [] => {
    const found = attribute === 'description' || attributes.name === 'description' ? null : firstLookAlike(value);
    if (!found) return [];
    return {
      kind: 'look-alike',
      message: `Line ${line} of the CIB has a character that is invisible, or only looks like ASCII, in the attribute ${attribute} of ${name}: ${found.name}`,
      remedy: 'The import keeps the character. If it is a typing error, correct the value.',
    };
  });
  return [...own, ...children.flatMap(lookAlikeRisks)];
}

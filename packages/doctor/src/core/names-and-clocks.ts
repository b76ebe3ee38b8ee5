/** Findings about host name resolution and clock skew. */
import { describeDuration, hostsEntryCommand, listed, t } from '@nyx/foundation';
import type { Examined, FindingKind, Occurrence } from './finding-kind.ts';

/**
 * Clock differences between hosts below this value are not reported, because delivering the request to a busy host can
 * take this long.
 */
const CLOCKS_MAY_DIFFER_MS = 2000;

const addressIn = ({ configuration }: Examined, node: string): string =>
  configuration?.nodes.find(({ name }) => name === node)?.links[0] ?? '';

/**
 * Returns a command that replaces the node's entry in /etc/hosts. Old entries are removed, because the first match wins
 * and takes precedence over DNS.
 */
function nameCommand(examined: Examined, node: string): string {
  const name = node.replaceAll('.', '\\.');
  const forget = `sed -i -E 's/[[:space:]]${name}([[:space:]]|$)/\\1/g' /etc/hosts`;
  return `${forget}; echo '${addressIn(examined, node)} ${node}' >>/etc/hosts`;
}

function names(examined: Examined, isMeant: (addresses: readonly string[], other: string) => boolean) {
  return examined.hosts.flatMap(({ node, facts }) =>
    facts.names
      .filter(({ node: other, addresses }) => isMeant(addresses, other))
      .map(({ node: other, addresses }) => ({ node, other, addresses })),
  );
}

/**
 * True if `address` is known not to belong to `node`. If the node has not reported its addresses, this is true only for
 * a loopback address.
 */
function isElsewhere({ hosts }: Examined, address: string, node: string): boolean {
  const known = hosts.find((each) => each.node === node)?.facts.addresses ?? [];
  return /^127\.|^::1$/.test(address) || (known.length > 0 && !known.includes(address));
}

const nameUnknown: FindingKind = {
  severity: 'hint',
  commands: 'tried',
  look: (examined) =>
    names(examined, (addresses) => addresses.length === 0).map(({ node, other }) => ({
      nodes: [node],
      message: t`${node} cannot resolve the name ${other}`,
      remedy: t`Add the name to /etc/hosts, so that it resolves even without DNS.`,
      commands: [{ node, command: nameCommand(examined, other) }],
    })),
};

const nameElsewhere: FindingKind = {
  severity: 'warning',
  commands: 'tried',
  look: (examined) =>
    names(examined, (addresses, other) => addresses.some((address) => isElsewhere(examined, address, other))).map(
      ({ node, other, addresses }) => ({
        nodes: [node],
        message: t`on ${node}, the name ${other} resolves to ${listed(addresses)}, which is not an address of ${other}: connections by name reach the wrong host`,
        remedy: t`Correct /etc/hosts or the DNS record.`,
        commands: [{ node, command: nameCommand(examined, other) }],
      }),
    ),
};

const fencingNeedsDns: FindingKind = {
  severity: 'warning',
  commands: {
    untriedBecause: 'automated tests cannot try the suggested command, because their hosts have no name server',
  },
  look: ({ hosts }) =>
    hosts.flatMap(({ node, facts }) => {
      const uses = facts.devices.flatMap(({ device, dnsNames = [] }) => dnsNames.map((each) => ({ device, ...each })));
      return [...Map.groupBy(uses, ({ name }) => name)].map(([name, same]) => ({
        nodes: [node],
        message: t`${node} needs a name server to resolve ${name}, the address of ${listed([...new Set(same.map(({ device }) => device))])}: while DNS is down, that device cannot fence`,
        remedy: t`Add the name to /etc/hosts, or give the fence device an IP address.`,
        commands: [
          { node, command: hostsEntryCommand(name, same.find(({ address }) => address !== null)?.address ?? null) },
        ],
      }));
    }),
};

const drbdHostRenamed: FindingKind = {
  severity: 'fault',
  look: ({ hosts }) =>
    hosts.flatMap(({ node, facts: { hostName, drbdMisnamed } }) =>
      drbdMisnamed.map(({ path, name }) => ({
        nodes: [node],
        message: t`${path} on ${node} calls this host ${name}, but its host name is ${hostName}: DRBD cannot run there`,
        remedy: t`Change \`on ${name}\` to \`on ${hostName}\` in that file on ${node}.`,
      })),
    ),
};

const clockDiffers: FindingKind = {
  severity: 'warning',
  commands: {
    untriedBecause: 'automated tests cannot try the suggested command, because their hosts all share one clock',
  },
  look({ hosts }): readonly Occurrence[] {
    const known = hosts.flatMap(({ node, clockMs }) => (clockMs === null ? [] : [{ node, clockMs }]));
    const [first, ...others] = known.toSorted((one, other) => one.clockMs - other.clockMs);
    const last = others.at(-1);
    if (!first || !last || last.clockMs - first.clockMs <= CLOCKS_MAY_DIFFER_MS) return [];
    const ahead = describeDuration(last.clockMs - first.clockMs);
    return [
      {
        nodes: [first.node, last.node],
        message: t`the clock of ${last.node} is ${ahead} ahead of ${first.node}: their logs cannot be compared by time`,
        remedy: t`Enable time synchronization (NTP) on both nodes.`,
        commands: [first, last].map(({ node }) => ({ node, command: 'timedatectl set-ntp true' })),
      },
    ];
  },
};

export const NAMES_AND_CLOCKS = {
  'name-unknown': nameUnknown,
  'name-elsewhere': nameElsewhere,
  'fencing-needs-dns': fencingNeedsDns,
  'drbd-host-renamed': drbdHostRenamed,
  'clock-differs': clockDiffers,
} as const satisfies Readonly<Record<string, FindingKind>>;

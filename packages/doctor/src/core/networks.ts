/** Findings about the network links between the hosts. */

import { isInNetwork, isListenAddress, isLoopback, PORTS, parseNetwork } from '@nyx/config';
import type { HostFinding } from '@nyx/contract';
import { listed, t } from '@nyx/foundation';
import type { PeerAddress } from './facts.ts';
import {
  type Examined,
  type ExaminedHost,
  type FindingKind,
  fromStatus,
  type Occurrence,
  pairs,
} from './finding-kind.ts';

const hostOf = ({ hosts }: Examined, node: string): ExaminedHost | undefined =>
  hosts.find((host) => host.node === node);

/** Returns the `nft` commands that accept the given packets on a host, ahead of all existing rules. */
const acceptAt = (host: ExaminedHost | undefined, packets: string): HostFinding['commands'] =>
  host?.facts.inputChains.map((chain) => ({
    node: host.node,
    command: `nft insert rule ${chain} ${packets} accept`,
  })) ?? [];

const openPort = (): string =>
  t`Open the port, and add the rule to the host's persistent firewall configuration, such as /etc/nftables.conf.`;

/** A host answers its own pings and connections on a loopback link, so they say nothing about the peer. */
const loopbackAddressOf = ({ hosts }: Examined, link: number): string | undefined =>
  hosts
    .flatMap(({ facts }) => (facts.peers.length > 0 ? [...facts.links, ...facts.peers] : []))
    .find((each) => each.link === link && isLoopback(each.address))?.address;

const loopbackLink: FindingKind = {
  severity: 'fault',
  look: (examined) =>
    (examined.hosts[0]?.facts.links ?? []).flatMap(({ link }): readonly Occurrence[] => {
      const address = loopbackAddressOf(examined, link);
      if (address === undefined) return [];
      return [
        {
          nodes: examined.hosts.map(({ node }) => node),
          message: t`link ${link} cannot connect two hosts, because ${address} is a loopback address`,
          remedy: t`Give this link addresses on a network between the hosts, or remove it from each node's \`links\`.`,
        },
      ];
    }),
};

const interfaceDown: FindingKind = {
  severity: 'fault',
  commands: 'tried',
  look: ({ hosts }) =>
    hosts.flatMap(({ node, facts }) =>
      facts.links.flatMap(({ link, address, interface: own }): readonly Occurrence[] => {
        if (own?.isUp || isLoopback(address)) return [];
        const [message, commands] =
          own === null
            ? [t`${node} has no interface with the address ${address} (link ${link})`, []]
            : [
                t`interface ${own.name} on ${node} (link ${link}) is down`,
                [{ node, command: `ip link set dev ${own.name} up` }],
              ];
        const remedy = t`Make sure that the interface is configured at boot, for example in /etc/network/interfaces.`;
        return [{ nodes: [node], message, remedy, commands }];
      }),
    ),
};

const hasInterfaceUp = ({ facts }: ExaminedHost, link: number): boolean =>
  facts.links.find((own) => own.link === link)?.interface?.isUp === true;

const localProblemOf = ({ facts }: ExaminedHost, link: number): string | undefined =>
  facts.ring?.links.find((each) => each.link === link)?.localProblem;

const portUnusable: FindingKind = {
  severity: 'fault',
  look: ({ hosts }) =>
    hosts.flatMap((host) =>
      host.facts.links.flatMap(({ link }): readonly Occurrence[] => {
        const problem = localProblemOf(host, link);
        if (problem === undefined || !hasInterfaceUp(host, link)) return [];
        const message = t`${host.node} cannot use link ${link}: ${problem}`;
        const remedy = t`If another process holds the port, stop it. It is named in the log: [[journalctl -u nyxd]]`;
        return [{ nodes: [host.node], message, remedy }];
      }),
    ),
};

/** The kernel's default for `ip_unprivileged_port_start`. A higher value would take ports from other services. */
const PRIVILEGED_PORTS = 1024;

const portUnprivileged: FindingKind = {
  severity: 'warning',
  look: ({ hosts }) =>
    hosts.flatMap(({ node, facts: { ringPort, links, unprivilegedPortStart } }): readonly Occurrence[] => {
      if (ringPort === null || unprivilegedPortStart === null) return [];
      const exposed = links.map(({ link }) => ringPort + link).filter((port) => port >= unprivilegedPortStart);
      if (exposed.length === 0) return [];
      const end = Math.max(...exposed) + 1;
      const message = t`any local user of ${node} can take UDP port ${listed(exposed.map(String))} while nyxd restarts, and so get the node fenced`;
      const remedy =
        end > PRIVILEGED_PORTS
          ? t`Set \`ring-port\` to ${PORTS.ring}. That needs a restart of all nodes at once.`
          : t`Unless a service needs the lower value, set the sysctl net.ipv4.ip_unprivileged_port_start to ${end} or higher.`;
      return [{ nodes: [node], message, remedy }];
    }),
};

/** Returns the links that are down between two members although both can use their ends. Each link is listed once. */
function deadLinks(examined: Examined) {
  return pairs(examined.hosts).flatMap(([one, other]) => {
    const reported = [
      ...(one.facts.ring?.links.filter(({ peer }) => peer === other.node) ?? []),
      ...(other.facts.ring?.links.filter(({ peer }) => peer === one.node) ?? []),
    ];
    const dead = [...new Set(reported.filter(({ isUp }) => !isUp).map(({ link }) => link))];
    return dead.flatMap((link) => {
      const isUsable = (host: ExaminedHost): boolean => hasInterfaceUp(host, link) && !localProblemOf(host, link);
      if (!isUsable(one) || !isUsable(other) || loopbackAddressOf(examined, link)) return [];
      const seen = [...one.facts.peers, ...other.facts.peers].filter(
        (peer) => peer.link === link && [one.node, other.node].includes(peer.node),
      );
      return [{ one, other, link, answers: seen.some(({ answers }) => answers === true) }];
    });
  });
}

const heartbeatsFiltered: FindingKind = {
  severity: 'fault',
  commands: 'tried',
  look(examined) {
    const first = examined.configuration?.ports.ring ?? 0;
    return deadLinks(examined)
      .filter(({ answers }) => answers)
      .map(({ one, other, link }) => ({
        nodes: [one.node, other.node],
        message: t`link ${link} between ${one.node} and ${other.node} is down, although ping works: UDP port ${first + link} is blocked`,
        remedy: openPort(),
        commands: [one, other].flatMap((host) => acceptAt(host, `udp dport ${first + link}`)),
      }));
  },
};

const linkDead: FindingKind = {
  severity: 'fault',
  look: (examined) =>
    deadLinks(examined)
      .filter(({ answers }) => !answers)
      .map(({ one, other, link }) => ({
        nodes: [one.node, other.node],
        message: t`link ${link} between ${one.node} and ${other.node} is down: no traffic gets through`,
        remedy: t`Check the link's cables and switches.`,
      })),
};

const multicastUnused: FindingKind = {
  severity: 'warning',
  look({ hosts, configuration }) {
    const firstPort = configuration?.multicast?.port ?? configuration?.ports.ring ?? 0;
    const paths = hosts.flatMap(({ node, facts }) =>
      (facts.ring?.links ?? []).flatMap(({ peer, link, multicast }) =>
        multicast?.state === 'failed' || multicast?.state === 'disabled-on-peer'
          ? [{ node, peer, link, ...multicast }]
          : [],
      ),
    );
    // One finding per receiver and link: a switch that forgets a group member affects every sender.
    return [...Map.groupBy(paths, ({ peer, link, state }) => `${peer} ${link} ${state}`).values()].flatMap((alike) => {
      const senders = alike.map(({ node }) => node);
      return alike.slice(0, 1).map(({ peer, link, group, state }) => ({
        nodes: [peer, ...senders],
        message: t`multicast from ${listed(senders)} does not reach ${peer} on link ${link}, so unicast is in use`,
        remedy:
          state === 'failed'
            ? t`Allow UDP port ${firstPort + link} to ${group}, and IGMP or MLD, in the firewalls. If the switch uses IGMP or MLD snooping, enable a querier. On a routed link, raise \`transport.multicast.ttl\`.`
            : t`Check that the configuration file of ${peer} has the current \`transport\`, and restart nyxd there.`,
      }));
    });
  },
};

const ways = ({ hosts }: Examined): readonly { readonly host: ExaminedHost; readonly peer: PeerAddress }[] =>
  hosts.flatMap((host) =>
    host.facts.peers.filter(({ address }) => !isLoopback(address)).map((peer) => ({ host, peer })),
  );

const longPacketsLost: FindingKind = {
  severity: 'fault',
  commands: 'tried',
  look: (examined) =>
    ways(examined).flatMap(({ host: { node, facts }, peer }): readonly Occurrence[] => {
      const own = facts.links.find(({ link }) => link === peer.link)?.interface;
      if (!own || peer.longestPacket === null || peer.longestPacket >= own.mtu) return [];
      return [
        {
          nodes: [node],
          message: t`packets larger than ${peer.longestPacket} bytes are lost from ${node} to ${peer.node} on link ${peer.link}, but the MTU of ${own.name} is ${own.mtu}: heartbeats get through and large messages do not`,
          remedy: t`Use the same MTU on all interfaces and switches of the link, and make the setting persistent.`,
          commands: [{ node, command: `ip link set dev ${own.name} mtu ${peer.longestPacket}` }],
        },
      ];
    }),
};

const apiUnreachable: FindingKind = {
  severity: 'warning',
  commands: 'tried',
  look(examined) {
    const { configuration } = examined;
    const port = configuration?.ports.api ?? 0;
    // Report an unreachable API port only for peers that replied to the doctor's request, because only their API is
    // known to be running.
    const closed = ways(examined)
      .filter(({ peer }) => !configuration || isListenAddress(configuration, peer.address))
      .filter(({ peer }) => peer.api !== 'open' && peer.answers === true && hostOf(examined, peer.node));
    const targets = [...new Set(closed.map(({ peer }) => peer.node))];
    return targets.map((target) => {
      const from = closed.filter(({ peer }) => peer.node === target);
      const isSilent = from.some(({ peer }) => peer.api === 'silent');
      const sources = [...new Set(from.map(({ host }) => host.node))];
      const what = isSilent ? t`the port is blocked` : t`Nyx is not listening on that port`;
      return {
        nodes: sources,
        message: t`${listed(sources)} cannot reach the API of ${target} at TCP port ${port}: ${what}`,
        remedy: isSilent ? openPort() : t`For the reason, run on ${target}: [[nyxctl status]]`,
        commands: isSilent ? acceptAt(hostOf(examined, target), `tcp dport ${port}`) : [],
      };
    });
  },
};

/** Returns the pairs of links on one host whose interfaces satisfy `alike`. */
function linksAlike(
  { hosts }: Examined,
  alike: (one: NonNullable<LinkOf['interface']>, other: NonNullable<LinkOf['interface']>) => boolean,
) {
  return hosts.flatMap(({ node, facts }) =>
    pairs(facts.links).flatMap(([one, other]) =>
      one.interface && other.interface && alike(one.interface, other.interface)
        ? [{ node, links: listed([String(one.link), String(other.link)]), on: one.interface }]
        : [],
    ),
  );
}
type LinkOf = ExaminedHost['facts']['links'][number];

const linksSharePort: FindingKind = {
  severity: 'warning',
  look: (examined) =>
    linksAlike(examined, (one, other) => new Set([...one.ports, ...other.ports]).size === 1).map(
      ({ node, links, on }) => ({
        nodes: [node],
        message: t`links ${links} of ${node} use the same physical port, ${on.ports[0] ?? on.name}: one broken cable takes down both`,
        remedy: t`Move one link to a separate interface, ideally with a separate switch or a direct cable.`,
      }),
    ),
};

const linksShareNetwork: FindingKind = {
  severity: 'warning',
  look: (examined) =>
    linksAlike(examined, (one, other) => one.name !== other.name && one.network === other.network).map(
      ({ node, links, on }) => ({
        nodes: [node],
        message: t`links ${links} of ${node} are in the same subnet, ${on.network}: the kernel routes both through one interface`,
        remedy: t`Use a separate subnet for each link.`,
      }),
    ),
};

/**
 * If an interface of one link replies to a ping sent on another link, the two links share a switch. The absence of a
 * reply proves nothing.
 */
const linksShareSwitch: FindingKind = {
  severity: 'warning',
  look({ hosts }) {
    const links = hosts.flatMap(({ node, facts }) =>
      facts.links.flatMap(({ link, interface: own }) => (own ? [{ node, link, own }] : [])),
    );
    const numbers = [...new Set(links.map(({ link }) => link))].sort((one, other) => one - other);
    return pairs(numbers).flatMap(([first, second]): readonly Occurrence[] => {
      const hears = (on: number, other: number): boolean => {
        const addresses = links.filter(({ link }) => link === other).flatMap(({ own }) => own.linkLocal);
        const own = links.filter(({ link }) => link === on).flatMap(({ own }) => own.linkLocal);
        const heard = links.filter(({ link }) => link === on).flatMap((each) => each.own.heard);
        return heard.some((address) => addresses.includes(address) && !own.includes(address));
      };
      if (!hears(first, second) && !hears(second, first)) return [];
      return [
        {
          nodes: hosts.map(({ node }) => node),
          message: t`links ${first} and ${second} use the same switch or connected switches: one switch failure can take down both`,
          remedy: t`Move one link to a separate switch or a direct cable.`,
        },
      ];
    });
  },
};

const BMC_AGENTS = /^fence_(ipmilan|redfish|i?drac|ilo|imm|rsa|rsb|amt)/;

const firstLinkOnBmcNetwork: FindingKind = {
  severity: 'warning',
  look({ hosts, configuration }) {
    const bmcs = (configuration?.fencing.devices ?? [])
      .filter(({ agent }) => BMC_AGENTS.test(agent))
      .flatMap(({ parameters: { ip, ipaddr } }) => [ip, ipaddr].filter((value) => typeof value === 'string'));
    const hasBmc = (link: LinkOf): boolean => {
      const network = parseNetwork(link.interface?.network ?? '');
      return network !== null && bmcs.some((address) => isInNetwork(address, network));
    };
    const nodes = hosts
      .filter(({ facts: { links } }) => links[0] && hasBmc(links[0]) && !links.every(hasBmc))
      .map(({ node }) => node);
    if (nodes.length === 0) return [];
    return [
      {
        nodes,
        message: t`link 0 of ${listed(nodes)} is on the network of the BMCs: DRBD replicates over link 0 by default, and one network failure would then break both replication and fencing`,
        remedy: t`Put another network first in each node's \`links\`. If DRBD already uses link 0, change the addresses in its resource file too.`,
      },
    ];
  },
};

const singleLink: FindingKind = {
  severity: 'warning',
  look({ configuration }) {
    const nodes = configuration?.nodes ?? [];
    if (nodes.length < 2 || nodes.some(({ links }) => links.length > 1)) return [];
    return [
      {
        nodes: nodes.map(({ name }) => name),
        message: configuration?.fencing.enabled
          ? t`the cluster has only one link: if it fails, the nodes lose contact and one of them is fenced`
          : t`the cluster has only one link: if it fails, the nodes lose contact, and without fencing a service can run twice`,
        remedy: t`Add a second link on another network, such as a direct cable, to each node's \`links\`.`,
      },
    ];
  },
};

/** It has no command, because `ip link set up` would leave the interface without the host's addresses and routes. */
const addressInterfaceDown: FindingKind = {
  severity: 'warning',
  look: ({ hosts }) =>
    hosts.flatMap(({ node, facts }) =>
      [...Map.groupBy(facts.downInterfaces, ({ name }) => name)].map(([name, uses]) => ({
        nodes: [node],
        message: t`${listed(uses.map(({ resource }) => resource))} cannot start on ${node}, because the interface ${name} is administratively down`,
        remedy: t`Nyx does not bring an interface up. Use the host's network configuration, such as ifup ${name}, and make sure that the interface comes up at boot.`,
      })),
    ),
};

const addressesCoupled: FindingKind = {
  severity: 'warning',
  look: ({ hosts }) =>
    hosts
      .filter(({ facts }) => facts.coupledAddresses.length > 0)
      .map(({ node, facts }) => ({
        nodes: [node],
        message: t`promote_secondaries is off on ${node}: stopping one of the floating addresses ${listed(facts.coupledAddresses)} can remove the others in its subnet`,
        remedy: t`Nyx cannot enable it, because /proc/sys is read-only. Set net.ipv4.conf.all.promote_secondaries=1 in the settings of the container.`,
      })),
};

export const NETWORKS = {
  'loopback-link': loopbackLink,
  'interface-down': interfaceDown,
  'port-unusable': portUnusable,
  'port-unprivileged': portUnprivileged,
  'heartbeats-filtered': heartbeatsFiltered,
  'link-dead': linkDead,
  'address-conflict': fromStatus('NYX_CLUSTER_ADDRESS_CONFLICT'),
  'address-interface-down': addressInterfaceDown,
  'addresses-coupled': addressesCoupled,
  'multicast-unused': multicastUnused,
  'long-packets-lost': longPacketsLost,
  'api-unreachable': apiUnreachable,
  'links-share-port': linksSharePort,
  'links-share-network': linksShareNetwork,
  'links-share-switch': linksShareSwitch,
  'link-0-on-bmc-network': firstLinkOnBmcNetwork,
  'single-link': singleLink,
} as const satisfies Readonly<Record<string, FindingKind>>;

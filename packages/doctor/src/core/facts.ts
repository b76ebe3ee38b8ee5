/**
 * The facts that a host collects about itself and its peers, and sends to the node that runs `doctor`.
 *
 * This file only defines the data; `findings.ts` interprets it. `null` means that the host could not determine a fact,
 * and produces no finding.
 */
import { UNSUPPORTED_DRBD_FEATURES } from '@nyx/config';
import { ConfigurationProblem } from '@nyx/contract';
import { type Static, type TSchema, Type } from 'typebox';

const Nullable = <Schema extends TSchema>(schema: Schema) => Type.Union([schema, Type.Null()]);
const Names = Type.Array(Type.String());

/** The network interface of one of the host's links. */
const LinkInterface = Type.Object({
  name: Type.String(),
  isUp: Type.Boolean(),
  /** The MTU in bytes. */
  mtu: Type.Integer(),
  /** The physical ports under the interface: the interface itself, or the members of a bond, bridge or VLAN. */
  ports: Names,
  /** The subnet of the link's address, such as `10.0.1.0/24`. */
  network: Type.String(),
  /**
   * `linkLocal` lists the interface's own IPv6 link-local addresses. `heard` lists the addresses that replied to an
   * all-nodes ping on the interface.
   */
  linkLocal: Names,
  heard: Names,
});
export type LinkInterface = Static<typeof LinkInterface>;

/** One of the host's links. `interface` is null if no local interface has the address. */
const Link = Type.Object({ link: Type.Integer(), address: Type.String(), interface: Nullable(LinkInterface) });

/** The result of probing one of a peer's link addresses from this host. */
const PeerAddress = Type.Object({
  node: Type.String(),
  link: Type.Integer(),
  address: Type.String(),
  /** True if the address replies to ping. */
  answers: Nullable(Type.Boolean()),
  /** Size in bytes of the largest packet that got through; at most the interface's MTU. */
  longestPacket: Nullable(Type.Integer()),
  /** The state of the peer's API port. `silent` means no reply at all, as with a firewall that drops packets. */
  api: Type.Union([Type.Literal('open'), Type.Literal('refused'), Type.Literal('silent')]),
});
export type PeerAddress = Static<typeof PeerAddress>;

const Unit = Type.Object({ unit: Type.String(), isEnabled: Type.Boolean(), isActive: Type.Boolean() });

/** A fence device's reply to a power status query for a peer. */
const DeviceAnswer = Type.Object({
  device: Type.String(),
  agent: Type.String(),
  target: Type.String(),
  /** The error message, or empty if the query succeeded. */
  failure: Type.String(),
  /** The reported power state, if the query succeeded. */
  power: Type.Optional(Type.Union([Type.Literal('on'), Type.Literal('off')])),
  /** The agent has no `status` action, and was asked for `monitor` instead. */
  lacksStatus: Type.Optional(Type.Boolean()),
  /** The device's host names that the host's /etc/hosts lacks, each with its address if the lookup succeeded. */
  dnsNames: Type.Optional(Type.Array(Type.Object({ name: Type.String(), address: Nullable(Type.String()) }))),
  durationMs: Type.Number({ minimum: 0 }),
});

/** Facts reported by this host's ring process. */
const Ring = Type.Object({
  links: Type.Array(
    Type.Object({
      peer: Type.String(),
      link: Type.Integer(),
      isUp: Type.Boolean(),
      /** The link is down, although the peer's datagrams arrive on it. */
      isHeard: Type.Optional(Type.Boolean()),
      /** Why the ring cannot use this host's address or port of the link. */
      localProblem: Type.Optional(Type.String()),
      multicast: Type.Optional(Type.Object({ group: Type.String(), state: Type.String() })),
    }),
  ),
  refused: Type.Array(Type.Object({ peer: Type.String(), reason: Type.String(), cause: Type.Optional(Type.String()) })),
  /** Why the watchdog is unusable, or empty if it is usable. */
  watchdogTrouble: Type.String(),
});

const Witness = Type.Object({
  /** Why the store failed the test of compare-and-swap, or null if it passed. */
  error: Nullable(Type.Object({ message: Type.String(), remedy: Type.String() })),
  /** The addresses that the host name in the witness's URL resolves to on this host. */
  addresses: Names,
  /** The configured watchdog device, or null if none is configured. */
  watchdog: Nullable(Type.Object({ exists: Type.Boolean(), driver: Nullable(Type.String()) })),
});

export const HostFacts = Type.Object({
  hostName: Type.String(),
  /** The running Nyx version. */
  version: Type.String(),
  addresses: Names,
  /** The floating addresses that the kernel would remove together with another one. */
  coupledAddresses: Names,
  /** The interfaces of floating addresses that are administratively down. */
  downInterfaces: Type.Array(Type.Object({ resource: Type.String(), name: Type.String() })),
  /** The addresses that the other nodes' names resolve to on this host. */
  names: Type.Array(Type.Object({ node: Type.String(), addresses: Names })),
  links: Type.Array(Link),
  peers: Type.Array(PeerAddress),
  /** State of Nyx's systemd unit and of conflicting units, or null if systemd cannot be queried. */
  units: Nullable(Type.Array(Unit)),
  /** The units that are ordered directly after nyxd, and also before it. */
  cyclicUnits: Names,
  /** The nftables input chains, as `nft` names them: `inet filter input`. */
  inputChains: Names,
  /** Problems found by validating the configuration on this host. */
  problems: Type.Array(ConfigurationProblem),
  /** HMACs of the secrets, keyed with the cluster key, for comparison between hosts. Missing secrets are omitted. */
  secrets: Type.Array(Type.Object({ name: Type.String(), digest: Type.String() })),
  devices: Type.Array(DeviceAnswer),
  ring: Nullable(Ring),
  /** The UDP port of link 0. */
  ringPort: Nullable(Type.Integer()),
  /** The lowest port that any user can bind, for IPv4 and IPv6. */
  unprivilegedPortStart: Nullable(Type.Integer()),
  isVirtualMachine: Type.Boolean(),
  /** The kernel can move the ring's heap to a disk. */
  canSwap: Type.Boolean(),
  hasWatchdogDevice: Type.Boolean(),
  /** The path of the host's configuration file, if that exists and is empty. */
  emptyFile: Nullable(Type.String()),
  /** Free space on the file system that holds the cluster state. */
  disk: Nullable(Type.Object({ path: Type.String(), freeBytes: Type.Number() })),
  /** Pacemaker's handlers in DRBD's configuration files. */
  drbdHandlers: Type.Array(Type.Object({ path: Type.String(), handler: Type.String() })),
  /** The fencing policy of each DRBD resource, its unsupported features, and the program of its `fence-peer` handler. */
  drbdPolicies: Type.Array(
    Type.Object({
      name: Type.String(),
      fencing: Type.String(),
      handler: Nullable(Type.String()),
      unsupported: Type.Array(Type.Enum(UNSUPPORTED_DRBD_FEATURES)),
    }),
  ),
  /** DRBD's `on` sections that have an address of this host and another name. */
  drbdMisnamed: Type.Array(Type.Object({ path: Type.String(), name: Type.String() })),
  /** Absent unless a witness is configured. */
  witness: Type.Optional(Witness),
  /** Descriptions of the checks that failed or timed out. */
  missed: Names,
});
export type HostFacts = Static<typeof HostFacts>;

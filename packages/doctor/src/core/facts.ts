/**
 * What a host knows of itself and sees of the others: what is told to whoever asked for an examination.
 *
 * Decides nothing: `findings.ts` says what the facts mean. `null` stands for what a host cannot tell, of which nothing is said then.
 */
import { ConfigurationProblem } from '@nyx/crm/contract';
import { type Static, type TSchema, Type } from 'typebox';

const Nullable = <Schema extends TSchema>(schema: Schema) => Type.Union([schema, Type.Null()]);
const Names = Type.Array(Type.String());

/** The interface of one of the host's own links. */
const LinkInterface = Type.Object({
  name: Type.String(),
  isUp: Type.Boolean(),
  /** The longest packet that it takes, in bytes. */
  mtu: Type.Integer(),
  /** The network ports that it goes through in the end: itself, or what a bond, bridge or VLAN is made of. */
  ports: Names,
  /** The network of the link's address, such as `12.0.1.0/24`. */
  network: Type.String(),
  /** Its own link-local addresses, and those that answered when it asked everybody at the other end of its cable. */
  linkLocal: Names,
  heard: Names,
});
export type LinkInterface = Static<typeof LinkInterface>;

/** The interface is null where none of the host has the address. */
const Link = Type.Object({ link: Type.Integer(), address: Type.String(), interface: Nullable(LinkInterface) });

/** How far this host comes with one address of a peer's links. */
const PeerAddress = Type.Object({
  node: Type.String(),
  link: Type.Integer(),
  address: Type.String(),
  /** Whether it answers at all, by ICMP. */
  answers: Nullable(Type.Boolean()),
  /** The longest packet that arrived, in bytes; at most the interface's MTU. */
  longestPacket: Nullable(Type.Integer()),
  /** Whether its API can be reached there: `silent` where nothing comes back, as from behind a packet filter. */
  api: Type.Union([Type.Literal('open'), Type.Literal('refused'), Type.Literal('silent')]),
});
export type PeerAddress = Static<typeof PeerAddress>;

const Unit = Type.Object({ unit: Type.String(), isEnabled: Type.Boolean(), isActive: Type.Boolean() });

/** How a fence device answered when it was asked for the power of a peer. */
const DeviceAnswer = Type.Object({
  device: Type.String(),
  agent: Type.String(),
  target: Type.String(),
  /** Empty where it works. */
  trouble: Type.String(),
  /** What it said, where it works. */
  power: Type.Optional(Type.Union([Type.Literal('on'), Type.Literal('off')])),
  durationMs: Type.Number({ minimum: 0 }),
});

/** What the ring of this host says. */
const Ring = Type.Object({
  links: Type.Array(Type.Object({ peer: Type.String(), link: Type.Integer(), isUp: Type.Boolean() })),
  refused: Type.Array(Type.Object({ peer: Type.String(), reason: Type.String() })),
  /** Why its watchdog does not guard it; empty where it does. */
  watchdogTrouble: Type.String(),
});

export const HostFacts = Type.Object({
  hostName: Type.String(),
  /** The version of Nyx that runs. */
  version: Type.String(),
  addresses: Names,
  /** What the names of the other nodes mean here. */
  names: Type.Array(Type.Object({ node: Type.String(), addresses: Names })),
  links: Type.Array(Link),
  peers: Type.Array(PeerAddress),
  /** Units that would be in Nyx's way, and Nyx's own; null where systemd does not say. */
  units: Nullable(Type.Array(Unit)),
  /** The chains that every packet to this host passes, as `nft` names them: `inet filter input`. */
  inputChains: Names,
  /** What is wrong with the configuration on this host. */
  problems: Type.Array(ConfigurationProblem),
  /** Secrets as digests under the cluster's key, to be compared. Those that are missing are left out. */
  secrets: Type.Array(Type.Object({ name: Type.String(), digest: Type.String() })),
  devices: Type.Array(DeviceAnswer),
  ring: Nullable(Ring),
  hasWatchdogDevice: Type.Boolean(),
  /** The file system of the cluster's state. */
  disk: Nullable(Type.Object({ path: Type.String(), freeBytes: Type.Number() })),
  /** Pacemaker's handlers in DRBD's configuration files. Absent in answers from earlier versions. */
  drbdHandlers: Type.Optional(Type.Array(Type.Object({ path: Type.String(), handler: Type.String() }))),
  /** What it wanted to look at and could not, or not in time. */
  missed: Names,
});
export type HostFacts = Static<typeof HostFacts>;

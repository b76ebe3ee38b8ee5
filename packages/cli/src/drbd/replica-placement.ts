/**
 * Decides the device, ports and node IDs of a DRBD volume on this host. The first host chooses them. Every later host takes
 * them from its peer, whose file and metadata are never renumbered.
 */
import { isIPv6, SocketAddress } from 'node:net';
import type { DrbdLayout } from '@nyx/contract';
import { NyxError } from '@nyx/foundation';

export interface PlacementRequest {
  /** The DRBD resource name. */
  readonly name: string;
  /** The replication address of each of the two hosts, by host name. */
  readonly addresses: Readonly<Record<string, string>>;
  /**
   * True if the cluster already manages the DRBD volume. In that case the setup never initializes the volume's
   * contents.
   */
  readonly isInUse: boolean;
  /** The other host. `layouts` has all its DRBD resources, or is `null` if it has not answered. */
  readonly peer: { readonly node: string; readonly address: string; readonly layouts: readonly DrbdLayout[] | null };
}

interface Endpoint {
  readonly host: string;
  readonly address: string;
  readonly port: number;
  /** `null` if the file sets none. DRBD 9 then derives the same IDs on both hosts from the addresses. */
  readonly nodeId: number | null;
}

export interface Placement {
  /** The number of this host's DRBD device. */
  readonly minor: number;
  /** In the order of the request's `addresses`. */
  readonly endpoints: readonly Endpoint[];
}

const FIRST_PORT = 7788;

const canonical = (address: string | null): string | null =>
  address !== null && isIPv6(address) ? new SocketAddress({ address, family: 'ipv6' }).address : address;

const sectionsAt = ({ hosts }: DrbdLayout, address: string) =>
  hosts.filter((each) => canonical(each.address) === canonical(address));

/** Returns the sections that can be this host's. They are recognized by their addresses, because host names can change. */
const ownSections = (layout: DrbdLayout, { peer }: PlacementRequest) =>
  layout.hosts.filter((each) => !sectionsAt(layout, peer.address).includes(each));

/** Returns `null` unless the layout is one volume between exactly the requested addresses. */
function placementIn(layout: DrbdLayout, wanted: PlacementRequest): Placement | null {
  const endpoints = Object.entries(wanted.addresses).flatMap(([host, address]) =>
    sectionsAt(layout, address).flatMap(({ port, nodeId }) => (port === null ? [] : { host, address, port, nodeId })),
  );
  const [minor, ...others] = ownSections(layout, wanted).flatMap(({ minors }) => minors);
  return endpoints.length === 2 && minor !== undefined && others.length === 0 ? { minor, endpoints } : null;
}

/** Returns the first device and port that none of the `existing` resources has. */
export function newPlacement(addresses: PlacementRequest['addresses'], existing: readonly DrbdLayout[]): Placement {
  const sections = existing.flatMap(({ hosts }) => hosts);
  const isTaken = (minor: number): boolean =>
    sections.some(({ minors, port }) => minors.includes(minor) || port === FIRST_PORT + minor);
  let minor = 0;
  while (isTaken(minor)) minor += 1;
  const port = FIRST_PORT + minor;
  return {
    minor,
    endpoints: Object.entries(addresses).map(([host, address], nodeId) => ({ host, address, port, nodeId })),
  };
}

const describe = ({ minor, endpoints }: Placement): string =>
  [
    `/dev/drbd${minor}`,
    ...endpoints.map(
      ({ host, port, nodeId }) => `${host} at port ${port}${nodeId === null ? '' : ` with node-id ${nodeId}`}`,
    ),
  ].join(', ');

/** A file for DRBD 8 has no node IDs, and fits a peer with any. */
const isAlike = (one: Placement, other: Placement): boolean =>
  one.minor === other.minor &&
  one.endpoints.every(({ port, nodeId }, index) => {
    const counterpart = other.endpoints[index];
    return port === counterpart?.port && (nodeId ?? counterpart.nodeId) === (counterpart.nodeId ?? nodeId);
  });

/** Returns the placement that the peer's file has for this host, or `null` if none is known. */
function expectedByPeer(wanted: PlacementRequest): Placement | null {
  const { name, peer } = wanted;
  const layout = peer.layouts?.find((each) => each.name === name);
  if (!layout) return null;
  const placement = placementIn(layout, wanted);
  if (placement) return placement;
  throw new NyxError(
    'NYX_CLI_DISK_FAILED',
    `${peer.node} has the DRBD resource ${name} for a different link or layout.`,
    {
      remedy: `Use --link to select the link in its DRBD resource file. If you wrote that file yourself, copy it to this host, and prepare the disk by hand. If no volume uses the file, delete it on ${peer.node}.`,
    },
  );
}

/** Returns the placement in this host's existing file, whose resources are `layouts`. Throws if it does not fit the request or the peer. */
export function existingPlacement(wanted: PlacementRequest, layouts: readonly DrbdLayout[]): Placement {
  const { name, peer } = wanted;
  const layout = layouts.find((each) => each.name === name);
  const own = layout && placementIn(layout, wanted);
  if (!own) throw differentLayout(name);
  const expected = expectedByPeer(wanted);
  if (expected === null || isAlike(own, expected)) return own;
  throw new NyxError(
    'NYX_CLI_FILE_EXISTS',
    `/etc/drbd.d/${name}.res has ${describe(own)}, but ${peer.node} expects ${describe(expected)}.`,
    {
      remedy: `Change nothing on the node that has the up-to-date data. Put the other node in standby, delete /etc/drbd.d/${name}.res there, and repeat the command there.`,
    },
  );
}

export const differentLayout = (name: string): NyxError =>
  new NyxError('NYX_CLI_FILE_EXISTS', `/etc/drbd.d/${name}.res already exists for a different link or layout.`, {
    remedy:
      'Use --link to select the link in the existing DRBD resource file, or choose another name with --name. If no volume uses the file, delete it.',
  });

/**
 * Returns the placement for a host that has no file for the volume, and has the resources `existing`. Throws if the peer's
 * values are unknown, or if another resource has them here.
 */
export function missingPlacement(wanted: PlacementRequest, existing: readonly DrbdLayout[]): Placement {
  const { name, addresses, isInUse, peer } = wanted;
  const unknown = `The device, port and node ID of ${name} are unknown`;
  if (peer.layouts === null)
    throw new NyxError('NYX_CLI_DISK_FAILED', `${unknown}, because ${peer.node} does not answer.`, {
      remedy: `Start ${peer.node}, wait until it is online, and repeat the command.`,
    });
  const expected = expectedByPeer(wanted);
  if (expected === null && !isInUse) return newPlacement(addresses, [...existing, ...peer.layouts]);
  if (expected === null)
    throw new NyxError('NYX_CLI_DISK_FAILED', `${unknown}, because ${peer.node} has no DRBD resource file for it.`, {
      remedy: `Put /etc/drbd.d/${name}.res back on ${peer.node} from your backup, and repeat the command.`,
    });
  const own = expected.endpoints.find(({ address }) => address !== peer.address);
  const conflicting = existing.find(
    (layout) =>
      ownSections(layout, wanted).some(({ minors }) => minors.includes(expected.minor)) ||
      (own && sectionsAt(layout, own.address).some(({ port }) => port === own.port)),
  );
  if (!conflicting) return expected;
  throw new NyxError(
    'NYX_CLI_FILE_EXISTS',
    `${peer.node} expects ${name} to have ${describe(expected)}, but the DRBD resource ${conflicting.name} has that device or port here.`,
    {
      remedy: `If no volume uses this host's resource file of ${conflicting.name}, delete it. Otherwise correct it. Then repeat the command.`,
    },
  );
}

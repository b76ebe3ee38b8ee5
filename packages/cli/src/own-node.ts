/** Determines this host's node name and link addresses for `setup` and `join`. */
import { hostname } from 'node:os';
import { parseAddress } from '@nyx/crm/configuration';
import { type LinkCandidate, type LinkSelection, selectLinkInterfaces } from '@nyx/crm/joining';
import { isNodeName } from '@nyx/foundation';
import type { CommandContext, GivenOptions, OptionDescriptions } from './command.ts';
import { hostInterfaces, ownBmcAddresses } from './host-interfaces.ts';
import { UsageError } from './usage-error.ts';

export const OWN_NODE_OPTIONS: OptionDescriptions = {
  link: { value: 'ADDRESS', help: 'Local address to use for a link; repeat for each link, in order' },
  name: {
    value: 'NAME',
    help: "Use this host's fully qualified name as its node name, if another node has the same short name",
  },
  timeout: { value: 'DURATION', help: 'Maximum time to wait (default: 120s)' },
};

const shortOf = (name: string): string => name.split('.', 1)[0] ?? name;

/** Returns this host's node name. It must match the host name, which `nyxd` uses to find its entry in the node list. */
export function ownName(options: GivenOptions): string {
  const host = hostname();
  const name = options.value('name') ?? shortOf(host);
  if (name !== host && name !== shortOf(host)) {
    throw new UsageError(
      `--name ${name} does not match the host name, ${host}.`,
      `Rename the host first: hostnamectl hostname ${name}`,
    );
  }
  if (isNodeName(name) && shortOf(host) !== 'localhost') return name;
  throw new UsageError(
    `"${name}" cannot be used as a node name.`,
    'Give the host a unique name: hostnamectl hostname NAME',
  );
}

/**
 * Returns the `--link` addresses in order, or an empty list if none were given. Throws unless each is an address of
 * this host.
 */
async function chosenLinks(options: GivenOptions): Promise<readonly LinkCandidate[]> {
  const given = options.inOrder.flatMap(({ name, value }) => (name === 'link' && value !== null ? [value] : []));
  if (given.length === 0) return [];
  const interfaces = await hostInterfaces();
  const own = interfaces.flatMap(({ name, addresses }) =>
    addresses.map(({ address, prefix }) => ({ interfaceName: name, address, prefix })),
  );
  return given.map((text) => {
    const wanted = parseAddress(text)?.canonical;
    const found = own.find(({ address }) => wanted !== undefined && parseAddress(address)?.canonical === wanted);
    if (found) return found;
    throw new UsageError(`${text} is not an address of this host.`, 'List the addresses: ip address');
  });
}

export interface OwnNetworks extends LinkSelection {
  /** True if the operator chose the addresses with `--link`. */
  readonly isChosen: boolean;
}

/** Returns the networks given with `--link`, or else all networks of this host that are suitable for links. */
export async function ownNetworks(options: GivenOptions): Promise<OwnNetworks> {
  const chosen = await chosenLinks(options);
  if (chosen.length > 0) return { fit: chosen, unfit: [], isChosen: true };
  return { ...selectLinkInterfaces(await hostInterfaces(), await ownBmcAddresses()), isChosen: false };
}

/** Prints the interfaces that are not used for a link, and why. */
export function printUnusedInterfaces({ terminal }: CommandContext, { unfit }: LinkSelection): void {
  for (const { interfaceName, reason } of unfit) {
    if (interfaceName !== 'lo')
      terminal.print(terminal.styles.dim(`  ${interfaceName} is not used for a link: ${reason}`));
  }
}

/** Determines this host's node name and link addresses for `setup` and `join`. */
import { hostname } from 'node:os';
import { parseAddress } from '@nyx/config';
import { type LinkCandidate, type LinkSelection, selectLinkInterfaces } from '@nyx/config/joining';
import { resolveHostNames } from '@nyx/doctor/this-host';
import { isNodeName, marked } from '@nyx/foundation';
import { UsageError } from '../arguments/usage-error.ts';
import type { CommandContext, GivenOptions, OptionDescriptions } from '../command.ts';
import { hostInterfaces, ownBmcAddresses } from './host-interfaces.ts';

export const OWN_NODE_OPTIONS: OptionDescriptions = {
  link: { value: 'ADDRESS', help: 'Local address or host name to use for a link; repeat for each link, in order' },
  name: {
    value: 'NAME',
    help: 'Node name of this host (default: its short host name)',
  },
  timeout: { value: 'DURATION', help: 'Maximum time to wait (default: 120s)' },
};

/** Returns the name for this host's node: `--name`, or else the short host name. */
export function ownName(options: GivenOptions): string {
  const name = options.value('name') ?? hostname().replace(/\..*/, '');
  if (isNodeName(name) && /[a-z]/i.test(name) && name !== 'localhost') return name;
  throw new UsageError(
    `"${name}" cannot be used as a node name.`,
    'Pass --name with a unique name of letters, digits and hyphens.',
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
  const resolved = await resolveHostNames(given);
  return given.map((text) => {
    const wanted = parseAddress(resolved.get(text) ?? text)?.canonical;
    const found = own.find(({ address }) => wanted !== undefined && parseAddress(address)?.canonical === wanted);
    if (found) return found;
    throw new UsageError(`${text} is not an address of this host.`, marked`List the addresses: [[ip address]]`);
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

/** Prints this host's links in order, each with the reason why it is not a dedicated network. */
export function printLinks(
  { terminal }: CommandContext,
  links: readonly (Partial<LinkCandidate> & { readonly address: string })[],
): void {
  for (const [link, { interfaceName, address, otherUse }] of links.entries())
    terminal.print(
      `  link ${link}${interfaceName ? ` on ${interfaceName}` : ''}: ${address}${otherUse ? ` (${otherUse})` : ''}`,
    );
  terminal.print('DRBD replicates over link 0 by default, without encryption, so that should be a dedicated network.');
}

/** Prints the interfaces that are not used for a link, and why. */
export function printUnusedInterfaces({ terminal }: CommandContext, { unfit }: LinkSelection): void {
  for (const { interfaceName, reason } of unfit) {
    if (interfaceName !== 'lo')
      terminal.print(terminal.styles.dim(`  ${interfaceName} is not used for a link: ${reason}`));
  }
}

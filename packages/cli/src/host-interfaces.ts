/** The networks of this host, as the kernel tells of them through `ip`. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import type { HostInterface } from '@nyx/crm/joining';
import { NyxError } from '@nyx/foundation';

/** What the kernel calls the bridge or bond that an interface is a part of. */
const PART_OF = 'master';

/** What `ip -json -details address show` says of an interface, as far as it is read. */
interface ShownInterface {
  readonly ifname: string;
  readonly flags: readonly string[];
  readonly [PART_OF]?: string;
  readonly linkinfo?: { readonly info_kind?: string };
  readonly addr_info?: readonly {
    readonly local?: string;
    readonly prefixlen?: number;
    readonly scope?: string;
    readonly temporary?: boolean;
    readonly deprecated?: boolean;
    readonly tentative?: boolean;
  }[];
}

async function ask<Answer>(...words: readonly string[]): Promise<readonly Answer[]> {
  try {
    const { stdout } = await promisify(execFile)('ip', ['-json', ...words]);
    return JSON.parse(stdout || '[]') as readonly Answer[];
  } catch (cause) {
    throw new NyxError(
      'NYX_CLI_FILE_UNREADABLE',
      `The networks of this host are not known: ${(cause as Error).message}.`,
      {
        cause,
        remedy: 'Install what shows them: apt install iproute2. Or name the address of each link with --link.',
      },
    );
  }
}

/** Every interface, with its lasting addresses told apart from those of a privacy extension or a single cable. */
export async function hostInterfaces(): Promise<readonly HostInterface[]> {
  const [shown, routes] = await Promise.all([
    ask<ShownInterface>('-details', 'address', 'show'),
    ask<{ readonly dev?: string }>('route', 'show', 'default'),
  ]);
  return shown.map(({ ifname, flags, [PART_OF]: partOf = null, linkinfo, addr_info: addresses = [] }) => ({
    name: ifname,
    kind: linkinfo?.info_kind ?? null,
    isLoopback: flags.includes('LOOPBACK'),
    isConnected: flags.includes('UP') && flags.includes('LOWER_UP'),
    partOf,
    isWayOut: routes.some(({ dev }) => dev === ifname),
    addresses: addresses.flatMap(({ local, prefixlen, scope, temporary, deprecated, tentative }) =>
      local === undefined || prefixlen === undefined
        ? []
        : [
            {
              address: local,
              prefix: prefixlen,
              isLasting: scope === 'global' && !(temporary || deprecated || tentative),
            },
          ],
    ),
  }));
}

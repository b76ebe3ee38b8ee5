/** Lists this host's network interfaces by running `ip`, and finds its BMC. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import type { HostInterface } from '@nyx/config/joining';
import { marked, NyxError } from '@nyx/foundation';

/** The key under which `ip` reports the bridge or bond that an interface belongs to. */
const PART_OF = 'master';

/** The fields that are used from the output of `ip -json -details address show`. */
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
      `Cannot list the network interfaces of this host: ${(cause as Error).message}.`,
      {
        cause,
        remedy: marked`Install the ip command: [[apt install iproute2]]. Or specify the address of each link with --link.`,
      },
    );
  }
}

/**
 * Returns all interfaces. Permanent global addresses are marked, to distinguish them from temporary (IPv6 privacy) and
 * link-local ones.
 */
export async function hostInterfaces(): Promise<readonly HostInterface[]> {
  const [shown, ...routes] = await Promise.all([
    ask<ShownInterface>('-details', 'address', 'show'),
    ask<{ readonly dev?: string }>('route', 'show', 'default'),
    // The query fails on a kernel without IPv6.
    ask<{ readonly dev?: string }>('-6', 'route', 'show', 'default').catch(() => []),
  ]);
  return shown.map(({ ifname, flags, [PART_OF]: partOf = null, linkinfo, addr_info: addresses = [] }) => ({
    name: ifname,
    kind: linkinfo?.info_kind ?? null,
    isLoopback: flags.includes('LOOPBACK'),
    isConnected: flags.includes('UP') && flags.includes('LOWER_UP'),
    partOf,
    hasDefaultRoute: (routes.find((family) => family.length > 0) ?? []).some(({ dev }) => dev === ifname),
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

const BMC_QUERY_TIMEOUT_MS = 10_000;

/**
 * Returns the IPv4 address of this host's BMC. The query uses the system interface, which needs no credentials. Returns
 * an empty list without ipmitool or a BMC.
 */
export async function ownBmcAddresses(): Promise<readonly string[]> {
  // ipmitool fails on a setting that the BMC lacks, after it has printed the address.
  const printed = await new Promise<string>((resolve) =>
    execFile('ipmitool', ['lan', 'print'], { timeout: BMC_QUERY_TIMEOUT_MS }, (_error, stdout) => resolve(stdout)),
  );
  return /^IP Address\s*: (\S+)/m.exec(printed)?.slice(1) ?? [];
}

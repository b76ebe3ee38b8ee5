/**
 * Network faults, and the nftables rules that implement them.
 *
 * The rules apply in the virtual switch, to every frame including ARP. An affected node keeps its carrier but receives
 * nothing, which is harder to detect than an unplugged cable.
 */
import type { Machine, NetworkName } from '../topology.ts';

/** Drops frames from `from` to `to` on `network`. A null `from` or `to` matches every machine. */
export interface Fault {
  readonly network: NetworkName;
  readonly from: string | null;
  readonly to: string | null;
  /** The percentage of frames to drop. 100 cuts the path completely. */
  readonly percent: number;
}

/**
 * Returns the faults between `node` and `peer`, or all machines if `peer` is null. With `oneWay`, only frames sent by
 * `node` are affected.
 */
export function faultsBetween(
  node: string,
  peer: string | null,
  networks: readonly NetworkName[],
  percent: number,
  oneWay: boolean,
): readonly Fault[] {
  return networks.flatMap((network) => [
    { network, from: node, to: peer, percent },
    ...(oneWay ? [] : [{ network, from: peer, to: node, percent }]),
  ]);
}

const isSamePath = (one: Fault, other: Fault): boolean =>
  one.network === other.network && one.from === other.from && one.to === other.to;

/** Merges `added` into `faults`. A new fault replaces an older one on the same path, and 0 percent removes it. */
export function withFaults(faults: readonly Fault[], added: readonly Fault[]): readonly Fault[] {
  const kept = faults.filter((fault) => !added.some((other) => isSamePath(fault, other)));
  return [...kept, ...added].filter((fault) => fault.percent > 0);
}

const portOn = (machines: readonly Machine[], name: string, network: NetworkName): string | undefined =>
  machines.find((machine) => machine.name === name)?.interfaces.find((each) => each.network === network)?.port;

function ruleOf(fault: Fault, machines: readonly Machine[]): string | null {
  const conditions: string[] = [];
  for (const [keyword, name] of [
    ['iifname', fault.from],
    ['oifname', fault.to],
  ] as const) {
    if (name === null) continue;
    const port = portOn(machines, name, fault.network);
    if (port === undefined) return null;
    conditions.push(`${keyword} "${port}"`);
  }
  if (fault.percent < 100) conditions.push(`numgen random mod 100 < ${fault.percent}`);
  return `    ${conditions.join(' ')} counter drop`;
}

/**
 * Returns the input for `nft -f -` that atomically replaces the current rules. Also valid with no faults, and on the
 * first run.
 */
export function ruleSetOf(faults: readonly Fault[], machines: readonly Machine[]): string {
  const rules = faults.map((fault) => ruleOf(fault, machines)).filter((rule) => rule !== null);
  return [
    'table bridge nyx_lab',
    'delete table bridge nyx_lab',
    'table bridge nyx_lab {',
    '  chain forward {',
    '    type filter hook forward priority 0; policy accept;',
    ...rules,
    '  }',
    '}',
    '',
  ].join('\n');
}

/**
 * Returns the input for `nft -f -` that drops all frames to and from `node` on `networks` for `durationMs`. The kernel
 * ends the cut, so a busy machine cannot prolong it. Replaces an earlier timed cut and does not affect the rules of
 * {@link ruleSetOf}.
 */
export function timedCutRuleSet(node: Machine, networks: readonly NetworkName[], durationMs: number): string {
  const ports = node.interfaces.filter(({ network }) => networks.includes(network)).map(({ port }) => `"${port}"`);
  return `table bridge nyx_lab_timed
delete table bridge nyx_lab_timed
table bridge nyx_lab_timed {
  set ports { type ifname; timeout ${durationMs}ms; elements = { ${ports.join(', ')} }; }
  chain forward {
    type filter hook forward priority 0; policy accept;
    iifname @ports drop
    oifname @ports drop
  }
}
`;
}

/** Formats a fault as one line, such as `nyx-primary -> everyone on link-0: cut`. */
export function describeFault(fault: Fault): string {
  const effect = fault.percent >= 100 ? 'cut' : `loses ${fault.percent} %`;
  return `${fault.from ?? 'everyone'} -> ${fault.to ?? 'everyone'} on ${fault.network}: ${effect}`;
}

/** `pnpm bench flood`: floods the ring ports of the active node in a two-node lab, and reports the effects. */
import { createHash, randomBytes } from 'node:crypto';
import { isIPv4 } from 'node:net';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { assert } from '@nyx/foundation';
import { keyIdOf, readKeyFile } from '@nyx/membership';
import { encodeHeader } from '@nyx/membership/core/protection/datagram-header';
import { logLinesOf, ringOf, SOURCES_MAX, sendFlood } from '../lab/clients/flood.ts';
import { clusterConfiguration } from '../lab/cluster-files.ts';
import { ClusterSession } from '../lab/cluster-session.ts';
import type { LabDirectory } from '../lab/lab-directory.ts';
import { withOwnLab } from '../lab/ownership.ts';
import { requirePackages } from '../lab/packages.ts';
import { NETWORKS } from '../lab/topology.ts';

const HELP = `pnpm bench flood: flood the ring ports of the active node with unauthenticated datagrams

  --seconds N       Duration of each flood (default: 60)
  --rate N,...      Datagrams per second; one flood for each rate (default: 130000)
  --sources N       Number of source addresses (default: 70)
  --forge-peer      Use the address and port of the other node as the source
  --forge-header    Send 1,200 bytes with a valid header, which the node must decrypt (default: one byte)
  --link N          Flood only link 0 or 1, from its own network (default: both, from the service network)
  --from NETWORK    Send from this network: ${NETWORKS.join(', ')}
  --target ADDRESS  Send to this IPv4 address, such as a multicast group, instead of the node's
  --setting YAML    Add this line to the lab's configuration

Requires root and two CPUs, because the ring and the sender have real-time priority. Prints one JSON line per flood,
and the nodes' new log lines to stderr.

Exit status: 0 no crash, fencing or membership change, 1 failure, 2 usage error.
`;

/** Time after a flood in which its consequences, such as fencing, still count. */
const AFTERMATH_MS = 4000;
const LINES_SHOWN = 10;

function wholeNumber(name: string, text: string, min: number, max: number): number {
  if (/^\d+$/.test(text) && Number(text) >= min && Number(text) <= max) return Number(text);
  throw new Error(`--${name} must be a whole number from ${min} to ${max}, not ${text}`);
}

function parseFloodOptions() {
  const { values } = parseArgs({
    options: {
      seconds: { type: 'string', default: '60' },
      rate: { type: 'string', default: '130000' },
      sources: { type: 'string', default: '70' },
      'forge-peer': { type: 'boolean' },
      'forge-header': { type: 'boolean' },
      link: { type: 'string' },
      from: { type: 'string' },
      target: { type: 'string' },
      setting: { type: 'string' },
      help: { type: 'boolean', short: 'h' },
    },
  });
  const { link, target } = values;
  const links = link === undefined ? [0, 1] : [wholeNumber('link', link, 0, 1)];
  const from = values.from ?? (link === undefined ? 'service' : `link-${link}`);
  const network = NETWORKS.find((each) => each === from);
  if (!network) throw new Error(`--from must be one of ${NETWORKS.join(', ')}, not ${from}`);
  if (target !== undefined && !isIPv4(target)) throw new Error(`--target must be an IPv4 address, not ${target}`);
  if (values['forge-header'] && link === undefined) throw new Error('--forge-header requires --link');
  const sources = values['forge-peer'] ? ('peer' as const) : wholeNumber('sources', values.sources, 1, SOURCES_MAX);
  const seconds = wholeNumber('seconds', values.seconds, 1, 3600);
  return {
    flood: { network, links, sources, seconds, ...(target && { target }) },
    rates: values.rate.split(',').map((rate) => wholeNumber('rate', rate, 100, 100_000_000)),
    forgesHeader: values['forge-header'] === true,
    setting: values.setting,
    wantsHelp: values.help === true,
  };
}

type FloodOptions = ReturnType<typeof parseFloodOptions>;

/** Returns a datagram with the header fields that an eavesdropper knows, and an invented session. */
async function forgeDatagram(session: ClusterSession, node: string, link: number): Promise<Uint8Array> {
  const ring = await ringOf(session, node);
  const members = ring?.membership.configuration.members ?? [];
  const recipient = members.find(({ name }) => name === node)?.node;
  const sender = members.find(({ name }) => name !== node)?.node;
  const [key] = await readKeyFile(join(session.lab.directory.diskOf(node), 'etc-nyx', 'cluster.key'));
  assert(ring && recipient && sender && key, 'both nodes must be members');
  const clusterTag = createHash('sha256').update(`nyx cluster ${ring.cluster}`).digest().subarray(0, 4);
  const header = { link, sender, recipient, clusterTag, keyId: keyIdOf(key), session: randomBytes(16), counter: 1 };
  return Buffer.concat([encodeHeader(header)], 1200);
}

/** Reads a node's counters. They are `NaN` if the node is off. */
async function sample(session: ClusterSession, node: string) {
  const script = `pid=$(ss -Huanp | grep -m1 -oP ':290 .*pid=\\K[0-9]+'); echo $pid
    sed 's/.*) //' /proc/$pid/stat | awk '{ print ($12 + $13) * 10 }'
    awk '/realtime timeout/ { print $4 / 1000 }' /proc/$pid/limits
    awk '/^Udp: [0-9]/ { print $2 + $4 }' /proc/net/snmp`;
  const result = await session.lab.exec(node, ['sh', '-c', script]).catch(() => null);
  const [pid = NaN, cpuMs = NaN, limitMs = NaN, arrived = NaN] = result?.stdout.split('\n').map(Number) ?? [];
  const ring = await ringOf(session, node);
  const { gathers = NaN, datagramsReceived: read = NaN } = ring?.statistics ?? {};
  return { pid, cpuMs, limitMs: ring?.realtime.active ? limitMs : 0, arrived, read, gathers };
}

async function measureFlood(session: ClusterSession, { flood, forgesHeader }: FloodOptions, rate: number) {
  const node = await session.activeNode();
  const payload = forgesHeader ? await forgeDatagram(session, node, flood.links[0] ?? 0) : Buffer.from('x');
  const lastEvent = (await session.status())?.lastEvent ?? 0;
  const linesBefore = session.nodes.map((each) => logLinesOf(session, each).length);
  const before = await sample(session, node);
  assert(before.limitMs > 0, 'the ring must have real-time priority and a real-time limit; run as root');
  const sentPerSecond = await sendFlood(session, { ...flood, node, rate, payload, isRealtime: true });
  await pause(AFTERMATH_MS);
  const after = await sample(session, node);
  const perSecond = (counter: keyof typeof after) => Math.round((after[counter] - before[counter]) / flood.seconds);
  const events = await session.eventsAfter(lastEvent);
  const count = (wanted: (typeof events)[number]['kind']) => events.filter(({ kind }) => kind === wanted).length;
  const logs = session.nodes.map((each, index) => logLinesOf(session, each).slice(linesBefore[index]));
  for (const line of logs.flatMap((lines) => lines.slice(0, LINES_SHOWN))) process.stderr.write(`${line}\n`);
  const harm = {
    crashed: after.pid !== before.pid,
    // The kernel raises the soft limit each time it sends SIGXCPU.
    reachedRealtimeLimit: after.limitMs > before.limitMs,
    fencings: count('fencing-started'),
    nodesLost: count('node-lost'),
    membershipChanges: after.gathers - before.gathers,
  };
  return {
    ...flood,
    sentPerSecond,
    arrivedPerSecond: perSecond('arrived'),
    readPerSecond: perSecond('read'),
    ringCpuPercent: perSecond('cpuMs') / 10,
    realtimeLimitMs: before.limitMs,
    ...harm,
    linksDown: count('link-down'),
    logLines: logs.flat().length,
    survived: !Object.values(harm).some(Boolean),
  };
}

async function runFloods(directory: LabDirectory, options: FloodOptions): Promise<boolean> {
  const cluster = { nodes: 2, fencingTakesSeconds: 0 };
  const configuration = `${clusterConfiguration(cluster)}\n${options.setting ?? ''}\n`;
  const session = await ClusterSession.begin(directory, { ...cluster, configuration, owned: true });
  await session.untilServing();
  await session.watch.end();
  let hasSurvived = true;
  for (const rate of options.rates) {
    const result = await measureFlood(session, options, rate);
    process.stdout.write(`${JSON.stringify(result)}\n`);
    if (result.crashed || result.fencings > 0) return false;
    hasSurvived &&= result.survived;
  }
  return hasSurvived;
}

let options: FloodOptions;
try {
  options = parseFloodOptions();
} catch (error) {
  process.stderr.write(`${(error as Error).message}. See pnpm bench flood --help\n`);
  process.exit(2);
}
if (options.wantsHelp) process.stdout.write(HELP);
else {
  await requirePackages({ ask: false });
  process.exit((await withOwnLab('flood', (directory) => runFloods(directory, options))) ? 0 : 1);
}

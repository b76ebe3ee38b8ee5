/** `pnpm bench hostile`: attacks the API port of the passive node in a two-node lab, and fails over to that node. */
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { assert } from '@nyx/foundation';
import { ClusterSession } from '../lab/cluster-session.ts';
import { DEADLINE_MS, waitFor } from '../lab/deadline.ts';
import { layOutInstalled } from '../lab/installed-form.ts';
import type { LabDirectory } from '../lab/lab-directory.ts';
import { withOwnLab } from '../lab/ownership.ts';
import { requirePackages } from '../lab/packages.ts';

const HELP = `pnpm bench hostile: compare a failover on an idle node with one during an attack on its API port

  --seconds N   Duration of the attack before the failover (default: 60)
  --strict      Fail if the failover takes more than twice its idle time; use on an idle machine

The attack combines slow, huge, fragmented and reset HTTP/2 requests with floods of connections, bad tokens and
sign-ins. Prints a JSON line with the memory use every two seconds, and a summary. The attacker shares this machine's
CPUs with the nodes.

Exit status: 0 the manager survived and took over, 1 failure, 2 usage error.
`;
const SAMPLE_EVERY_MS = 2000;

const print = (line: object): void => void process.stdout.write(`${JSON.stringify(line)}\n`);

/** Returns the process ID and resident memory of a program, or zeros while it is not running. */
async function processOf({ lab }: ClusterSession, node: string, program: string) {
  const { stdout } = await lab.exec(node, ['sh', '-c', `ps -o pid=,rss= -p "$(pgrep -of '${program}[.]js')"`]);
  const [pid = 0, residentKiB = 0] = stdout.trim().split(/\s+/).map(Number);
  return { pid, mebibytes: Math.round(residentKiB / 1024) };
}

async function failoverMs(session: ClusterSession, node: string): Promise<number> {
  const { takeover } = await session.measureTakeover(node);
  assert(takeover.ok, 'the failover must succeed');
  return Math.round(takeover.detectionMs + takeover.fencingMs + takeover.startMs);
}

async function runAttack(directory: LabDirectory, seconds: number, isStrict: boolean): Promise<boolean> {
  const installed = await layOutInstalled();
  const session = await ClusterSession.begin(directory, { nodes: 2, fencingTakesSeconds: 0, owned: true, installed });
  await session.untilServing();
  const victim = await session.activeNode();
  const idleFailoverMs = await failoverMs(session, victim);
  await session.bringBack(victim);
  const api = session.lab.api(victim);
  await waitFor('the listener', DEADLINE_MS, async () => (await api.certificate().catch(() => null))?.address ?? null);
  const [managers, listeners] = [new Set<number>(), new Set<number>()];
  const startMs = performance.now();
  const elapsedSeconds = () => Math.round((performance.now() - startMs) / 1000);
  const sample = async (): Promise<void> => {
    const manager = await processOf(session, victim, 'nyx-manager');
    const listener = await processOf(session, victim, 'nyx-listener');
    managers.add(manager.pid);
    if (listener.pid !== 0) listeners.add(listener.pid);
    print({ seconds: elapsedSeconds(), managerMiB: manager.mebibytes, listenerMiB: listener.mebibytes });
  };
  await sample();
  const command = [process.execPath, join(import.meta.dirname, 'hostile-client.ts'), victim];
  const { stdin, stdout } = await session.lab.spawnIn('client', command, { stdio: ['pipe', 'pipe', 'inherit'] });
  assert(stdin && stdout, 'the attacker must have pipes');
  while (elapsedSeconds() < seconds) await pause(SAMPLE_EVERY_MS).then(sample);
  const attackedFailoverMs = await failoverMs(session, await session.activeNode());
  await sample();
  stdin.end();
  const connections = JSON.parse(await text(stdout)) as Record<string, number>;
  assert(Object.keys(connections).length > 0, 'the attacker must have reached the listener');
  print({
    idleFailoverMs,
    attackedFailoverMs,
    managerRestarts: managers.size - 1,
    listenerRestarts: listeners.size - 1,
    connections,
  });
  return managers.size === 1 && (!isStrict || attackedFailoverMs <= 2 * idleFailoverMs);
}

const { seconds, strict, ...others } = parseArgs({
  options: { seconds: { type: 'string', default: '60' } },
  strict: false,
}).values;
if (Object.keys(others).length > 0 || !/^\d+$/.test(String(seconds))) {
  process.stdout.write(HELP);
  process.exit(others.help || others.h ? 0 : 2);
}
await requirePackages({ ask: false });
const hasPassed = await withOwnLab('hostile', (directory) => runAttack(directory, Number(seconds), strict === true));
process.exit(hasPassed ? 0 : 1);

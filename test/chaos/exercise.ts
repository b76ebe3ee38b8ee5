/**
 * Runs the commands of the walkthrough in `docs/guides/containers.md`. Prints one line per check, and exits with status
 * 1 if any fails.
 *
 * Usage: `pnpm e2e containers`
 *
 * Has the same requirements as `pnpm e2e chaos`, plus the Docker Compose plugin.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { StatusView } from '@nyx/contract';
import { DEADLINE_MS, waitFor } from '../../tools/lab/deadline.ts';
import { requireCommand, runCommand } from '../../tools/lab/system-command.ts';
import { failureCount, report } from '../machines/findings.ts';
import { baseImage, DIRECTORY, startEngine } from './engine.ts';

const POLL_INTERVAL_MS = 1000;

process.chdir(join(import.meta.dirname, '..', '..'));
const COMMANDS = readFileSync('docs/guides/containers.md', 'utf8').match(/(?<=^|`)(docker|curl) [^#`\n]+/gm) ?? [];

const run = (line: string) => runCommand('sh', ['-c', line]);

/** Returns the first documented command that contains `words`. */
function documented(words: string): string {
  const line = COMMANDS.find((command) => command.includes(words));
  if (line === undefined) throw new Error(`docs/guides/containers.md has no command with "${words}"`);
  return line.trim();
}

async function type(words: string): Promise<string> {
  const { status, stdout, stderr } = await run(documented(words));
  if (status !== 0) throw new Error(`command exited with status ${status}: ${documented(words)}\n${stdout}${stderr}`);
  return stdout;
}

async function waitAndReport(sentence: string, look: () => Promise<boolean>): Promise<void> {
  const seen = async (): Promise<string> =>
    (await run('for node in primary secondary; do docker exec $node nyxctl status; done')).stdout;
  await waitFor(sentence, DEADLINE_MS, look, seen, POLL_INTERVAL_MS);
  report(sentence, true);
}

const answeredPings = async (): Promise<number> => (await run('docker logs client')).stdout.split('bytes from').length;

async function serves(node: string): Promise<void> {
  await waitAndReport(`${node} serves the page`, async () =>
    (await run(`${documented('curl')} -m 2`)).stdout.includes(`served by ${node}`),
  );
  const before = await answeredPings();
  await waitAndReport('the client still gets ping replies', async () => (await answeredPings()) > before);
}

const untilBothOnline = (links = 'up,up'): Promise<void> =>
  waitAndReport(`both nodes are online, with links ${links}`, async () => {
    const { status, stdout } = await run('docker exec primary nyxctl status --json');
    if (status !== 0) return false;
    const { nodes, settled } = JSON.parse(stdout) as StatusView;
    const states = nodes.flatMap((node) => node.links.map(({ state }) => state));
    return settled && nodes.every(({ state }) => state === 'online') && states.join() === links;
  });

async function exercise(): Promise<void> {
  await type('up --build');
  await untilBothOnline();
  await serves('primary');
  await type('kill primary');
  await serves('secondary');
  const events = await type('nyxctl events');
  report('the event log shows that primary was fenced', /primary\s+(was|counts\s+as)\s+fenced/.test(events));
  await type('start primary');
  await untilBothOnline();
  await type('network disconnect');
  await untilBothOnline('down,up');
  await type('network connect');
  await untilBothOnline();
  await serves('secondary');
  await type('docker pause');
  await serves('primary');
  await type('start secondary');
  await untilBothOnline();
  await type('nyxctl standby');
  await type('stop secondary');
  await serves('primary');
}

if ((await run('docker compose version')).status !== 0) {
  process.stderr.write('Docker Compose is missing. Install the compose plugin.\n');
  process.exit(3);
}
await requireCommand('deploy/package', []);
const endEngine = await startEngine(DIRECTORY);
try {
  process.env.BASE = baseImage();
  await exercise();
} catch (error) {
  report('the walkthrough completed', false, String(error));
} finally {
  await type('down --volumes').finally(endEngine);
}
process.exit(failureCount() > 0 ? 1 : 0);

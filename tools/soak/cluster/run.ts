/**
 * The long run: real daemons with the reference shape and a witness take random faults and operator commands.
 *
 *     pnpm soak cluster [--minutes N] [--seed N] [--only REGEX] [--output DIRECTORY]
 *     pnpm soak cluster --summarize DIRECTORY
 *
 * Needs root. Prints its progress and a summary, and exits with 1 after a violation. `--only` selects steps by name. `--summarize` prints the summary of
 * an earlier run, even of one that was interrupted or is still running. `tools/lab/README.md` lists the checks.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { availableParallelism, loadavg } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { AddressWatch } from '../../lab/clients/address-watch.ts';
import { layOutInstalled } from '../../lab/installed-form.ts';
import { withOwnLab } from '../../lab/ownership.ts';
import { requirePackages } from '../../lab/packages.ts';
import { SeededNumbers } from '../../lab/seeded-numbers.ts';
import { LOGGED, NODES, SERVICE } from './configuration.ts';
import { RunRecord, type StepResult } from './record.ts';
import { SoakedCluster } from './soaked-cluster.ts';
import { endangeredBy, type Scene, STEPS, type Step } from './steps.ts';
import { summaryOf } from './summary.ts';
import { prepareSampling, takeSample } from './usage.ts';

/** After this share of the run, the daemons of one node and the witness are no longer restarted, so that leaks add up. */
const SPARING_FROM = 0.2;
/** Above this load per CPU, a node may be fenced because it got no CPU time. */
const OVERLOAD = 4;

const { values } = parseArgs({
  options: {
    minutes: { type: 'string', default: '120' },
    seed: { type: 'string', default: String(Date.now() % 1_000_000) },
    only: { type: 'string', default: '' },
    output: { type: 'string' },
    summarize: { type: 'string' },
  },
});

function numberOf(option: 'minutes' | 'seed'): number {
  if (/^\d+$/.test(values[option])) return Number(values[option]);
  process.stderr.write(`--${option} must be a whole number, but is "${values[option]}".\n`);
  process.exit(2);
}

const [durationMs, seed] = [60_000 * numberOf('minutes'), numberOf('seed')];
const selected = STEPS.filter(({ name }) => new RegExp(values.only).test(name));
if (selected.length === 0) {
  process.stderr.write(`--only matches no step. The steps are: ${STEPS.map(({ name }) => name).join('; ')}.\n`);
  process.exit(2);
}
const otherThan = (node: string): string => (node === NODES[0] ? NODES[1] : NODES[0]);

/** Returns the evidence that the service was disturbed since `sinceMs`, although the step must not disturb it. */
function needlessStops(step: Step, { cluster, active, peer }: Scene, sinceMs: number): readonly string[] {
  if (step.keepsService !== 'always' && !(step.keepsService === 'on-peer' && active === peer)) return [];
  const hasStopped = cluster.agent
    .entries()
    .some((entry) => entry.atMs >= sinceMs && entry.type === 'begin' && entry.resource === LOGGED.last);
  return hasStopped ? [`the service on ${active} was interrupted without need`] : [];
}

/** Runs one step and lets the cluster recover. `active` is null if it did not. */
async function perform(step: Step, scene: Scene): Promise<{ result: StepResult; active: string | null }> {
  const { cluster, serial } = scene;
  const sinceMs = Date.now();
  const violations: string[] = [];
  const note = (error: unknown): null => {
    violations.push(String(error));
    return null;
  };
  const losses = () => cluster.powerLosses.filter(({ atMs }) => atMs >= sinceMs);
  const addresses = await AddressWatch.on({
    nodes: NODES,
    spawnIn: (node, command, options) => cluster.lab.spawnIn(node, command, options),
    offAtMs: async (node) => losses().find((each) => each.node === node)?.atMs ?? null,
  }).catch(note);
  await step.run(scene).catch(note);
  const active = await cluster.recover().catch(note);
  if (active !== null) violations.push(...((await cluster.violations(active).catch(note)) ?? []));
  for (const pair of (await addresses?.overlaps()) ?? [])
    violations.push(`two nodes had the address: ${JSON.stringify(pair)}`);
  const [load = 0] = loadavg();
  const needless = losses()
    .filter(({ node }) => !endangeredBy(step, scene).includes(node))
    .map(({ node }) => `${node} was fenced or reset without need, at a load of ${Math.round(load)}`);
  const isOverloaded = load > OVERLOAD * availableParallelism();
  if (needless.length === 0) violations.push(...needlessStops(step, scene, sinceMs));
  if (!isOverloaded) violations.push(...needless);
  const seconds = Math.round((Date.now() - sinceMs) / 1000);
  return { result: { serial, name: step.name, seconds, violations, starved: isOverloaded ? needless : [] }, active };
}

/** Undoes whatever a failed step may have left, and reboots both nodes if that is not enough. Returns the active node. */
async function repair(cluster: SoakedCluster, record: RunRecord): Promise<string> {
  const resources = [SERVICE, 'res_ip', cluster.agent.idOf(LOGGED.data)];
  const lines = ['maintenance off', 'unstandby --all', ...resources.map((id) => `start ${id}`), 'cleanup'];
  for (const line of lines) await cluster.nyxctl(NODES[0], `${line} --no-wait`).catch(() => {});
  return cluster.recover().catch(async () => {
    record.say('rebooting both nodes');
    await Promise.all(NODES.map((node) => cluster.lab.kill(node)));
    cluster.agent.record({ atMs: Date.now(), type: 'managers-lost' });
    return cluster.recover();
  });
}

/**
 * Steps follow each other without a pause. The manager keeps bounded lists, such as the event log and the results of
 * commands, that take hundreds of steps to fill. Until then, their growth cannot be told from a leak.
 */
async function soak(cluster: SoakedCluster, record: RunRecord): Promise<void> {
  const random = new SeededNumbers(seed);
  const anyNode = (): string => NODES[random.below(NODES.length)] ?? '';
  const spared = anyNode();
  const startedMs = performance.now();
  const elapsedMs = () => performance.now() - startedMs;
  let active = await cluster.recover();
  // Drawing without replacement gives every kind of step its turn, even in a short run.
  const deck: Step[] = [];
  for (let serial = 1; elapsedMs() < durationMs;) {
    if (deck.length === 0) deck.push(...selected);
    const [step] = deck.splice(random.below(deck.length), 1) as [Step];
    const isSparing = values.only === '' && elapsedMs() > SPARING_FROM * durationMs;
    const [drawn, terminal] = [anyNode(), anyNode()];
    const victim = isSparing ? otherThan(spared) : drawn;
    const roles = { active, idle: otherThan(active), victim, peer: otherThan(victim), terminal };
    if (isSparing && (step.restartsWitness || endangeredBy(step, roles).includes(spared))) continue;
    record.say(`${serial} ${step.name} (victim ${victim}, active ${active}, load ${Math.round(loadavg()[0] ?? 0)})`);
    const outcome = await perform(step, { cluster, random, serial, ...roles });
    const { violations, starved } = outcome.result;
    for (const text of violations) record.say(`VIOLATION ${text}`);
    for (const text of starved) record.say(`STARVED ${text}`);
    if (violations.length + starved.length > 0) await record.saveEvidence(cluster, `step-${serial}`);
    record.add(outcome.result, await takeSample(cluster.lab.directory, await cluster.machines()));
    active = outcome.active ?? (await repair(cluster, record));
    serial += 1;
  }
}

/** Returns false if the run ended early, because the cluster could not be started or repaired. */
async function run(record: RunRecord): Promise<boolean> {
  await requirePackages({ ask: false });
  mkdirSync(record.path, { recursive: true });
  writeFileSync(join(record.path, 'steps.jsonl'), '');
  record.say(`seed ${seed}, ${values.minutes} minutes, recorded in ${record.path}`);
  const installed = await layOutInstalled();
  prepareSampling(installed);
  try {
    await withOwnLab('soak', async (directory) => {
      const cluster = await SoakedCluster.begin(directory, installed);
      await soak(cluster, record).finally(() => record.saveEvidence(cluster, 'end'));
    });
    return true;
  } catch (error) {
    record.say(`VIOLATION the run ended early: ${error instanceof Error ? error.stack : error}`);
    return false;
  }
}

const record = new RunRecord(
  resolve(values.summarize ?? values.output ?? join(import.meta.dirname, `../../../.cache/soak/${seed}`)),
);
const isComplete = values.summarize !== undefined || (await run(record));
const steps = record.steps();
const { lines, hasPassed } = summaryOf(
  steps.map(({ result }) => result),
  steps.map(({ sample }) => sample),
  !isComplete,
);
for (const line of lines) {
  if (values.summarize === undefined) record.say(line);
  else process.stdout.write(`${line}\n`);
}
process.exit(hasPassed ? 0 : 1);

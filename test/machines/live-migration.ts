/**
 * Tests live migration with `docs/guides/recipes/virtual-machine.md`: the unmodified `VirtualDomain` agent and a real
 * libvirt on each of three lab nodes. Prints one line per check, and exits with status 1 if any fails.
 *
 * Usage: `pnpm e2e migration [--tell] [SCENARIO...]`
 *
 * Needs root and takes about 15 minutes. Lists any packages that are missing. `--tell` prints the status and events
 * that an operator would see. They are also printed for a scenario that fails.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import type { StatusView } from '@nyx/contract';
import { nodesConfiguration } from '../../tools/lab/cluster-files.ts';
import { ClusterSession } from '../../tools/lab/cluster-session.ts';
import { DEADLINE_MS, waitFor } from '../../tools/lab/deadline.ts';
import { layOutInstalled } from '../../tools/lab/installed-form.ts';
import { LabDirectory } from '../../tools/lab/lab-directory.ts';
import { findProgram, missingPackages } from '../../tools/lab/packages.ts';
import { applyResources, recipe, runOn } from '../namespaces/support/recipes.ts';
import { failureCount, report } from './findings.ts';
import { GUEST, type Run, runsOn, SERVICE, startHypervisors } from './guest-nodes.ts';

const TOOLS = {
  libvirtd: 'libvirt-daemon',
  virsh: 'libvirt-clients',
  sshd: 'openssh-server',
  'qemu-system-x86_64': 'qemu-system-x86',
};
const POLL_INTERVAL_MS = 500;

/**
 * The documented virtual machine configuration, with a shorter stop timeout. The guest has no operating system to shut
 * down, so each stop uses almost the whole timeout. The timeout must still cover the 30 s for which libvirt can be busy
 * with an incoming migration.
 */
const DOCUMENT = recipe('virtual-machine').documents.join().replace('timeout: 90s', 'timeout: 45s');

interface Ends {
  readonly source: string;
  readonly target: string;
  /** The node that is neither source nor target. */
  readonly third: string;
}

interface Scenario {
  /** Triggers the migration. The default is a `move` request. */
  readonly begin?: (fixture: MigrationCluster, ends: Ends) => Promise<unknown>;
  /** Runs while the migration is in progress. */
  readonly meanwhile?: (fixture: MigrationCluster, ends: Ends) => Promise<unknown>;
  /** The transfer rate in MiB/s. At the default of 4, the migration takes about half a minute. */
  readonly speed?: number;
  /** Which node must be the DC in this scenario: the migration's source, its target, or the third node. */
  readonly dc?: keyof Ends;
  /** Set if the guest is allowed to be restarted instead of migrated. */
  readonly mayBoot?: true;
  /** The operation that the cluster status must list as failed after the scenario. No other failure is allowed. */
  readonly fails?: string;
  /** Set if the target may find the half-received guest, so that its monitor fails when libvirt discards that. */
  readonly mayFailOnTarget?: true;
}

const moveWithin =
  (timeout: string) =>
  async (fixture: MigrationCluster, { target, third }: Ends) => {
    await applyResources(fixture.session, DOCUMENT.replace('timeout: 10min', `timeout: ${timeout}`));
    await fixture.api(third).move(GUEST, target, null);
  };

const SCENARIOS: Readonly<Record<string, Scenario>> = {
  move: {},
  standby: { begin: (fixture, { source, third }) => fixture.api(third).standby([source], false, null) },
  shutdown: {
    begin: async (fixture, { source }) => void fixture.shutDown(source),
    meanwhile: (fixture) => fixture.shuttingDown,
  },
  'source-manager': { meanwhile: (fixture, { source }) => fixture.killManager(source), speed: 2 },
  // Without its client, libvirt sends all memory and leaves the guest paused on the source.
  'source-manager-switchover': {
    begin: moveWithin('45s'),
    meanwhile: async (fixture, { source }) => {
      await runOn(fixture.session, source, 'pkill -STOP -x virsh');
      await fixture.killManager(source);
    },
    mayBoot: true,
    fails: 'migrate_to',
  },
  'all-managers-switchover': {
    begin: moveWithin('45s'),
    meanwhile: async (fixture, ends) => {
      await runOn(fixture.session, ends.source, 'pkill -STOP -x virsh');
      await Promise.all(Object.values(ends).map(fixture.killManager));
    },
    mayBoot: true,
    fails: 'migrate_to',
    mayFailOnTarget: true,
  },
  'switchover-in-maintenance': {
    begin: moveWithin('45s'),
    meanwhile: async (fixture, { source, third }) => {
      await runOn(fixture.session, source, 'pkill -STOP -x virsh');
      await fixture.api(third).maintenance({ on: true, nodes: [], resources: [] }, null);
      await fixture.killManager(source);
      await fixture.session.untilStatus('a failure', 2 * DEADLINE_MS, ({ failures }) => failures.length > 0);
      await fixture.api(third).maintenance({ on: false, nodes: [], resources: [] }, { timeoutMs: DEADLINE_MS });
    },
    mayBoot: true,
    // The status shows the latest failure, and the probe after maintenance mode finds the unfinished migration.
    fails: 'monitor',
  },
  'target-manager': { meanwhile: (fixture, { target }) => fixture.killManager(target) },
  'dc-manager': { dc: 'third', meanwhile: (fixture, { third }) => fixture.killManager(third) },
  'dc-node': { dc: 'third', meanwhile: (fixture, { third }) => fixture.cutPower(third) },
  'source-node': { meanwhile: (fixture, { source }) => fixture.cutPower(source), mayBoot: true },
  'target-node': { meanwhile: (fixture, { target }) => fixture.cutPower(target), mayBoot: true, fails: 'migrate_to' },
  'target-shutdown': { meanwhile: (fixture, { target }) => fixture.shutDown(target), mayBoot: true },
  'target-standby': { meanwhile: (fixture, { target, third }) => fixture.api(third).standby([target], false, null) },
  cleanup: { meanwhile: (fixture, { third }) => fixture.api(third).cleanup(null, null, null) },
  parameter: {
    meanwhile: (fixture) => applyResources(fixture.session, DOCUMENT.replace('ssh }', 'ssh, migration_user: root }')),
    mayBoot: true,
  },
  timeout: {
    begin: moveWithin('10s'),
    mayBoot: true,
    fails: 'migrate_to',
  },
};

const guestIn = ({ resources }: StatusView) => resources.find(({ id }) => id === GUEST);

class MigrationCluster {
  readonly session: ClusterSession;
  shuttingDown: Promise<unknown> = Promise.resolve();
  readonly #powerCuts: { readonly node: string; readonly atMs: number }[] = [];

  constructor(session: ClusterSession) {
    this.session = session;
  }

  api = (node: string) => this.session.lab.api(node);

  killManager = (node: string): Promise<string> => runOn(this.session, node, 'pkill -9 -f nyx-manager');

  shutDown(node: string): Promise<unknown> {
    this.shuttingDown = this.session.lab.stop(node, 2 * DEADLINE_MS);
    return this.shuttingDown;
  }

  async cutPower(node: string): Promise<void> {
    await this.session.lab.kill(node);
    this.#powerCuts.push({ node, atMs: Date.now() });
  }

  get runs(): readonly Run[] {
    const cutsOf = (name: string) => this.#powerCuts.filter(({ node }) => node === name).map(({ atMs }) => atMs);
    const all = this.session.nodes.flatMap((node) => runsOn(this.session, node, cutsOf(node)));
    return all.toSorted((one, other) => one.fromMs - other.fromMs);
  }

  async nodesWithPower(): Promise<readonly string[]> {
    const { machines } = await this.session.lab.status();
    return this.session.nodes.filter((node) => machines.some(({ name, power }) => name === node && power === 'on'));
  }

  /** Returns the nodes on which libvirt lists the guest, even if it is paused or only partly migrated. */
  async holders(): Promise<readonly string[]> {
    const nodes = await this.nodesWithPower();
    const lists = await Promise.all(nodes.map((node) => runOn(this.session, node, 'virsh list --name')));
    return nodes.filter((_, index) => lists[index] === GUEST);
  }

  /** Waits until every powered-on node is a member and reports a settled cluster with the guest started. */
  async untilSettled(): Promise<StatusView> {
    const look = async (): Promise<StatusView | undefined> => {
      const [nodes, views] = [await this.nodesWithPower(), await this.session.statuses()];
      const isSettled = (view: StatusView): boolean =>
        view.settled &&
        guestIn(view)?.state === 'started' &&
        view.nodes.every(({ name, state }) =>
          (nodes.includes(name) ? ['online', 'standby'] : ['fenced', 'left']).includes(state),
        );
      return views.length === nodes.length && views.every(isSettled) ? views[0] : undefined;
    };
    return waitFor('a settled cluster', 2 * DEADLINE_MS, look, () => this.operatorView(0), POLL_INTERVAL_MS);
  }

  /** Powers on all nodes, ends standby, clears failures and applies the recipe again. */
  async reset(): Promise<StatusView> {
    const on = await this.nodesWithPower();
    for (const node of this.session.nodes) if (!on.includes(node)) await this.session.lab.start(node);
    const { seenBy } = await this.untilSettled();
    const wait = { timeoutMs: DEADLINE_MS };
    await this.api(seenBy).unstandby('all', wait);
    await this.api(seenBy).cleanup(null, null, wait);
    await applyResources(this.session, DOCUMENT);
    return this.untilSettled();
  }

  /** Returns the output of `nyxctl status` and `nyxctl why`, and the events after sequence number `since` if given. */
  async operatorView(since?: number): Promise<string> {
    const node = (await this.session.status())?.seenBy ?? (await this.nodesWithPower())[0] ?? '';
    const events = since === undefined ? '' : `; nyxctl events --since ${since}`;
    const { stdout, stderr } = await this.session.lab.exec(node, ['sh'], `nyxctl status; nyxctl why ${GUEST}${events}`);
    return stdout + stderr;
  }
}

/**
 * Chooses the source and target so that the DC has the role that the scenario requires. Moves the guest off the DC
 * first if necessary.
 */
async function chooseNodes(fixture: MigrationCluster, { dc: part }: Scenario): Promise<Ends> {
  let status = await fixture.reset();
  const dc = status.dc ?? '';
  const others = (node: string) => fixture.session.nodes.filter((each) => each !== node);
  if (part === 'third' && guestIn(status)?.node === dc) {
    await runOn(fixture.session, dc, `virsh migrate-setspeed ${GUEST} 1000`);
    await fixture.api(dc).move(GUEST, others(dc)[0] ?? '', { timeoutMs: DEADLINE_MS });
    status = await fixture.untilSettled();
  }
  const source = guestIn(status)?.node ?? '';
  const [one = '', other = ''] = others(source);
  return part === 'third' && one === dc ? { source, target: other, third: one } : { source, target: one, third: other };
}

async function runScenario(
  fixture: MigrationCluster,
  name: string,
  scenario: Scenario,
  isVerbose: boolean,
): Promise<void> {
  const ends = await chooseNodes(fixture, scenario);
  const { source, target, third } = ends;
  const [runsBefore, since] = [fixture.runs.length, (await fixture.api(third).status()).lastEvent];
  await runOn(fixture.session, source, `virsh migrate-setspeed ${GUEST} ${scenario.speed ?? 4}`);
  await (scenario.begin?.(fixture, ends) ?? fixture.api(third).move(GUEST, target, null));
  const isSending = async () =>
    /Data processed: +[1-9]/.test(await runOn(fixture.session, source, `virsh domjobinfo ${GUEST}`));
  await waitFor('a migration', DEADLINE_MS, isSending, () => fixture.operatorView(since), POLL_INTERVAL_MS);
  await scenario.meanwhile?.(fixture, ends);
  if (isVerbose)
    process.stdout.write(
      `\n== ${name}, from ${source} to ${target}: during the migration\n${await fixture.operatorView()}`,
    );
  const powered = await fixture.nodesWithPower();
  await waitFor(
    'the end of the migration',
    DEADLINE_MS,
    async () => (await fixture.holders()).length < 2,
    () => fixture.operatorView(since),
    POLL_INTERVAL_MS,
  );
  const status = await fixture.untilSettled();
  const failuresBefore = failureCount();

  const { runs } = fixture;
  const overlaps = runs.filter((run, index) => runs.slice(0, index).some(({ untilMs }) => untilMs > run.fromMs));
  report(`${name}: the guest never ran on two nodes`, overlaps.length === 0, overlaps.map(({ node }) => node).join());
  const places = [
    await fixture.holders(),
    runs.filter(({ untilMs }) => untilMs === Infinity).map(({ node }) => node),
    guestIn(status)?.activeOn,
  ];
  const said = guestIn(status)?.node;
  report(
    `${name}: the guest runs only on the node that the status shows`,
    places.every((each) => each?.join() === said),
    said ?? '',
  );
  const domainState = await runOn(fixture.session, said ?? source, `virsh domstate ${GUEST}`);
  report(`${name}: the guest is not paused`, domainState === 'running', domainState);
  const later = runs.slice(runsBefore);
  if (!scenario.mayBoot) report(`${name}: the guest was not restarted`, !later.some(({ isBoot }) => isBoot));
  if (!scenario.mayBoot) report(`${name}: the guest migrated`, later.length > 0);
  const failed = status.failures
    .filter(({ node, operation }) => !(scenario.mayFailOnTarget && node === target && operation === 'monitor'))
    .map(({ operation }) => operation)
    .join();
  report(
    `${name}: the status has ${scenario.fails ? `a failed ${scenario.fails}` : 'no failure'}`,
    failed === (scenario.fails ?? ''),
    failed,
  );
  report(`${name}: no additional node was powered off`, (await fixture.nodesWithPower()).length === powered.length);
  if (isVerbose || failureCount() > failuresBefore)
    process.stdout.write(`== ${name}: afterwards\n${await fixture.operatorView(since)}`);
}

async function main(): Promise<number> {
  const { values, positionals } = parseArgs({ options: { tell: { type: 'boolean' } }, allowPositionals: true });
  if (!positionals.every((name) => name in SCENARIOS)) {
    process.stderr.write(`Unknown scenario. Choose from: ${Object.keys(SCENARIOS).join(' ')}\n`);
    return 2;
  }
  const tools = Object.entries(TOOLS).flatMap(([program, name]) => (findProgram(program) === null ? [name] : []));
  const missing = [...missingPackages(), ...tools];
  const refusals = [
    ...(process.getuid?.() === 0 ? [] : ['This test must be run as root.']),
    ...(missing.length > 0
      ? [`Packages are missing. Run: apt-get install --no-install-recommends ${missing.join(' ')}`]
      : []),
  ];
  if (refusals.length > 0) {
    process.stderr.write(`${refusals.join('\n')}\n`);
    return 3;
  }
  const parent = mkdtempSync(join(tmpdir(), 'nyx-migration-'));
  const cluster = { nodes: 3, fencingTakesSeconds: 0 };
  const session = await ClusterSession.begin(new LabDirectory(join(parent, 'lab')), {
    ...cluster,
    configuration: nodesConfiguration(cluster),
    service: SERVICE,
    installed: await layOutInstalled(),
    owned: true,
  });
  try {
    await startHypervisors(session);
    await session.untilStatus('all nodes online', DEADLINE_MS, ({ nodes }) =>
      nodes.every(({ state }) => state === 'online'),
    );
    await applyResources(session, DOCUMENT);
    const fixture = new MigrationCluster(session);
    for (const [name, scenario] of Object.entries(SCENARIOS)) {
      if (positionals.length === 0 || positionals.includes(name))
        await runScenario(fixture, name, scenario, values.tell === true);
    }
  } catch (error) {
    report('the test completed', false, String(error));
  }
  await session.end();
  rmSync(parent, { recursive: true, force: true });
  return failureCount() > 0 ? 1 : 0;
}

process.exit(await main());

/**
 * Takes the recipe of a service on the cluster's file system through a switchover, a reboot, a power cut and the return of
 * the host. It works on hosts with systemd and on guests, and throws at the first failed check.
 */
import assert from 'node:assert/strict';
import type { Examination, HostFinding, JournalEntry, StandbyCheck, StatusView } from '@nyx/contract';
import { parse, stringify } from 'yaml';
import { waitFor } from '../../../../tools/lab/deadline.ts';
import { commandLinesIn } from '../../../documentation/command-lines.ts';
import type { Recipe } from '../../support/recipes.ts';

const POLL_MS = 1000;
/** A move can take minutes in guests on a busy machine. */
const LONG_TIMEOUT = '--timeout 7min';
/** The agents of these recipes for which a standby has a check. */
const CHECKED_AGENTS = /^systemd:|:(?:Filesystem|IPaddr2)$/;

export interface Host {
  readonly name: string;
  must(commands: string): Promise<string>;
  powerOff(): Promise<void>;
}

/** Two hosts with fencing, whose resource `data-files` mounts `/srv/nyx`. */
export interface Cluster<H extends Host> {
  readonly hosts: readonly [H, H];
  readonly deadlineMs: number;
  /** Returns the answer of the host's API, or `null`. */
  get<Answer>(host: H, path: string): Promise<Answer | null>;
  /** Sends a request without a body, and answers like {@link get}. */
  post<Answer>(host: H, path: string): Promise<Answer | null>;
  /** Shuts the host down for a reboot. It may stay off until {@link boot}. */
  reboot(host: H): Promise<void>;
  boot(host: H): Promise<void>;
  report(passed: string): void;
}

export interface Service {
  /** Runs the recipe's commands that come before its resources. */
  setUp(page: Recipe, active: Host, idle: Host): Promise<void>;
  startClient?(page: Recipe): Promise<void>;
  /** Waits until the service makes progress on `active`, and checks all its work so far. */
  check(active: Host): Promise<void>;
  /** A command whose output changes when the service restarts. */
  readonly identity: string;
  /** Checks the recipe's further promises, after the common faults. */
  finish(active: Host, idle: Host): Promise<void>;
}

/** Returns a command that writes `text` to a file. */
export const writeCommand = (path: string, text: string, mode = '644'): string =>
  `echo ${Buffer.from(text).toString('base64')} | base64 -d | install -D -m ${mode} /dev/stdin ${path}`;

/** Waits for further acknowledged writes, and checks that the file at `path` has every acknowledged line. */
export async function checkWrites(
  active: Host,
  path: string,
  acknowledged: () => Promise<readonly string[]>,
  deadlineMs: number,
): Promise<void> {
  const before = (await acknowledged()).length;
  await waitFor(
    'further acknowledged writes',
    deadlineMs,
    async () => (await acknowledged()).length > before + 2,
    undefined,
    POLL_MS,
  );
  const expected = await acknowledged();
  const stored = new Set((await active.must(`cat ${path}`)).split('\n'));
  assert.deepEqual(
    expected.filter((line) => !stored.has(line)),
    [],
    'acknowledged writes were lost',
  );
}

export async function untilStatus<H extends Host>(
  cluster: Cluster<H>,
  host: H,
  what: string,
  holds: (status: StatusView) => boolean,
): Promise<StatusView> {
  const probe = async (): Promise<StatusView | null> => {
    const status = await cluster.get<StatusView>(host, 'status');
    return status?.settled && holds(status) ? status : null;
  };
  return waitFor(what, cluster.deadlineMs, probe, () => host.must('nyxctl status; nyxctl events'), POLL_MS);
}

const isRedundant = ({ nodes, takeoverGaps, replicas }: StatusView): boolean =>
  nodes.every(({ state }) => state === 'online') &&
  takeoverGaps?.length === 0 &&
  replicas.every(({ disk, connection }) => disk === 'UpToDate' && connection === 'Connected');

const runsOn = (host: Host, { resources }: StatusView): boolean =>
  resources.every(({ instances, state, node }) => instances !== null || (state === 'started' && node === host.name));

export async function eventsOn<H extends Host>(
  cluster: Cluster<H>,
  host: H,
  after = 0,
): Promise<readonly JournalEntry[]> {
  const ask = () => cluster.get<{ events: JournalEntry[] }>(host, `events?format=json&after=${after}`);
  return (await waitFor('the event log', cluster.deadlineMs, ask, undefined, POLL_MS)).events;
}

/** Applies the configuration `base` with the resources and constraints of `document` added. */
export async function addResources(host: Host, base: string, document: string): Promise<void> {
  const [current, added] = [base, document].map((text) => parse(text));
  const resources = { ...current.resources, ...added.resources };
  const constraints = [...(current.constraints ?? []), ...(added.constraints ?? [])];
  await host.must(writeCommand('/run/next.yaml', stringify({ ...current, resources, constraints })));
  await host.must(`nyxctl config apply /run/next.yaml ${LONG_TIMEOUT}`);
}

/** Checks now, and fails if any node finds a fault in a resource that it would take over, or a file that differs. */
export async function expectReadyStandby(host: Host): Promise<void> {
  const { findings }: Examination = JSON.parse(await host.must('nyxctl doctor --json || true'));
  const isOfStandby = ({ kind }: HostFinding) =>
    /^(standby-broken|files-differ|job-failed|.*_CONSTRAINTS?)$/.test(kind);
  assert.deepEqual(findings.filter(isOfStandby), []);
}

/**
 * Fails unless `idle` passes the check of each resource on `active`, and the status has no problem.
 * `nyxctl doctor` alone would also find nothing if no check had run.
 */
async function expectCheckedStandby<H extends Host>(cluster: Cluster<H>, active: H, idle: H): Promise<void> {
  const { resources } = await untilStatus(cluster, active, `${idle.name} can take over`, isRedundant);
  const expected = resources.filter(({ node, agent }) => node === active.name && CHECKED_AGENTS.test(agent));
  let checks: readonly StandbyCheck[] = [];
  // On a busy machine, a check can time out.
  const haveAllPassed = async (): Promise<boolean> => {
    checks = (await cluster.post<{ checks: StandbyCheck[] }>(active, 'checks'))?.checks ?? [];
    assert.deepEqual(
      checks.filter(({ result }) => result === 'failed'),
      [],
    );
    return expected.every(({ id }) => checks.some(({ resource, result }) => resource === id && result === 'passed'));
  };
  await waitFor(
    `the checks of ${idle.name}`,
    cluster.deadlineMs,
    haveAllPassed,
    async () => stringify(checks),
    POLL_MS,
  );
  await expectReadyStandby(active);
  await untilStatus(cluster, active, 'a status without problems', ({ verdict }) => verdict.problems.length === 0);
  cluster.report(`${idle.name} has checked ${checks.map(({ resource }) => resource).join(', ')}, and gets no warning`);
}

export async function testService<H extends Host>(cluster: Cluster<H>, page: Recipe, service: Service): Promise<void> {
  const { hosts } = cluster;
  const initial = await untilStatus(
    cluster,
    hosts[0],
    'the file system is mounted',
    (status) => isRedundant(status) && hosts.some((host) => runsOn(host, status)),
  );
  const [first, second] = runsOn(hosts[0], initial) ? hosts : [hosts[1], hosts[0]];
  let seq = (await eventsOn(cluster, first)).at(-1)?.seq;

  /** Checks the service, and the events since the last call. Returns those events. */
  async function check(after: string, active: H, fenced?: H): Promise<readonly JournalEntry[]> {
    await untilStatus(cluster, active, `the service on ${active.name} after ${after}`, (status) =>
      runsOn(active, status),
    );
    await service.check(active);
    const events = await eventsOn(cluster, active, seq);
    seq = events.at(-1)?.seq ?? seq;
    const failures = events.filter(({ kind }) => ['operation-failed', 'failure', 'multiple-active'].includes(kind));
    assert.deepEqual(
      failures.map(({ message }) => message),
      [],
    );
    const targets = events.filter(({ kind }) => kind === 'fencing-succeeded').map(({ node }) => node);
    assert.deepEqual(targets, fenced ? [fenced.name] : []);
    cluster.report(`after ${after}, the service works on ${active.name}, and no healthy host was fenced`);
    return events;
  }

  async function checkReturn(host: H, active: H): Promise<void> {
    const identity = await active.must(service.identity);
    await cluster.boot(host);
    await untilStatus(cluster, active, `${host.name} can take over`, isRedundant);
    const events = await check(`the return of ${host.name}`, active);
    assert.deepEqual(
      events.filter(({ node, data }) => node === active.name && data.operation === 'stop'),
      [],
    );
    assert.equal(await active.must(service.identity), identity, 'the service was restarted');
  }

  await service.setUp(page, first, second);
  await addResources(first, await first.must('nyxctl config show'), page.documents.join(''));
  await service.startClient?.(page);
  await check('the setup', first);
  await expectCheckedStandby(cluster, first, second);
  await first.must(`${commandLinesIn(page.text).join(' && ')} ${LONG_TIMEOUT}`);
  await check('a switchover', second);
  await expectCheckedStandby(cluster, second, first);
  await cluster.reboot(second);
  await check('a reboot', first);
  await checkReturn(second, first);
  await first.powerOff();
  await check('a power cut', second, first);
  await checkReturn(first, second);
  await expectCheckedStandby(cluster, second, first);
  await service.finish(second, first);
  const warnings = await second.must('nyxctl config show >/run/now.yaml && nyxctl config check /run/now.yaml 2>&1');
  assert.doesNotMatch(warnings, /NYX_CONFIG_/);
}

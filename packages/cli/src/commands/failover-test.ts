/**
 * `failover test`: triggers a real failover. Power-cycles the node that runs the services through its fence device or
 * its watchdog, and measures the downtime that clients see.
 */
import { setTimeout as pause } from 'node:timers/promises';
import type { ApiClient } from '@nyx/api/client';
import { describeFailoverStep, type FailoverStep, type JournalEntry, type StatusView } from '@nyx/contract';
import { describeDuration, listed, marked, NyxError, printable } from '@nyx/foundation';
import {
  type ServiceWatch,
  serviceAddress,
  serviceAddressWords,
  serviceResponds,
  watchService,
} from '@nyx/foundation/service';
import { durationOption } from '../arguments/duration-option.ts';
import { UsageError } from '../arguments/usage-error.ts';
import { exitCodeOfOutcome, printMoves } from '../changes/change.ts';
import type { Command, CommandContext, GivenOptions } from '../command.ts';
import { EXIT, type ExitCode } from '../exit-code.ts';
import { confirmAction, YES } from '../terminal/confirmation.ts';
import { withProgress } from '../terminal/progress.ts';
import { powerLevelsOf } from './fence-measure.ts';

/** The default timeout of a failover test. The failover takes seconds, but the fenced host can take minutes to boot. */
const TIMEOUT_MS = 600_000;
/** How long the command waits for the DC to determine whether a takeover is possible. */
const TAKEOVER_CHECK_MS = 30_000;
/** How long an agent may take to score a replica after the loss of its primary. */
const LATE_PROMOTION_MS = 120_000;
const PROBE_INTERVAL_MS = 100;
/** URLs to try on a floating address if no service URL is given. */
const DEFAULT_URLS = ['http://HOST/', 'https://HOST/', 'tcp://HOST:22'] as const;

interface Plan {
  /** The node to power off. */
  readonly node: string;
  /** True if the node has no fence device, so that its watchdog resets it. */
  readonly usesWatchdog: boolean;
  readonly services: readonly string[];
  /** The resources whose failover is uncertain before the test, and so will be after it. */
  readonly uncertain: readonly string[];
  /** The service URL to probe during the test, or `null` if none was found. */
  readonly url: URL | null;
}

export interface FailoverTestOutcome {
  readonly node: string;
  readonly downtimeMs: number | null;
  /** True if the downtime was measured by probing the service as a client. */
  readonly measured: boolean;
  readonly slowest: FailoverStep | null;
  readonly rejoined: boolean;
  /** False if the node was back before another node took over. Such a test is not recorded as passed. */
  readonly tookOver: boolean;
  /** After a reset by the watchdog: how long the peer will wait for that watchdog from now on. */
  readonly takeoverMs: number | null;
  /** After a reset by the watchdog: the services run on the tested node again. */
  readonly backOnNode: boolean | null;
}

const refusal = (message: string, remedy?: string): NyxError =>
  new NyxError('NYX_CLUSTER_FAILOVER_TEST_REFUSED', message, remedy === undefined ? {} : { remedy });

const isThere = ({ state }: StatusView['nodes'][number]): boolean => state === 'online';

const takeoverMsOf = ({ witness }: StatusView, node: string): number | null =>
  witness?.nodes.find(({ name }) => name === node)?.takeoverMs ?? null;

/** Returns the non-clone resources that are active on `node`. Group members are represented by their group. */
const servicesOn = ({ resources }: StatusView, node: string): readonly string[] => [
  ...new Set(
    resources
      .filter(({ instances, activeOn }) => instances === null && activeOn.includes(node))
      .map(({ id, group }) => group ?? id),
  ),
];

function chosenNode(status: StatusView, given: string | undefined): string {
  const holders = status.nodes.map(({ name }) => name).filter((name) => servicesOn(status, name).length > 0);
  const [only, ...others] = holders;
  const inMaintenance = status.resources.filter(
    ({ state, node }) => state === 'maintenance' && (given === undefined ? only === undefined : node === given),
  );
  if (inMaintenance.length > 0) {
    const services = listed([...new Set(inMaintenance.map(({ id, group }) => group ?? id))]);
    throw refusal(
      `${services} would not fail over in maintenance mode`,
      marked`End maintenance mode first: [[nyxctl maintenance off]]`,
    );
  }
  if (given !== undefined) {
    const isPromoted = status.resources.some(({ instances }) =>
      instances?.some(({ node, role }) => node === given && role === 'Promoted'),
    );
    // If the cluster has only clones, any node may be tested.
    if (only === undefined || isPromoted || holders.includes(given)) return given;
    throw refusal(
      `no service is running on ${given}, so there is nothing to fail over`,
      `Specify ${holders.join(' or ')} instead.`,
    );
  }
  if (only === undefined) throw refusal('no service is running, so there is nothing to fail over');
  if (others.length > 0)
    throw new UsageError(`Services are running on ${listed(holders)}.`, 'Specify the node to power off.');
  return only;
}

/** The DC checks the takeover about a second after the witness has become ready, and refuses a test until then. */
async function statusAfterTakeoverCheck(context: CommandContext): Promise<StatusView> {
  const deadlineMs = performance.now() + TAKEOVER_CHECK_MS;
  for (;;) {
    const status = await context.api().status();
    const { witness, settled, takeoverGaps, resources } = status;
    const isUnchecked = takeoverGaps === null && resources.some(({ activeOn }) => activeOn.length > 0);
    const isPending = witness?.state === 'changing' || (witness?.state === 'ready' && (!settled || isUnchecked));
    if (!isPending || performance.now() > deadlineMs) return status;
    await pause(PROBE_INTERVAL_MS, undefined, { signal: context.signal });
  }
}

/** Throws if the cluster would refuse the test, so that the user is not asked to confirm it first. */
function checkTestPossible(status: StatusView, node: string, program: string): void {
  if (!status.fencing.enabled)
    throw refusal(
      `the cluster has no fencing, so it cannot power off ${node}`,
      marked`Add a fence device or a witness first. To test only a switchover: [[${program} standby ${node}]]`,
    );
  const gap = status.takeoverGaps?.find((each) => each.node === node && !each.uncertain);
  if (gap) throw refusal(`no other node can take over ${listed(gap.resources)}: ${gap.why}`);
  if (status.seenBy !== node) return;
  const other = status.nodes.find((each) => each.name !== node && isThere(each))?.name ?? 'another node';
  throw refusal(
    `the test would power off ${node}, where this command is running`,
    marked`Run it on ${other}: [[${program} failover test]]`,
  );
}

/**
 * Returns the URL to probe: the `--ask` value, else the first address under `clients` that responds, else the first
 * default URL on a floating address that responds.
 */
async function findService(api: ApiClient, options: GivenOptions): Promise<URL | null> {
  const given = options.value('ask');
  if (given !== null) {
    const url = serviceAddress(given);
    if (url === null) throw new UsageError(`Invalid value for --ask: ${given}.`, `Use ${serviceAddressWords()}.`);
    if (!(await serviceResponds(url))) throw refusal(`${given} is not responding, so the downtime cannot be measured`);
    return url;
  }
  const { floatingAddresses, readConfiguration } = await import('@nyx/config');
  const read = readConfiguration((await api.configuration()).document, 'the current configuration');
  if (!read.ok) return null;
  for (const { address } of read.configuration.clients) {
    const url = serviceAddress(address);
    if (url !== null && (await serviceResponds(url))) return url;
  }
  const addresses = floatingAddresses(read.configuration).map(({ address }) => address);
  for (const address of addresses) {
    const host = address.includes(':') ? `[${address}]` : address;
    for (const place of DEFAULT_URLS) {
      const url = new URL(place.replace('HOST', host));
      if (await serviceResponds(url)) return url;
    }
  }
  return null;
}

async function agree(context: CommandContext, plan: Plan, options: GivenOptions): Promise<boolean> {
  const { node, services, url, usesWatchdog } = plan;
  const { terminal } = context;
  const { seenBy, lastFailoverTest } = await context.api().status();
  terminal.note(
    usesWatchdog
      ? `${node} will be reset by its watchdog, without a shutdown. The test measures how long the reset takes.`
      : `${node} will be powered off without a shutdown, and powered on again once the fencing is verified.`,
  );
  terminal.note(`These services will be unavailable while they fail over: ${listed(services)}.`);
  if (lastFailoverTest?.downtimeMs != null)
    terminal.note(`The downtime in the last test was ${describeDuration(lastFailoverTest.downtimeMs)}.`);
  const from = context.isRemote ? 'from this host' : `from ${seenBy}`;
  terminal.note(
    url === null
      ? 'No service responds on a floating address. To measure the downtime, specify a URL with --ask.'
      : `Probing ${url} ${from}.`,
  );
  return confirmAction(context, options, usesWatchdog ? `Reset ${node}?` : `Power off ${node}?`);
}

/** Returns the slowest fencing, start or promote operation in `events`, if there is one. */
function slowestStep(events: readonly JournalEntry[]): FailoverStep | undefined {
  const steps = events.flatMap(({ kind, data, resource, node }): FailoverStep[] => {
    const { operation } = data;
    const durationMs = typeof data.durationMs === 'number' ? data.durationMs : 0;
    if (kind === 'fencing-succeeded') return [{ kind: 'fencing', subject: node ?? '', durationMs }];
    const isStep = kind === 'operation-finished' && (operation === 'start' || operation === 'promote');
    return isStep ? [{ kind: operation, subject: resource ?? '', durationMs }] : [];
  });
  return steps.toSorted((left, right) => right.durationMs - left.durationMs)[0];
}

/** Waits for a status that `holds` accepts. Returns false on timeout or Ctrl-C. */
async function awaitStatus(
  context: CommandContext,
  deadlineMs: number,
  holds: (status: StatusView) => boolean,
): Promise<boolean> {
  const stop = AbortSignal.any([
    context.signal,
    AbortSignal.timeout(Math.max(1, Math.ceil(deadlineMs - performance.now()))),
  ]);
  try {
    for await (const status of context.api().followStatus(stop)) if (holds(status)) return true;
  } catch (error) {
    if (!stop.aborted) throw error;
  }
  return false;
}

/** Waits until the node is online again and every service can fail over as before. */
const awaitReturn = (
  context: CommandContext,
  { node, usesWatchdog, uncertain }: Plan,
  deadlineMs: number,
): Promise<boolean> =>
  awaitStatus(context, deadlineMs, (status) => {
    if (usesWatchdog && status.witness?.state !== 'ready') return false;
    const rejoined = status.nodes.some((each) => each.name === node && isThere(each));
    const isRedundant = status.takeoverGaps?.every(
      (gap) => gap.uncertain && gap.resources.every((id) => uncertain.includes(id)),
    );
    return rejoined && status.settled && isRedundant === true;
  });

/** Waits for the resources of an uncertain failover, whose agent may permit a promotion only at its next monitor. */
async function startsLate(
  context: CommandContext,
  { uncertain }: Plan,
  down: readonly { readonly resource: string }[],
  deadlineMs: number,
): Promise<boolean> {
  const hasStarted = ({ settled, resources }: StatusView): boolean =>
    settled && down.every(({ resource }) => resources.some(({ id, state }) => id === resource && state === 'started'));
  return (
    uncertain.length > 0 &&
    awaitStatus(context, Math.min(deadlineMs, performance.now() + LATE_PROMOTION_MS), hasStarted)
  );
}

const failure = (message: string, remedy?: string): NyxError =>
  new NyxError('NYX_CLI_FAILOVER_TEST_FAILED', message, remedy === undefined ? {} : { remedy });

const REPORTED_CHARACTERS_MAX = 200;

/**
 * Records the failed test in the cluster and returns `error`. A failure to record it is ignored, because `error`
 * matters more.
 */
async function recordFailure(api: ApiClient, node: string, error: NyxError): Promise<NyxError> {
  const report = {
    downtimeMs: null,
    rejoined: false,
    failure: error.message.slice(0, REPORTED_CHARACTERS_MAX),
  };
  await api.reportFailoverTest(node, report).catch(() => {});
  return error;
}

const answersBy = (watch: ServiceWatch, deadlineMs: number): Promise<boolean> =>
  Promise.race([
    watch.nextAnswer().then(() => true),
    pause(Math.max(1, deadlineMs - performance.now()), false, { ref: false }),
  ]);

async function carryOut(context: CommandContext, plan: Plan, timeoutMs: number): Promise<FailoverTestOutcome> {
  const { node, url } = plan;
  const api = context.api();
  const deadlineMs = performance.now() + timeoutMs;
  const watch: ServiceWatch | null = url === null ? null : watchService(url, PROBE_INTERVAL_MS);
  let downtimeMs: number | null = null;
  let step: FailoverStep | undefined;
  let startedSeq = 0;
  try {
    const { acceptance, outcome } = await api.startFailoverTest(node, { timeoutMs });
    if (outcome?.settled !== true)
      throw await recordFailure(
        api,
        node,
        new NyxError('NYX_API_TIMED_OUT', `Timed out waiting for the failover from ${node}.`),
      );
    const { events } = await api.events(acceptance.seq);
    const givenUp = events.find(({ data }) => data.endsFailoverTest === true);
    if (givenUp)
      throw failure(
        givenUp.message,
        plan.usesWatchdog
          ? marked`A real failover from ${node} needs an operator until its watchdog works. Check \`nyxctl witness status\`, and repeat the test.`
          : marked`A real failover would fail too. Fix the fence device, run \`nyxctl cleanup\`, and repeat the test.`,
      );
    const down = outcome.blocked.filter(({ wasBefore }) => !wasBefore);
    const [blocked] = down;
    if (blocked && !(await startsLate(context, plan, down, deadlineMs)))
      throw await recordFailure(
        api,
        node,
        failure(`${blocked.resource} did not fail over from ${node}: ${blocked.why}`),
      );
    if (watch !== null && !(await answersBy(watch, deadlineMs)))
      throw await recordFailure(api, node, failure(`${url} has not responded since ${node} was powered off`));
    step = slowestStep(events);
    startedSeq = acceptance.seq;
  } finally {
    downtimeMs = watch?.end() ?? null;
  }
  const rejoined = await awaitReturn(context, plan, deadlineMs);
  const { events } = await api.events(startedSeq);
  // Clones that run everywhere have nothing to take over.
  const tookOver =
    plan.services.length === 0 || events.some(({ kind, data }) => kind === 'failover' && data.from === node);
  if (tookOver) await api.reportFailoverTest(node, { downtimeMs, ...(step && { slowest: step }), rejoined });
  const result = { node, downtimeMs, measured: watch !== null, slowest: step ?? null, rejoined, tookOver };
  if (!plan.usesWatchdog || !rejoined) return { ...result, takeoverMs: null, backOnNode: null };
  const status = await api.status();
  const takeoverMs = takeoverMsOf(status, node);
  return { ...result, takeoverMs, backOnNode: servicesOn(status, node).length > 0 };
}

function printResult({ terminal, program }: CommandContext, findings: FailoverTestOutcome): void {
  const { node, downtimeMs, slowest, rejoined, takeoverMs } = findings;
  const { good, bad, dim } = terminal.styles;
  terminal.print(
    downtimeMs === null
      ? 'The services are running again. The downtime is unknown because no service URL was probed.'
      : good(`The service was unavailable to clients for ${describeDuration(downtimeMs)}.`),
  );
  if (slowest) terminal.print(`Slowest step: ${printable(describeFailoverStep(slowest))}.`);
  if (takeoverMs !== null)
    terminal.print(
      `The watchdog reset ${node}. If ${node} fails, its peer takes over after ${describeDuration(takeoverMs)}.`,
    );
  if (!findings.tookOver)
    terminal.print(
      `No takeover was tested, because ${node} was back before another node took over. Delay its boot and repeat the test.`,
    );
  terminal.print(
    rejoined
      ? `${node} is back online and ready to take over.`
      : bad(`${node} is not back online, or not yet ready to take over. If it is still off, power it on manually.`),
  );
  terminal.print(
    dim(
      rejoined
        ? marked`Failover in the other direction, to ${node}, was not part of this test. To test it while another node runs the services, run on ${node}: [[nyxctl failover test]]`
        : marked`Next: [[${program} status]]`,
    ),
  );
}

/** The test has used only one of the node's devices. */
async function printUnmeasured({ api, terminal, program }: CommandContext, node: string): Promise<void> {
  const [, ...others] = await powerLevelsOf(api(), node);
  const devices = others.flatMap(({ device, isMeasured }) => (isMeasured ? [] : device));
  if (devices.length === 0) return;
  terminal.print(
    marked`The test did not use ${listed(devices)}. Put ${node} in standby, then run: [[${program} fence-device measure ${node}]]`,
  );
}

export const failoverTest: Command = {
  argumentsUsage: '[NODE]',
  options: {
    ...YES,
    ask: { value: 'URL', help: 'Service URL to probe: http://…, https://… or tcp://ADDRESS:PORT' },
    both: { help: 'After the test, move the services back to the tested node, without powering off a second node' },
    timeout: { value: 'DURATION', help: 'Maximum time to wait for the powered-off node to rejoin (default: 10min)' },
  },
  details: [
    'Powers off the node that runs the services through its fence device, as if it had crashed, and then powers it on again. ' +
      'The test is refused if no other node can take over. Run the command on a node that stays up.',
    'With a witness, a node without a fence device is reset by its watchdog instead. The test measures how long the reset takes, ' +
      'which usually shortens later failovers from that node.',
    'Recovery from a real crash takes longer than this test: the failure must be detected first, and a two-node cluster may delay ' +
      marked`fencing. \`nyxctl status\` shows the delay.`,
    'The service is probed ten times per second from the host that runs the command. Without --ask, the command uses an address ' +
      'under `clients` in the configuration, or else a floating address that responds.',
  ],
  examples: ['nyxctl failover test', 'nyxctl failover test --yes --ask http://192.168.2.235/'],
  async run(context, [given], options): Promise<ExitCode> {
    const api = context.api();
    const status = await statusAfterTakeoverCheck(context);
    const node = chosenNode(status, given);
    checkTestPossible(status, node, context.program);
    const services = servicesOn(status, node);
    const hasDevice = status.fencing.devices.some(({ targets }) => targets.includes(node));
    const usesWatchdog = !hasDevice && takeoverMsOf(status, node) !== null;
    const uncertain = status.takeoverGaps?.flatMap((gap) => (gap.uncertain ? gap.resources : [])) ?? [];
    const plan: Plan = { node, usesWatchdog, services, uncertain, url: await findService(api, options) };
    if (!(await agree(context, plan, options))) return EXIT.failed;
    const timeoutMs = durationOption(options, 'timeout', TIMEOUT_MS);
    const findings = await withProgress(context, () => carryOut(context, plan, timeoutMs), !options.has('json'));
    context.result(findings);
    printResult(context, findings);
    if (!findings.rejoined) return EXIT.timedOut;
    await printUnmeasured(context, node);
    return options.has('both') ? serveAgain(context, plan, timeoutMs) : EXIT.done;
  },
};

/** Moves the services back to the node that was powered off. */
async function serveAgain(context: CommandContext, { node, services }: Plan, timeoutMs: number): Promise<ExitCode> {
  for (const service of services) {
    // Skip a service that is already back on the node. It may have followed a resource that was moved earlier, such as
    // its disk.
    if (servicesOn(await context.api().status(), node).includes(service)) continue;
    const { outcome } = await context.api().move(service, node, { timeoutMs });
    const code = exitCodeOfOutcome(outcome);
    if (!outcome || code === EXIT.done) continue;
    printMoves(context, outcome);
    context.terminal.note(
      marked`The move of ${service} back to ${node} has not succeeded. Check: [[${context.program} status]]`,
    );
    return code;
  }
  context.terminal.print(
    `Moved ${listed(services)} back to ${node}. This was a normal move, not a second failover test.`,
  );
  return EXIT.done;
}

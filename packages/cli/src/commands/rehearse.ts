/**
 * `failover test`: triggers a real failover. Power-cycles the node that runs the services through its fence device, and
 * measures the downtime that clients see.
 */
import { setTimeout as pause } from 'node:timers/promises';
import type { ApiClient } from '@nyx/api/client';
import type { JournalEntry, StatusView } from '@nyx/crm/contract';
import { listed, NyxError, printable } from '@nyx/foundation';
import { asks, SERVICE_ADDRESS_WORDS, type ServiceWatch, serviceAddress, watchService } from '@nyx/foundation/service';
import type { Command, CommandContext, GivenOptions } from '../command.ts';
import { durationOption } from '../duration-option.ts';
import { EXIT, type ExitCode } from '../exit-code.ts';
import { showProgress } from '../progress.ts';
import { spokenDuration } from '../screens/text.ts';
import { UsageError } from '../usage-error.ts';

/** A failover takes seconds, but the fenced host can take minutes to boot. */
const TIMEOUT_MS = 600_000;
const ASK_EVERY_MS = 100;
/** URLs to try on a floating address if no service URL is given. */
const USUAL = ['http://HOST/', 'https://HOST/', 'tcp://HOST:22'] as const;

interface Plan {
  /** The node to power off. */
  readonly node: string;
  readonly services: readonly string[];
  /** The service URL to probe during the test, or `null` if none was found. */
  readonly url: URL | null;
}

export interface RehearsalFindings {
  readonly node: string;
  readonly downtimeMs: number | null;
  /** True if the downtime was measured by probing the service as a client. */
  readonly isMeasured: boolean;
  readonly slowest: string;
  readonly rejoined: boolean;
}

const refusal = (message: string, remedy?: string): NyxError =>
  new NyxError('NYX_CLUSTER_REHEARSAL_REFUSED', message, remedy === undefined ? {} : { remedy });

const isThere = ({ state }: StatusView['nodes'][number]): boolean => state === 'online';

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
  const leftAlone = status.resources.filter(
    ({ state, node }) => state === 'maintenance' && (given === undefined ? only === undefined : node === given),
  );
  if (leftAlone.length > 0) {
    const services = listed([...new Set(leftAlone.map(({ id, group }) => group ?? id))]);
    throw refusal(`nobody would take ${services} over during the maintenance`, 'End it first: nyxctl maintenance off');
  }
  if (given !== undefined) {
    const isPromoted = status.resources.some(({ instances }) =>
      instances?.some(({ node, role }) => node === given && role === 'Promoted'),
    );
    // If the cluster has only clones, any node may be tested.
    if (only === undefined || isPromoted || holders.includes(given)) return given;
    throw refusal(`no service runs on ${given}, so there is nothing to take over`, `Name ${holders.join(' or ')}.`);
  }
  if (only === undefined) throw refusal('no service runs, so there is nothing to take over');
  if (others.length > 0) throw new UsageError(`Services run on ${listed(holders)}.`, 'Name the node to switch off.');
  return only;
}

/** Throws if the cluster would refuse the test, so that the user is not asked to confirm it first. */
function refuseUseless(status: StatusView, node: string, program: string): void {
  const gap = status.takeoverGaps?.find((each) => each.node === node);
  if (gap) throw refusal(`no other node could take ${listed(gap.resources)} over: ${gap.why}`);
  if (status.seenBy !== node) return;
  const other = status.nodes.find((each) => each.name !== node && isThere(each))?.name ?? 'another node';
  throw refusal(
    `${node} is the node that would be switched off, and this command with it`,
    `On ${other}: ${program} rehearse`,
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
    if (url === null) throw new UsageError(`--ask ${given} is no address.`, `Write ${SERVICE_ADDRESS_WORDS}.`);
    if (!(await asks(url))) throw refusal(`${given} does not answer now, so nothing could be measured`);
    return url;
  }
  const { floatingAddresses, readConfiguration } = await import('@nyx/crm/configuration');
  const read = readConfiguration((await api.configuration()).document, 'the configuration in force');
  if (!read.ok) return null;
  for (const { address } of read.configuration.clients) {
    const url = serviceAddress(address);
    if (url !== null && (await asks(url))) return url;
  }
  const addresses = floatingAddresses(read.configuration).map(({ address }) => address);
  for (const address of addresses) {
    const host = address.includes(':') ? `[${address}]` : address;
    for (const place of USUAL) {
      const url = new URL(place.replace('HOST', host));
      if (await asks(url)) return url;
    }
  }
  return null;
}

async function agree(context: CommandContext, { node, services, url }: Plan, options: GivenOptions): Promise<boolean> {
  const { terminal } = context;
  const { seenBy, lastFailoverTest } = await context.api().status();
  terminal.note(`${node} loses its power now, without warning, and is switched on again once that is certain.`);
  terminal.note(`What runs there is taken over: ${listed(services)}. Clients are without it meanwhile.`);
  if (lastFailoverTest?.downtimeMs != null)
    terminal.note(`Last time that took ${spokenDuration(lastFailoverTest.downtimeMs)}.`);
  const from = context.isRemote ? 'from here' : `from ${seenBy}`;
  terminal.note(
    url === null
      ? 'Nothing answers at a floating address: name the service with --ask to measure it.'
      : `Asked is ${url} ${from}.`,
  );
  if (options.has('yes')) return true;
  if (terminal.confirm === null) throw new UsageError('Nobody is there to be asked.', 'If that is meant, add --yes.');
  return terminal.confirm(`Switch ${node} off?`);
}

/**
 * Describes the slowest fencing, start or promote operation in `events`, with its duration. Returns an empty string if
 * there is none.
 */
export function slowestPart(events: readonly JournalEntry[]): string {
  const parts = events.flatMap(({ kind, data, resource, node }): { readonly words: string; readonly ms: number }[] => {
    const ms = typeof data.durationMs === 'number' ? data.durationMs : 0;
    if (kind === 'fencing-succeeded') return [{ words: `switching ${node} off`, ms }];
    if (kind !== 'operation-finished' || typeof data.operation !== 'string') return [];
    return ['start', 'promote'].includes(data.operation) ? [{ words: `the ${data.operation} of ${resource}`, ms }] : [];
  });
  const [slowest] = parts.toSorted((left, right) => right.ms - left.ms);
  return slowest === undefined ? '' : `${slowest.words}, ${spokenDuration(slowest.ms)}`;
}

/** Waits until the node is online again and every service can fail over again. Returns false on timeout or Ctrl-C. */
async function awaitReturn(context: CommandContext, node: string, deadlineMs: number): Promise<boolean> {
  const stop = AbortSignal.any([
    context.signal,
    AbortSignal.timeout(Math.max(1, Math.ceil(deadlineMs - performance.now()))),
  ]);
  try {
    for await (const status of context.api().followStatus(stop)) {
      const rejoined = status.nodes.some((each) => each.name === node && isThere(each));
      if (rejoined && status.settled && status.takeoverGaps?.length === 0) return true;
    }
  } catch (error) {
    if (!stop.aborted) throw error;
  }
  return false;
}

const failure = (message: string, remedy?: string): NyxError =>
  new NyxError('NYX_CLI_REHEARSAL_FAILED', message, remedy === undefined ? {} : { remedy });

const REPORTED_CHARACTERS_MAX = 200;

/**
 * Records the failed test in the cluster and returns `error`. A failure to record it is ignored, because `error`
 * matters more.
 */
async function remembered(api: ApiClient, node: string, error: NyxError): Promise<NyxError> {
  const report = {
    downtimeMs: null,
    slowest: '',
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

async function carryOut(context: CommandContext, { node, url }: Plan, timeoutMs: number): Promise<RehearsalFindings> {
  const api = context.api();
  const deadlineMs = performance.now() + timeoutMs;
  const watch: ServiceWatch | null = url === null ? null : watchService(url, ASK_EVERY_MS);
  let downtimeMs: number | null = null;
  let slowest = '';
  try {
    const { acceptance, outcome } = await api.startFailoverTest(node, { timeoutMs });
    if (outcome?.settled !== true)
      throw await remembered(
        api,
        node,
        new NyxError('NYX_API_TIMED_OUT', `Nobody has taken over from ${node} in time.`),
      );
    const { events } = await api.events(acceptance.seq);
    const givenUp = events.find(({ data }) => data.endsRehearsal === true);
    if (givenUp)
      throw failure(
        givenUp.message,
        'A real takeover would fail too. Mend the device, type nyxctl cleanup, and rehearse again.',
      );
    const blocked = outcome.blocked.find(({ wasBefore }) => !wasBefore);
    if (blocked)
      throw await remembered(api, node, failure(`${blocked.resource} was not taken over from ${node}: ${blocked.why}`));
    if (watch !== null && !(await answersBy(watch, deadlineMs)))
      throw await remembered(api, node, failure(`${url} does not answer since ${node} was switched off`));
    slowest = slowestPart(events);
  } finally {
    downtimeMs = watch?.end() ?? null;
  }
  const rejoined = await awaitReturn(context, node, deadlineMs);
  await api.reportFailoverTest(node, { downtimeMs, slowest, rejoined });
  return { node, downtimeMs, isMeasured: watch !== null, slowest, rejoined };
}

function tell({ terminal, program }: CommandContext, findings: RehearsalFindings): void {
  const { node, downtimeMs, slowest, rejoined } = findings;
  const { good, bad, dim } = terminal.styles;
  terminal.print(
    downtimeMs === null
      ? 'The services were taken over. Nobody asked them meanwhile, so nobody knows what clients saw.'
      : good(`Clients were without the service for ${spokenDuration(downtimeMs)}.`),
  );
  if (slowest !== '') terminal.print(`Slowest was ${printable(slowest)}.`);
  terminal.print(
    rejoined
      ? `${node} is back and could take over again.`
      : bad(`${node} is not back, or could not take over yet. If it is off, switch it on by hand.`),
  );
  terminal.print(
    dim(
      rejoined
        ? `The other way round was not tried. For that, while another node serves, on ${node}: nyxctl failover test`
        : `Next: ${program} status`,
    ),
  );
}

export const rehearseFailover: Command = {
  summary: 'Try a real failover, and measure what clients see of it',
  argumentsUsage: '[NODE]',
  argumentCount: [0, 1],
  options: {
    yes: { help: 'Do not ask' },
    ask: { value: 'URL', help: 'What clients use: http://…, https://… or tcp://ADDRESS:PORT' },
    both: { help: 'Move the services back at the end; no second node is switched off' },
    timeout: { value: 'DURATION', help: 'Wait at most this long for the node to come back (10min)' },
    json: { help: 'Print the findings as JSON' },
  },
  details: [
    'The node that runs the services is switched off through its fence device, as if it had died, and on again. It is refused where no other ' +
      'node could take over. Type it on a node that stays.',
    'A node that dies by itself is also noticed first, and in a cluster of two its isolation may be held back: `status` says for how long.',
    'The service is asked ten times a second from where the command runs. Without --ask that is what the configuration has under `clients`, or a floating address, if one answers.',
  ],
  examples: ['nyxctl failover test', 'nyxctl failover test --yes --ask http://192.168.2.235/'],
  async run(context, [given], options): Promise<ExitCode> {
    const api = context.api();
    const status = await api.status();
    const node = chosenNode(status, given);
    refuseUseless(status, node, context.program);
    const services = servicesOn(status, node);
    const plan: Plan = { node, services, url: await findService(api, options) };
    if (!(await agree(context, plan, options))) return EXIT.failed;
    const progress = options.has('json') ? null : await showProgress(context);
    let findings: RehearsalFindings;
    try {
      findings = await carryOut(context, plan, durationOption(options, 'timeout', TIMEOUT_MS));
    } finally {
      await progress?.end();
    }
    if (options.has('json')) context.terminal.print(JSON.stringify(findings, null, 2));
    else tell(context, findings);
    if (!findings.rejoined) return EXIT.timedOut;
    return options.has('both') ? serveAgain(context, plan, options) : EXIT.done;
  },
};

/** Moves the services back to the node that was powered off. */
async function serveAgain(context: CommandContext, { node, services }: Plan, options: GivenOptions): Promise<ExitCode> {
  const timeoutMs = durationOption(options, 'timeout', TIMEOUT_MS);
  for (const service of services) {
    // The service may already have moved with the previous one, as a service does with its disk.
    if (servicesOn(await context.api().status(), node).includes(service)) continue;
    const { outcome } = await context.api().move(service, node, { timeoutMs });
    const isThereAgain = outcome?.moved.some(({ to }) => to === node) ?? false;
    if (!isThereAgain)
      throw refusal(`${service} did not come back to ${node}`, `See why: ${context.program} why ${service}`);
  }
  if (!options.has('json'))
    context.terminal.print(`${listed(services)} on ${node} again, by an orderly move: that was no second failover.`);
  return EXIT.done;
}

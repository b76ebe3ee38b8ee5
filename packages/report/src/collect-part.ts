/**
 * Collects this node's part of a report. The data comes from files wherever possible, so that it needs no daemon and
 * costs the daemons no time. Secrets are redacted here, and so never leave the node.
 */
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { readdir, readFile, stat } from 'node:fs/promises';
import { arch, freemem, hostname, loadavg, release, uptime } from 'node:os';
import { join } from 'node:path';
import { type ApiClient, createApiClient } from '@nyx/api/client';
import { Redactor } from '@nyx/config/redactor';
import type { Examination, StatusView } from '@nyx/contract';
import { readStoredCluster, type StoredCluster } from '@nyx/crm/stored-cluster';
import { VERSION } from '@nyx/foundation/version';
import type { RingStatus } from '@nyx/membership/client';
import { recordFiles } from './contract.ts';
import { byRecordTime, ifAbsent, LOG_CHARACTERS_MAX, readRecordFiles, readSystemJournal } from './log-sources.ts';
import {
  errorReason,
  isInRange,
  type LogRecord,
  type NodePart,
  type NodePaths,
  type TimeRange,
  withTimeLimit,
} from './part.ts';
import { STATE_FILE, savedState } from './saved-state.ts';
import { stepSentence } from './step-sentences.ts';

const CONFIGURATION_CHARACTERS_MAX = 2 * 2 ** 20;
const JOURNALD_DIRECTORY = '/run/systemd/journal';

export interface PartOptions {
  readonly paths: NodePaths;
  readonly range: TimeRange;
  readonly clockMs: number;
  /** The time limit for each source. */
  readonly limitMs: number;
  /** The status of the local ring, or `null` if nyxd does not respond. */
  readonly ring: RingStatus | null;
  /** Runs `doctor`, or is `null` if another node does. */
  readonly examine: ((api: ApiClient) => Promise<Examination>) | null;
}

/** Returns the redacted part. A source that fails or takes too long becomes one of the part's gaps. */
export const collectPart = (options: PartOptions): Promise<NodePart> => new Collection(options).run();

class Collection {
  readonly #options: PartOptions;
  readonly #redactor = new Redactor();
  readonly #files: NodePart['files'] = [];
  readonly #gaps: string[] = [];

  constructor(options: PartOptions) {
    this.#options = options;
  }

  async run(): Promise<NodePart> {
    const { paths, ring, clockMs } = this.#options;
    const { membership, traffic } = recordFiles(paths.stateDirectory);
    const api = createApiClient({ socketPath: join(paths.runDirectory, 'api.sock'), user: 'report' }, '');
    // On a busy host, this low-priority process can itself cause the request to time out. So it asks before it starts
    // other work, and twice.
    const status = await this.#attempt("The manager's status", () => api.status().catch(() => api.status()));
    const [stored, document, log, system, steps] = await Promise.all([
      this.#attempt('The stored cluster state', () => readStoredCluster(join(paths.stateDirectory, 'manager'))),
      this.#attempt('The configuration file', () => readFile(paths.configurationFile, 'utf8')),
      this.#attempt('The log', () => this.#readLog()),
      this.#attempt('The log of the kernel and systemd', () => this.#readJournal('_TRANSPORT=kernel', '+', '_PID=1')),
      this.#attempt('The black box', () => readRecordFiles([traffic, membership])),
    ]);
    const knowsSecrets = await this.#attempt('The logs, which cannot be redacted without the secrets,', () =>
      this.#learnSecrets(stored, document),
    );
    const [events] = await Promise.all([this.#events(status && api, stored), this.#examine(api, status)]);
    this.#addJson('status.json', status);
    this.#addJson('ring.json', ring);
    this.#addJson('versions.json', await versions());
    await this.#addConfigurations(stored, document);
    const { configuration, absent = [], self } = ring?.membership ?? {};
    const names = new Map([...(configuration?.members ?? []), ...absent].map(({ node, name }) => [node, name]));
    if (steps?.length === 0) this.#gaps.push(`The black box is empty. Check that ${membership} is writable.`);
    return {
      node: self?.name ?? hostname(),
      version: VERSION,
      clockMs,
      storedSeq: stored?.events.at(-1)?.seq ?? 0,
      events: this.#redactor.data(events),
      log: this.#newest('The log', knowsSecrets && log),
      system: this.#newest('The log of the kernel and systemd', knowsSecrets && system),
      steps: this.#newest(
        'The black box',
        steps?.map(({ atMs, text }) => ({ atMs, text: stepSentence(text, names) })) ?? null,
      ),
      files: this.#files,
      gaps: this.#redactor.data(this.#gaps),
    };
  }

  async #attempt<Result>(source: string, read: () => Result | Promise<Result>): Promise<Result | null> {
    try {
      return await withTimeLimit(Promise.resolve(read()), this.#options.limitMs);
    } catch (error) {
      this.#gaps.push(`${source} could not be collected: ${errorReason(error)}.`);
      return null;
    }
  }

  #addJson(name: string, data: unknown): void {
    if (data !== null) this.#files.push({ name, text: `${JSON.stringify(this.#redactor.data(data), null, 2)}\n` });
  }

  async #learnSecrets(stored: StoredCluster | null, document: string | null): Promise<true> {
    const { secretsDirectory } = this.#options.paths;
    for (const credential of stored?.credentials ?? []) this.#redactor.addSecret(credential);
    for (const revision of stored?.revisions ?? []) this.#redactor.addConfiguration(revision.document);
    this.#redactor.addConfiguration(document ?? '');
    for (const name of await readdir(secretsDirectory).catch(ifAbsent([]))) {
      const path = join(secretsDirectory, name);
      if ((await stat(path).catch(ifAbsent(null)))?.isFile()) this.#redactor.addSecret(await readFile(path, 'utf8'));
    }
    return true;
  }

  async #readJournal(...matches: readonly string[]): Promise<LogRecord[]> {
    const { range, limitMs } = this.#options;
    if (!existsSync(JOURNALD_DIRECTORY)) throw new Error('this host does not run journald');
    return readSystemJournal(matches, range, limitMs);
  }

  async #readLog(): Promise<LogRecord[]> {
    const { paths, range } = this.#options;
    const { ring, manager } = recordFiles(paths.stateDirectory);
    const written = await readRecordFiles([ring, manager]);
    const journal = existsSync(JOURNALD_DIRECTORY)
      ? ((await this.#attempt('The journal of nyxd', () => this.#readJournal('--unit=nyxd.service'))) ?? [])
      : [];
    const records = [...written, ...journal].filter(({ atMs }) => isInRange(range, atMs)).sort(byRecordTime);
    if (records.length === 0) this.#gaps.push('The log has no lines in the time range.');
    return records;
  }

  /** Returns the newest records that fit into a report, redacted. */
  #newest(source: string, records: readonly LogRecord[] | null): LogRecord[] {
    if (records === null) return [];
    let characters = 0;
    const beyond = records.findLastIndex(({ text }) => {
      characters += text.length;
      return characters > LOG_CHARACTERS_MAX;
    });
    const omitted = records[beyond];
    if (omitted) {
      const time = new Date(omitted.atMs).toISOString();
      this.#gaps.push(`${source} is too large, so older lines were omitted. To collect them, use --until ${time}.`);
    }
    return records.slice(beyond + 1).map(({ atMs, text }) => ({ atMs, text: this.#redactor.text(text) }));
  }

  async #events(api: ApiClient | null, stored: StoredCluster | null): Promise<NodePart['events']> {
    const { range } = this.#options;
    const known = stored?.events ?? [];
    // The manager writes events with a delay, and not at all outside the primary partition.
    const live = api && (await this.#attempt('The newest events', () => api.events(known.at(-1)?.seq ?? 0)));
    const events = [...known, ...(live?.events ?? [])];
    const [first] = events;
    if (first && first.seq > 1 && Date.parse(first.at) > range.sinceMs) {
      this.#gaps.push(`The event log starts at ${first.at}. Of the older events, only those of outages are kept.`);
    }
    const older =
      api && live && (await this.#attempt('The older outages', () => outageEventsBefore(api, first?.seq ?? 0)));
    return [...(older ?? []), ...events].filter(({ at }) => isInRange(range, Date.parse(at)));
  }

  async #examine(api: ApiClient, status: StatusView | null): Promise<void> {
    const { examine } = this.#options;
    if (examine === null) return;
    if (status !== null && status.fencing.pending.length > 0) {
      this.#gaps.push(
        'The doctor checks were skipped, because they would occupy the fence devices while fencing is pending.',
      );
    } else this.#addJson('doctor.json', await this.#attempt('The doctor findings', () => examine(api)));
  }

  async #addConfigurations(stored: StoredCluster | null, document: string | null): Promise<void> {
    const { clockMs, ring } = this.#options;
    const add = (name: string, render: () => string) =>
      this.#attempt(name, () => this.#files.push({ name, text: render() }));
    if (document !== null) await add('nyx.yaml', () => this.#redactor.configuration(document));
    if (stored === null) return;
    // Without a ring, assume quorum: only the primary partition writes its state.
    await add(STATE_FILE, () =>
      savedState(
        { model: stored.model(clockMs, ring?.membership.quorum.quorate ?? true), document: stored.document },
        this.#redactor,
      ),
    );
    this.#addJson(
      'configuration/history.json',
      stored.revisions.map(({ documentRevision }) => documentRevision),
    );
    let characters = 0;
    for (const { documentRevision, document: text } of stored.revisions) {
      if (characters > CONFIGURATION_CHARACTERS_MAX) {
        this.#gaps.push(`Configuration versions up to ${documentRevision.version} were omitted because of their size.`);
        return;
      }
      characters += text.length;
      await add(`configuration/${documentRevision.version}.yaml`, () => this.#redactor.configuration(text));
    }
  }
}

/** Returns the versions of the installed cluster software, or nothing on a host without dpkg and rpm. */
async function packageVersions(): Promise<readonly string[]> {
  const patterns = ['nyx', 'resource-agents*', 'fence-agents*', 'drbd*', 'systemd'];
  const list = (program: string, option: string) =>
    new Promise<string>((resolve) =>
      execFile(program, [option, ...patterns], { timeout: 5000 }, (_error, output) => resolve(output)),
    );
  const output = (await list('dpkg-query', '--show')) || (await list('rpm', '-qa'));
  return output
    .split('\n')
    .filter((line) => /\S$/.test(line))
    .map((line) => line.replace('\t', ' '));
}

async function versions() {
  const system = await readFile('/etc/os-release', 'utf8').catch(() => '');
  return {
    nyx: VERSION,
    nodejs: process.version,
    system: /^PRETTY_NAME="?([^"\n]*)/m.exec(system)?.[1] ?? null,
    kernel: release(),
    architecture: arch(),
    packages: await packageVersions(),
    uptimeSeconds: Math.round(uptime()),
    loadAverages: loadavg(),
    freeMemoryBytes: freemem(),
  };
}

/** Returns the events of outages that precede the event `seq`, in order. The node keeps them longer than its event log. */
async function outageEventsBefore(api: ApiClient, seq: number): Promise<NodePart['events']> {
  const older = (await api.incidents({ only: 'outages' })).filter(({ id }) => id < seq);
  const details = await Promise.all(older.map(({ id }) => api.incident(id)));
  const bySeq = new Map(details.flatMap(({ events }) => events).map((event) => [event.seq, event]));
  return [...bySeq.values()].filter((event) => event.seq < seq).sort((one, other) => one.seq - other.seq);
}

/**
 * This host's part of `nyxctl adopt`: the units of Pacemaker, Corosync and pcsd, and DRBD's files (decision 0110).
 *
 * Each step can be repeated, and checks its own precondition instead of trusting the node that asks. The record for the
 * undo is on disk before anything changes.
 */
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { readdir, readFile, rm, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { type ClusterConfiguration, replicatedDisks } from '@nyx/config';
import type { HostState, HostStep } from '@nyx/contract';
import { assertNever } from '@nyx/foundation';
import { ensureOwnDirectory, replaceFile, trustedRealPath } from '@nyx/foundation/files';
import { type Static, Type } from 'typebox';
import { Parse } from 'typebox/value';
import { unsupportedDrbd } from '../disk/unsupported-drbd.ts';
import { undoRecordIn } from '../local-configuration.ts';
import { type DrbdFiles, isUnderstood, NYX_HANDLER, policyOf, withNyxHandler, withSafePolicy } from './drbd-edits.ts';
import { doubtfulHandlers, readDrbdFiles } from './drbd-handlers.ts';

const [PACEMAKER, COROSYNC] = ['pacemaker.service', 'corosync.service'];
/** It holds no port, and sometimes ignores its stop for 90 s. */
const PCSD_RUBY = 'pcsd-ruby.service';
const PCSD = ['pcsd.service', PCSD_RUBY];
const PACEMAKERD = '/usr/sbin/pacemakerd';
const SAVED_CIB = '/var/lib/pacemaker/cib/cib.xml';
/** SBD resets a host that loses Corosync, and DLM blocks its file systems. */
const DEPENDENTS = ['sbd', 'dlm_controld'];
const PROGRAM_LIMIT_MS = 120_000;

const UndoRecord = Type.Object({
  format: Type.Literal(1),
  /** The handover has done its last step, and no rollback has begun. */
  isFinished: Type.Boolean(),
  enabled: Type.Array(Type.String()),
  active: Type.Array(Type.String()),
  /** The texts that Nyx has written to each file. Any other text is an administrator's, and is never overwritten. */
  written: Type.Record(Type.String(), Type.Array(Type.String())),
  /** The DRBD resources whose fencing policy was changed. */
  policies: Type.Array(Type.String()),
});
type UndoRecord = Static<typeof UndoRecord>;

async function run(program: string, words: readonly string[], variables = {}): Promise<string> {
  const env = { PATH: '/usr/sbin:/usr/bin:/sbin:/bin', ...variables };
  return (await promisify(execFile)(program, words, { env, timeout: PROGRAM_LIMIT_MS })).stdout.trim();
}

async function systemctl(verb: string, units: readonly string[]): Promise<void> {
  if (units.length > 0) await run('systemctl', [verb, '--quiet', ...units]);
}

async function readUnits(): Promise<Pick<UndoRecord, 'enabled' | 'active'>> {
  const units = [PACEMAKER, COROSYNC, ...PCSD];
  const shown = (await run('systemctl', ['show', '--property=ActiveState,UnitFileState', ...units])).split('\n\n');
  const matching = (pattern: RegExp) => units.filter((_, index) => pattern.test(shown[index] ?? ''));
  return { enabled: matching(/^UnitFileState=enabled/m), active: matching(/^ActiveState=(?!inactive|failed)/m) };
}

/** Returns the names of the processes of root and of Pacemaker's user. Any other user could choose a name to block a step. */
export async function runningPrograms(): Promise<readonly string[]> {
  const owners = ['0', await run('id', ['--user', 'hacluster']).catch(() => '0')];
  const names = [];
  for (const pid of (await readdir('/proc')).filter((name) => /^\d+$/.test(name))) {
    const status = await readFile(`/proc/${pid}/status`, 'utf8').catch(() => '');
    const [, name = '', owner = ''] = /^Name:\t([^\n]*)\n.*\nUid:\t(\d+)/s.exec(status) ?? [];
    if (owners.includes(owner)) names.push(name);
  }
  return names;
}

/** Reads the running Pacemaker's CIB, or the file. An error counts as no. */
async function isInMaintenance(file?: string): Promise<boolean> {
  const query = ['--name', 'maintenance-mode', '--query', '--quiet'];
  return (await run('crm_attribute', query, file ? { CIB_file: file } : {}).catch(() => '')) === 'true';
}

async function readPacemaker(): Promise<Pick<HostState, 'pacemaker' | 'dependents'>> {
  const programs = await runningPrograms();
  const dependents = DEPENDENTS.filter((name) => programs.includes(name));
  // The controller survives a crash of pacemakerd. The kernel truncates its name.
  if (!programs.includes('pacemakerd') && !programs.includes('pacemaker-contr'))
    return { pacemaker: 'stopped', dependents };
  return { pacemaker: (await isInMaintenance()) ? 'maintenance' : 'managing', dependents };
}

async function requirePassivePacemaker(): Promise<void> {
  const { pacemaker, dependents } = await readPacemaker();
  if (pacemaker === 'managing') throw new Error('Pacemaker is not in maintenance mode');
  if (dependents.length > 0) throw new Error(`${dependents[0]} is running`);
}

/** A Pacemaker that was stopped before the handover would otherwise manage the resources as soon as it is started. */
async function saveMaintenanceMode(): Promise<void> {
  if (!existsSync(PACEMAKERD) || !existsSync(SAVED_CIB) || (await isInMaintenance(SAVED_CIB))) return;
  await run('crm_attribute', ['--name', 'maintenance-mode', '--update', 'true'], { CIB_file: SAVED_CIB });
}

const changedPaths = (before: DrbdFiles, after: DrbdFiles): string[] =>
  [...after.keys()].filter((path) => before.get(path) !== after.get(path));

async function writeChanges(before: DrbdFiles, after: DrbdFiles): Promise<void> {
  for (const path of changedPaths(before, after))
    await replaceFile(await trustedRealPath(path), after.get(path) ?? '', { mode: (await stat(path)).mode & 0o777 });
}

const isDrbd8 = async (): Promise<boolean> => /^version: 8/.test(await readFile('/proc/drbd', 'utf8').catch(() => ''));
const policySection = async (): Promise<'disk' | 'net'> => ((await isDrbd8()) ? 'disk' : 'net');

/** Unlike `drbdadm adjust`, this neither starts nor connects a resource. DRBD reads its handlers at each call. */
async function applyPolicies(files: DrbdFiles, volumes: readonly string[]): Promise<void> {
  for (const name of volumes) {
    const isUp = (await run('drbdsetup', ['show', name]).catch(() => '')) !== '';
    const policy = policyOf(files, name);
    if (isUp && policy) await run('drbdadm', [`${await policySection()}-options`, `--fencing=${policy}`, name]);
  }
}

export class HostSteps {
  readonly #directory: string;
  readonly #recordFile: string;
  readonly #configuration: ClusterConfiguration;
  readonly #isObserving: boolean;
  readonly #volumes: readonly string[];

  constructor(stateDirectory: string, configuration: ClusterConfiguration) {
    this.#recordFile = undoRecordIn(stateDirectory);
    this.#directory = dirname(this.#recordFile);
    this.#configuration = configuration;
    this.#isObserving = configuration.observing !== undefined;
    this.#volumes = replicatedDisks(configuration).map(({ name }) => name);
  }

  /** Whether a handover or its rollback has begun and not ended. Rejects if the record cannot be read. */
  async isUnfinished(): Promise<boolean> {
    const record = await this.#read();
    return record !== null && (this.#isObserving || !record.isFinished);
  }

  async inspect(volumes = this.#volumes): Promise<HostState> {
    const [record, { enabled, active }, files] = await Promise.all([
      this.#read(),
      readUnits(),
      readDrbdFiles(this.#configuration),
    ]);
    const restored = record ? await this.#restored(record, files) : files;
    const edited = volumes.reduce(withNyxHandler, files);
    const state = volumes.length === 0 ? '' : await run('drbdsetup', ['events2', '--now', 'all']).catch(() => '');
    return {
      ...(await readPacemaker()),
      begun: record !== null,
      pacemakerInstalled: existsSync(PACEMAKERD),
      units: [...new Set([...active, ...enabled])],
      filesToEdit: changedPaths(files, edited),
      handlers: await doubtfulHandlers(edited, volumes),
      stockHandler: `/usr/lib/drbd/crm-fence-peer${(await isDrbd8()) ? '' : '.9'}.sh`,
      weakVolumes: this.#weakVolumes(files, volumes),
      manualVolumes: volumes.filter((name) => !isUnderstood(files, name)),
      unsupportedDrbd: unsupportedDrbd(files, state, volumes),
      unrestorableFiles: [...restored].flatMap(([path, text]) =>
        text.replaceAll(/#.*/g, '').includes(NYX_HANDLER) ? path : [],
      ),
    };
  }

  /** Rejects with the reason if the step is refused or fails. */
  async perform(step: Exclude<HostStep, 'inspect'>): Promise<void> {
    const needsObserver = step === 'begin' || step === 'restore-files' || step === 'end-undo';
    if (needsObserver && !this.#isObserving) throw new Error('Nyx manages the resources');
    const record = await this.#read();
    if (step === 'begin')
      return this.#save({ format: 1, ...(await readUnits()), written: {}, policies: [], ...record, isFinished: false });
    if (record === null) {
      if (this.#isObserving && (needsObserver || step === 'start-pacemaker')) return;
      throw new Error('no handover has begun on this host');
    }
    switch (step) {
      case 'swap-handlers':
        return this.#edit(record, withNyxHandler);
      case 'set-drbd-fencing':
        return this.#setPolicy(record);
      case 'stop-pacemaker':
        await this.#retire([PACEMAKER]);
        return saveMaintenanceMode();
      case 'stop-corosync':
        return this.#retire([COROSYNC, ...PCSD]);
      case 'end-handover':
        return this.#save({ ...record, isFinished: true });
      case 'start-pacemaker':
        return this.#startPacemaker(record);
      case 'restore-files': {
        const files = await readDrbdFiles(this.#configuration);
        await writeChanges(files, await this.#restored(record, files));
        return applyPolicies(await readDrbdFiles(this.#configuration), record.policies);
      }
      case 'end-undo':
        await restoreUnits(record, PCSD);
        return rm(this.#recordFile);
      default:
        return assertNever(step, 'handover step');
    }
  }

  async #read(): Promise<UndoRecord | null> {
    try {
      return Parse(UndoRecord, JSON.parse(await readFile(this.#recordFile, 'utf8')));
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'ENOENT') return null;
      // A parser's message could quote DRBD's shared secret.
      throw new Error(`${this.#recordFile} cannot be read`, { cause: error });
    }
  }

  async #save(record: UndoRecord): Promise<void> {
    await ensureOwnDirectory(this.#directory);
    await replaceFile(this.#recordFile, JSON.stringify(record));
  }

  /** A backup beside the file could match one of DRBD's `include` patterns. */
  #backupOf(path: string): string {
    return join(this.#directory, path.slice(1).replaceAll('/', '+'));
  }

  #weakVolumes(files: DrbdFiles, volumes = this.#volumes): string[] {
    return volumes.filter((name) => changedPaths(files, withSafePolicy(files, name, 'net')).length > 0);
  }

  async #restored({ written }: UndoRecord, files: DrbdFiles): Promise<DrbdFiles> {
    const restored = new Map(files);
    for (const [path, text] of files)
      if (written[path]?.includes(text)) restored.set(path, await readFile(this.#backupOf(path), 'utf8'));
    return restored;
  }

  async #edit(record: UndoRecord, change: (files: DrbdFiles, volume: string) => DrbdFiles): Promise<void> {
    await requirePassivePacemaker();
    const before = await readDrbdFiles(this.#configuration);
    const after = this.#volumes.reduce(change, before);
    const paths = changedPaths(before, after);
    if (paths.length === 0) return;
    const written = { ...record.written };
    for (const path of paths) {
      const text = before.get(path) ?? '';
      if (text.includes('\uFFFD')) throw new Error(`${path} is not in UTF-8. Convert it with iconv`);
      const isOwn = written[path]?.includes(text);
      // After an edit by hand, the next backup no longer has Pacemaker's handlers.
      if (!written[path]) await replaceFile(`${this.#backupOf(path)}.original`, text);
      if (!isOwn) await replaceFile(this.#backupOf(path), text);
      written[path] = [...(isOwn ? [text] : []), after.get(path) ?? ''];
    }
    await this.#save({ ...record, written });
    try {
      await writeChanges(before, after);
      // This only parses the files. `dump` also fails if a broken link has lost its address.
      await run('drbdadm', ['sh-nop']);
    } catch (error) {
      await writeChanges(after, before);
      throw error;
    }
  }

  async #setPolicy(record: UndoRecord): Promise<void> {
    const policies = [...new Set([...record.policies, ...this.#weakVolumes(await readDrbdFiles(this.#configuration))])];
    const section = await policySection();
    await this.#edit({ ...record, policies }, (files, name) => withSafePolicy(files, name, section));
    await applyPolicies(await readDrbdFiles(this.#configuration), policies);
  }

  async #retire(units: readonly string[]): Promise<void> {
    if (this.#isObserving && (await readPacemaker()).pacemaker !== 'stopped')
      throw new Error('Nyx does not manage the resources yet');
    await requirePassivePacemaker();
    const { enabled, active } = await readUnits();
    await systemctl('disable', among(units, enabled));
    for (const unit of among(units, active))
      await systemctl('stop', unit === PCSD_RUBY ? ['--no-block', unit] : [unit]);
  }

  async #startPacemaker(record: UndoRecord): Promise<void> {
    const isStopped = (await readPacemaker()).pacemaker === 'stopped';
    if (isStopped && !this.#isObserving && !(await isInMaintenance(SAVED_CIB)))
      throw new Error(`Pacemaker is not installed, or ${SAVED_CIB} does not have maintenance-mode=true`);
    await this.#save({ ...record, isFinished: false });
    await restoreUnits({ ...record, active: [COROSYNC, PACEMAKER] }, [COROSYNC, PACEMAKER]);
  }
}

const among = (units: readonly string[], selected: readonly string[]) =>
  units.filter((unit) => selected.includes(unit));

async function restoreUnits({ enabled, active }: UndoRecord, units: readonly string[]): Promise<void> {
  const now = await readUnits();
  await systemctl(
    'enable',
    among(units, enabled).filter((unit) => !now.enabled.includes(unit)),
  );
  await systemctl('start', among(units, active));
}

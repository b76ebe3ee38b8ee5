/**
 * Queries and controls systemd units through `systemctl`.
 *
 * systemd drops its connections and accepts no new ones while it re-executes, which happens on every upgrade of systemd
 * or libc. Units keep running during that time, so a missing reply says nothing about them. Every request is retried
 * until systemd replies or the timeout expires.
 */

import { access, readdir, readFile, rm, rmdir } from 'node:fs/promises';
import { dirname } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { assert, type MonotonicClock, t } from '@nyx/foundation';
import { ensureOwnDirectory, replaceFile } from '@nyx/foundation/files';
import { errorSummaryLine } from '../core/error-summary-line.ts';
import { printableTail } from '../core/printable-text.ts';
import { restartLimitMs } from '../core/service-metadata.ts';
import { isSystemdAnswer } from '../core/systemctl-answer.ts';
import { DEPENDENCIES_TARGET, type DropIn, dropInsFor } from '../core/unit-drop-in.ts';
import { shutdownOrder, type UnitLookup } from '../core/unit-graph.ts';
import {
  propertyItems,
  readUnitStates,
  runs,
  UNIT_PROPERTIES,
  type UnitState,
  unitProperties,
} from '../core/unit-state.ts';
import { type CommandOutput, type HostCommands, Interrupted } from './host-commands.ts';
import { isPackageManagerRunning } from './package-manager.ts';
import { queryUnits } from './unit-query.ts';

const exists = (path: string): Promise<boolean> =>
  access(path).then(
    () => true,
    () => false,
  );

/** True if the host was booted with systemd, using the same check as sd_booted(3). */
export const isSystemdHost = (): Promise<boolean> => exists('/run/systemd/system');

export const noSystemdReason = (): string => t`systemd is not running on this host`;

const POLL_MS = 100;
/** How long a unit may stay stopped for a package upgrade before the cluster starts it again. */
const PACKAGE_STOP_MAX_MS = 120_000;
const PACKAGE_POLL_MS = 500;
const LOG_LINES = 50;
const LOG_CHARACTERS_MAX = 4096;

/** A timeout whose message says what systemd was doing. */
export class SystemdTimeout extends Interrupted {
  constructor({ end }: Interrupted, message: string) {
    super(end);
    this.message = message;
  }
}

/** A client for systemd. Every method throws {@link Interrupted} if `commands` times out or is canceled. */
export class SystemdUnits {
  readonly #commands: HostCommands;
  /** The error message of the last `systemctl` call, if that call got no reply from systemd. */
  #connectionError: string | null = null;
  readonly #onWait: () => void;

  /** `onWait` is called whenever `afterOutsideWork` waits for a unit that is down. */
  constructor(commands: HostCommands, onWait = (): void => {}) {
    this.#onWait = onWait;
    this.#commands = commands;
  }

  /** Retries `systemctl` until systemd replies, with success or an error. The request must be safe to repeat. */
  async systemctl(...args: readonly string[]): Promise<CommandOutput> {
    for (;;) {
      const answer = await this.#attempt(args);
      if (answer !== null) return answer;
    }
  }

  /**
   * Runs `systemctl` once. Returns `null`, after a pause, if systemd did not reply. systemd may still have received the
   * request.
   */
  async #attempt(args: readonly string[]): Promise<CommandOutput | null> {
    const output = await this.#commands.call('systemctl', ...args).catch((error: unknown) => {
      const isTimeout = error instanceof Interrupted && error.end.kind === 'timed-out';
      if (!isTimeout || this.#connectionError === null) throw error;
      throw new SystemdTimeout(
        error,
        t`systemd did not answer before the timeout (${this.#connectionError}). Check it with: [[systemctl is-system-running]]`,
      );
    });
    const isAnswer = output.exitCode === 0 || isSystemdAnswer(new TextDecoder().decode(output.stderr));
    this.#connectionError = isAnswer ? null : errorLine(output.stderr);
    if (isAnswer) return output;
    await delay(POLL_MS);
    return null;
  }

  /**
   * Returns the state of each of `units`, in order. Throws if systemd rejects the request, for example for an invalid
   * name.
   */
  async show(...units: readonly string[]): Promise<readonly UnitState[]> {
    const answer = await this.systemctl('show', `--property=${UNIT_PROPERTIES}`, '--', ...units);
    if (answer.exitCode === 0) return readUnitStates(answer.stdout);
    throw new Error(`systemctl show failed for ${units.join(', ')}: ${errorLine(answer.stderr)}`);
  }

  /**
   * Returns the names in systemd's unit directories. `systemctl list-unit-files` would also find out which units are
   * enabled, which blocks systemd for so long that a slow host times out.
   */
  async unitFileNames(): Promise<readonly string[]> {
    const { stdout } = await this.systemctl('show', '--property=UnitPath');
    const names: string[] = [];
    for (const directory of propertyItems(unitProperties(stdout), 'UnitPath'))
      names.push(...(await readdir(directory).catch(() => [])));
    return [...new Set(names)];
  }

  async stateOf(unit: string): Promise<UnitState> {
    const [state] = await this.show(unit);
    assert(state, 'systemctl shows one state for each unit');
    return state;
  }

  query<Answer>(question: (lookup: UnitLookup) => Answer): Promise<Answer> {
    return queryUnits((...units) => this.show(...units), question);
  }

  /**
   * Asks systemd once to stop `units`, and waits for their jobs. Returns systemd's error, if any. `null` is no proof of
   * a stop, because the connection may have been lost or a job replaced.
   */
  async stop(units: readonly string[]): Promise<string | null> {
    const answer = await this.#attempt(['stop', '--', ...units]);
    return answer === null || answer.exitCode === 0 || isReplaced(answer) ? null : errorLine(answer.stderr);
  }

  /**
   * Starts `unit`. Returns its resulting state, and the error that systemd reported or `null`.
   *
   * A job outlives the connection that requested it. After a lost connection, the request is therefore repeated only if
   * the unit does not show the job's result yet; otherwise a start that failed in the meantime would run twice. A
   * repeated request joins a job that is still queued.
   */
  async start(unit: string): Promise<{ readonly state: UnitState; readonly error: string | null }> {
    for (;;) {
      const answer = await this.#attempt(['start', '--', unit]);
      const state = await this.#settled(unit);
      if (answer !== null && !isReplaced(answer))
        return { state, error: answer.exitCode === 0 ? null : errorLine(answer.stderr) };
      if ((runs(state) || state.activeState === 'failed') && !state.hasJob) return { state, error: null };
    }
  }

  /** Waits until the unit is neither starting nor stopping, and returns its state. */
  async #settled(unit: string): Promise<UnitState> {
    for (;;) {
      const state = await this.stateOf(unit);
      if (runs(state) !== null) return state;
      await delay(POLL_MS);
    }
  }

  /**
   * Returns the unit's state once work from outside the cluster has ended. These waits do not count against the timeout:
   *
   * - a systemd job, such as a restart, for as long as the unit's own timeouts allow;
   * - if `shouldRun`, a clean stop while a package manager runs. Some packages stop their service before they are
   *   unpacked. `isPackageStop` is true if the unit is still stopped after that wait.
   *
   * A crash causes neither wait.
   */
  async afterOutsideWork(
    unit: string,
    shouldRun: boolean,
    clock: MonotonicClock,
  ): Promise<{ readonly state: UnitState; readonly isPackageStop: boolean }> {
    const startedMs = clock.nowMs();
    let wasUpgrading = false;
    for (;;) {
      const state = await this.stateOf(unit);
      if (runs(state)) return { state, isPackageStop: false };
      const waitedMs = clock.nowMs() - startedMs;
      if (state.hasJob || runs(state) === null) {
        const limitMs = restartLimitMs(state) + (wasUpgrading ? PACKAGE_STOP_MAX_MS : 0);
        if (state.hasJob && waitedMs < limitMs) this.#commands.renewTimeout();
        if (shouldRun && state.hasJob) this.#onWait();
        await delay(POLL_MS);
        continue;
      }
      if (!shouldRun || state.activeState !== 'inactive') return { state, isPackageStop: false };
      const isUpgrading = await isPackageManagerRunning();
      wasUpgrading ||= isUpgrading;
      if (!isUpgrading || waitedMs >= PACKAGE_STOP_MAX_MS) return { state, isPackageStop: wasUpgrading };
      this.#onWait();
      await delay(PACKAGE_POLL_MS);
      this.#commands.renewTimeout();
    }
  }

  /** Returns the most informative error line from the unit's last run; empty if the systemd journal has none. */
  async lastErrorLine({ invocation }: UnitState): Promise<string> {
    return invocation === '' ? '' : errorSummaryLine(await this.#journal(`_SYSTEMD_INVOCATION_ID=${invocation}`));
  }

  /** Returns systemd's own most recent log messages about the unit. */
  systemdLog(unit: string): Promise<string> {
    return this.#journal('_PID=1', `UNIT=${unit}`);
  }

  async #journal(...matches: readonly string[]): Promise<string> {
    const form = ['--quiet', '--output=cat', `--lines=${LOG_LINES}`];
    const { stdout } = await this.#commands.call('journalctl', ...form, ...matches);
    return printableTail(new TextEncoder().encode(stdout), LOG_CHARACTERS_MAX);
  }

  /** Puts `unit` under cluster control by installing or updating its drop-in files. `state` is its current state. */
  async take(unit: string, state: UnitState): Promise<void> {
    await this.#install(dropInsFor(unit, await this.query((lookup) => shutdownOrder(state, lookup))), state);
  }

  /** Returns control of `unit` to the host by removing its drop-in files. */
  release(unit: string): Promise<void> {
    return this.#install(dropInsFor(unit, null));
  }

  /**
   * Runs the slow `daemon-reload` only if systemd has not picked up the files. systemd rereads the files of an
   * unreferenced unit on every access.
   */
  async #install(dropIns: readonly DropIn[], known?: UnitState): Promise<void> {
    let isStale = false;
    for (const dropIn of dropIns) {
      const { unit, path, text } = dropIn;
      const present = await readFile(path, 'utf8').catch(() => null);
      if (present !== text) await writeDropIn(dropIn);
      else if (text === null || known?.dropIns.includes(path)) continue;
      const isEdited = present !== null && text !== null && present !== text;
      isStale ||= isEdited || (await this.stateOf(unit)).dropIns.includes(path) !== (text !== null);
    }
    if (isStale) await this.systemctl('daemon-reload');
  }
}

async function writeDropIn({ unit, path, text }: DropIn): Promise<void> {
  if (text !== null) {
    await ensureOwnDirectory(dirname(path), 0o755);
    return replaceFile(path, text, { mode: 0o644, isDurable: false });
  }
  await rm(path, { force: true });
  // The directory may contain other drop-in files, and other resources may be about to write into that of the target.
  if (unit !== DEPENDENCIES_TARGET) await rmdir(dirname(path)).catch(() => {});
}

/** True if a job from outside the cluster, such as the restart by a package script, has replaced the requested one. */
const isReplaced = ({ stderr }: CommandOutput): boolean =>
  /^Job for \S+ canceled/m.test(new TextDecoder().decode(stderr));

const errorLine = (output: Uint8Array): string => errorSummaryLine(printableTail(output, LOG_CHARACTERS_MAX));

/**
 * Runs chosen tests with a chosen mutant, in one Vitest worker that is kept from run to run. Loading and compiling the
 * manager again for each run would take longer than the tests.
 */
import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { assert } from '@nyx/foundation';
import { createVitest, type PoolOptions, type PoolWorker, type TestModule, type Vitest } from 'vitest/node';
import type { Measurement } from './test-setup.ts';

export interface TestResult extends Measurement {
  readonly id: string;
  readonly name: string;
}

export type RunResult =
  | { readonly type: 'passed'; readonly tests: readonly TestResult[] }
  /** `name` is the failed test, or the file if the error is outside a test. `wallMs` is the duration of that test. */
  | { readonly type: 'failed'; readonly name: string; readonly error: string; readonly wallMs: number }
  /** The run was stopped, because it exceeded its CPU time, or because it waited without computing. */
  | { readonly type: 'spinning' | 'waiting' };

export interface RunRequest {
  /** The test file, relative to the root. */
  readonly file: string;
  /** By default, all tests of the file run. */
  readonly testIds?: readonly string[];
  /** The number of the mutant, or `null` for the original code. */
  readonly mutant: number | null;
  /** By default, the run is never stopped. */
  readonly cpuLimitMs?: number;
}

const WATCH_INTERVAL_MS = 250;
/** A run counts as waiting after this time, plus `WAIT_FACTOR` times its CPU time. */
const WAIT_MS = 30_000;
const WAIT_FACTOR = 30;
/** Linux reports CPU time to programs in hundredths of a second. */
const TICK_MS = 10;

export class TestProcess {
  readonly #root: string;
  readonly #directory: string;
  #vitest: Vitest | null = null;
  #child: ChildProcess | null = null;

  /** `texts` replace the files below `root`, by relative path. `directory` is for the files of the process. */
  constructor(root: string, directory: string, texts: Readonly<Record<string, string>>) {
    this.#root = root;
    this.#directory = directory;
    const byUrl = Object.entries(texts).map(([path, text]) => [pathToFileURL(join(root, path)).href, text]);
    writeFileSync(join(directory, 'texts.json'), JSON.stringify(Object.fromEntries(byUrl)));
    // Vitest exits on SIGINT and SIGTERM. A worker in an endless loop would not notice that.
    process.once('exit', () => this.#child?.kill('SIGKILL'));
  }

  async run({ file, testIds, mutant, cpuLimitMs }: RunRequest): Promise<RunResult> {
    this.#vitest ??= await this.#startVitest();
    const project = this.#vitest.getRootProject();
    project.provide('mutant', mutant ?? -1);
    const specification = project.createSpecification(join(this.#root, file), testIds && { testIds: [...testIds] });
    const [beginMs, cpuBeforeMs] = [performance.now(), this.#cpuMs()];
    let stopped: 'spinning' | 'waiting' | null = null;
    const watch = setInterval(() => {
      if (cpuLimitMs === undefined) return;
      const cpuMs = Math.max(0, this.#cpuMs() - cpuBeforeMs);
      if (cpuMs > cpuLimitMs) stopped ??= 'spinning';
      if (performance.now() - beginMs > WAIT_MS + WAIT_FACTOR * cpuMs) stopped ??= 'waiting';
      if (stopped) this.#child?.kill('SIGKILL');
    }, WATCH_INTERVAL_MS);
    try {
      const { testModules, unhandledErrors } = await this.#vitest.runTestSpecifications([specification]);
      if (stopped) return { type: stopped };
      const module = testModules.find(({ moduleId }) => moduleId === specification.moduleId);
      return resultOf(file, module, unhandledErrors, performance.now() - beginMs);
    } finally {
      clearInterval(watch);
    }
  }

  /** Ends the worker. The next run loads all modules again. */
  async restart(): Promise<void> {
    const child = this.#child;
    if (child?.kill('SIGKILL')) await once(child, 'exit');
  }

  async close(): Promise<void> {
    await this.restart();
    await this.#vitest?.close();
  }

  #cpuMs(): number {
    if (this.#child === null) return 0;
    const fields = readFileSync(`/proc/${this.#child.pid}/stat`, 'utf8').split(') ')[1]?.split(' ') ?? [];
    return (Number(fields[11]) + Number(fields[12])) * TICK_MS;
  }

  #startVitest(): Promise<Vitest> {
    return createVitest({
      config: false,
      root: this.#root,
      watch: false,
      reporters: [{}],
      update: 'none',
      isolate: false,
      maxWorkers: 1,
      maxConcurrency: 1,
      // Only CPU time tells a hang from a busy machine.
      testTimeout: 0,
      hookTimeout: 0,
      expect: { poll: { timeout: 30_000 } },
      pool: { name: 'kept', createPoolWorker: (options) => this.#poolWorker(options) },
      setupFiles: [
        join(import.meta.dirname, '../../test/property-seed.ts'),
        join(import.meta.dirname, 'test-setup.ts'),
      ],
      experimental: { viteModuleRunner: false, nodeLoader: false },
    });
  }

  #fork({ distPath, env, execArgv }: PoolOptions): ChildProcess {
    const hook = `${new URL('./load-hook.ts', import.meta.url)}?${encodeURIComponent(join(this.#directory, 'texts.json'))}`;
    const child = fork(join(distPath, 'workers', 'forks.js'), {
      // `CI` fixes the seed of the property tests.
      env: { ...env, CI: '1', NODE_COMPILE_CACHE: join(this.#directory, 'compile') },
      execArgv: [...execArgv, '--min-semi-space-size=64', '--import', hook],
      stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
      serialization: 'advanced',
    });
    child.once('exit', () => {
      this.#child = null;
    });
    return child;
  }

  /** Vitest starts and stops a worker for each run. This one confirms those requests, and leaves the process running. */
  #poolWorker(options: PoolOptions): PoolWorker {
    const isNew = this.#child === null;
    const child = this.#child ?? this.#fork(options);
    this.#child = child;
    const confirm = (type: string) =>
      setImmediate(() => child.emit('message', { __vitest_worker_response__: true, type }));
    return {
      name: 'kept',
      on: (event, listener) => child.on(event, listener),
      off: (event, listener) => child.off(event, listener),
      deserialize: (data) => data,
      start: async () => {},
      stop: async () => {
        child.removeAllListeners('message');
      },
      send(message) {
        if (message.type === 'stop') confirm('stopped');
        else if (message.type === 'start' && !isNew) confirm('started');
        // A worker that has died is reported by its exit.
        else child.send(message, () => {});
      },
    };
  }
}

function resultOf(file: string, module: TestModule | undefined, errors: readonly unknown[], wallMs: number): RunResult {
  const textOf = (error: unknown): string => String((error as Error | undefined)?.message).split('\n')[0] ?? '';
  const [failed] = module?.children.allTests('failed') ?? [];
  if (failed) {
    const error = textOf(failed.result().errors?.[0]);
    return { type: 'failed', name: `${file} > ${failed.fullName}`, error, wallMs: failed.diagnostic()?.duration ?? 0 };
  }
  if (!module?.ok() || errors.length > 0)
    return { type: 'failed', name: file, error: textOf(module?.errors()[0] ?? errors[0]), wallMs };
  const tests = [...module.children.allTests('passed')].map((test) => {
    const { measurement } = test.meta();
    assert(measurement, `${test.fullName} was not measured`);
    return { id: test.id, name: test.fullName, ...measurement };
  });
  return { type: 'passed', tests };
}

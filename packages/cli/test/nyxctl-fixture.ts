/**
 * Test fixture that runs `nyxctl`, in-process or as a child process, against a real API server backed by a scripted
 * cluster.
 */
import { type ChildProcess, type ExecFileException, execFile, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify, stripVTControlCharacters } from 'node:util';
import { type StartApiOptions, type StartedApi, startApi } from '@nyx/api';
import { CERTIFICATE_SOURCE, noRegistry, ScriptedCluster, scriptedEquipment, TEST_LISTENER } from '@nyx/api/testing';
import { decodeText, shellWord, silentLog, withoutCommandMarks } from '@nyx/foundation';
import { nyxctl } from '../src/nyxctl.ts';
import { plainStyles } from '../src/terminal/terminal.ts';

// Screens show local time, so fix the time zone to keep the golden files stable.
process.env.TZ = 'UTC';

const PROGRAM = fileURLToPath(new URL('../src/nyxctl.ts', import.meta.url));

export interface Finished {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

export interface NyxctlFixture {
  readonly service: ScriptedCluster;
  readonly directory: string;
  readonly socketPath: string;
  readonly ringSocketPath: string;
  startApi(change?: Partial<StartApiOptions>): Promise<StartedApi>;
  /** Runs `nyxctl` as a child process with exactly these arguments. */
  run(...argv: string[]): Promise<Finished>;
  /** Runs `nyxctl` in-process against this fixture's sockets. */
  ask(...argv: string[]): Promise<Finished>;
  /**
   * Like `ask`, but on a terminal whose user gives these answers: booleans to confirmations, strings to secret prompts.
   */
  answer(answers: readonly (boolean | string)[], ...argv: string[]): Promise<Finished>;
  /** Like `ask`, but with `input` on stdin and no terminal. */
  pipe(input: string, ...argv: string[]): Promise<Finished>;
  /** Runs `nyxctl` as a child process on a terminal of 80 columns and 24 rows, and returns the lines that it printed. */
  onTerminal(...argv: string[]): Promise<readonly string[]>;
  /** The global options that select this fixture's sockets. */
  readonly sockets: readonly string[];
  /** Starts `nyxctl` as a child process against this fixture's API and leaves it running. */
  watch(...argv: string[]): Watched;
  remove(): Promise<void>;
}

/** Returns the output. Throws if it has a noncharacter, such as a mark of a message, so that every test rejects those. */
function readable(output: string): string {
  const found = /\p{Noncharacter_Code_Point}.*/u.exec(output);
  if (found) throw new Error(`nyxctl printed a noncharacter: ${found[0]}`);
  return output;
}

const finished = (code: number, stdout: string, stderr: string): Finished => ({
  code,
  stdout: readable(stdout),
  stderr: readable(stderr),
});

/** A `nyxctl` process that runs until it is interrupted. */
interface Watched {
  lines(): readonly string[];
  lineCount(): number;
  lastLine(): string;
  /** Sends SIGINT and resolves with the exit code. */
  interrupt(): Promise<number | null>;
  /** Closes the reading end of stdout and resolves with the exit code. */
  closeOutput(): Promise<number | null>;
}

function watched(child: ChildProcess): Watched {
  let text = '';
  child.stdout?.setEncoding('utf8').on('data', (part: string) => {
    text += part;
  });
  const ended = new Promise<number | null>((resolve) => child.once('close', resolve));
  const lines = () => readable(text).split('\n').slice(0, -1);
  return {
    lines,
    lineCount: () => lines().length,
    lastLine: () => lines().at(-1) ?? '',
    interrupt() {
      child.kill('SIGINT');
      return ended;
    },
    closeOutput() {
      child.stdout?.destroy();
      return ended;
    },
  };
}

/** Runs `nyxctl` in-process, for tests that do not need a child process. */
export const runHere = (...argv: string[]): Promise<Finished> => runBefore(null, argv);

/**
 * Runs `nyxctl` in-process with scripted terminal answers. If `answers` is `null`, there is no terminal and `input` is
 * the content of stdin.
 */
async function runBefore(
  answers: readonly (boolean | string)[] | null,
  argv: readonly string[],
  input = '',
): Promise<Finished> {
  const left = [...(answers ?? [])];
  const stdout: string[] = [];
  const stderr: string[] = [];
  const terminal = {
    print: (line = '') => void stdout.push(`${line}\n`),
    printVerbatim: (text: string) => void stdout.push(`${text}\n`),
    note: (line = '') => void stderr.push(`${line}\n`),
    styles: plainStyles,
    noteStyles: plainStyles,
    columns: 80,
    isInteractive: false,
    isNoteInteractive: false,
    askSecret: async () => (answers === null ? decodeText(Buffer.from(input), 'stdin') : String(left.shift() ?? '')),
    ask: answers && (async () => String(left.shift() ?? '')),
    confirm:
      answers &&
      (async (question: string) => {
        const answer = left.shift() === true;
        stdout.push(`${question} ${answer ? 'yes' : 'no'}\n`);
        return answer;
      }),
  };
  const code = await nyxctl(argv, terminal, new AbortController().signal);
  return finished(code, withoutCommandMarks(stdout.join('')), withoutCommandMarks(stderr.join('')));
}

/** Replaces paths and durations that vary between runs, for comparison with a golden file. */
export const timeless = (text: string, fixture: NyxctlFixture): string =>
  text
    .replaceAll(` --socket ${fixture.socketPath} --ring-socket ${fixture.ringSocketPath}`, '')
    .replaceAll(fixture.directory, '/fixture')
    .replace(/(ettled after) [\d.]+ m?s/g, '$1 TIME');

export function nyxctlFixture(): NyxctlFixture {
  const directory = mkdtempSync(join(tmpdir(), 'nyx-cli-'));
  const socketPath = join(directory, 'api.sock');
  const ringSocketPath = join(directory, 'ring.sock');
  const service = new ScriptedCluster();
  const started: StartedApi[] = [];
  const children: ChildProcess[] = [];
  const sockets = ['--socket', socketPath, '--ring-socket', ringSocketPath];
  const env = { PATH: process.env.PATH ?? '', TZ: 'UTC', HOME: directory };
  const run = (...argv: string[]): Promise<Finished> =>
    new Promise<Finished>((resolve) => {
      execFile(process.execPath, [PROGRAM, ...argv], { env, cwd: directory }, (error, stdout, stderr) => {
        const { code } = (error ?? { code: 0 }) as Pick<ExecFileException, 'code'>;
        resolve({ code: typeof code === 'number' ? code : -1, stdout, stderr });
      });
    }).then(({ code, stdout, stderr }) => finished(code, stdout, stderr));
  return {
    service,
    directory,
    socketPath,
    ringSocketPath,
    async startApi(change = {}) {
      const api = await startApi({
        service,
        doctor: service,
        equipment: scriptedEquipment(),
        volumes: async () => [],
        registry: noRegistry,
        certificateSource: async () => CERTIFICATE_SOURCE,
        clusterKey: () => CERTIFICATE_SOURCE.clusterKey,
        log: silentLog,
        clock: { nowMs: () => performance.now() },
        wallClock: { epochMs: () => Date.now() },
        random: {
          bytes: (count) => new Uint8Array(randomBytes(count)),
          below: (bound) => randomBytes(1).readUInt8() % bound,
        },
        socketPath,
        directory: join(directory, 'lib'),
        tls: null,
        listener: TEST_LISTENER,
        ...change,
      });
      started.push(api);
      await api.listenerStarted;
      return api;
    },
    run,
    sockets,
    ask: (...argv) => runHere(...sockets, ...argv),
    answer: (answers, ...argv) => runBefore(answers, [...sockets, ...argv]),
    pipe: (input, ...argv) => runBefore(null, [...sockets, ...argv], input),
    async onTerminal(...argv) {
      const command = [process.execPath, PROGRAM, ...sockets, ...argv].map(shellWord).join(' ');
      const session = ['-qc', `stty cols 80 rows 24; ${command}`, '/dev/null'];
      const { stdout } = await promisify(execFile)('script', session, { env });
      return stripVTControlCharacters(readable(stdout)).trimEnd().split('\r\n');
    },
    watch(...argv) {
      const given = argv.includes('--socket') ? argv : [...sockets, ...argv];
      const child = spawn(process.execPath, [PROGRAM, ...given], { env, cwd: directory });
      children.push(child);
      return watched(child);
    },
    async remove() {
      for (const child of children) child.kill('SIGKILL');
      await Promise.all(started.map((api) => api.close()));
      rmSync(directory, { recursive: true, force: true });
    },
  };
}

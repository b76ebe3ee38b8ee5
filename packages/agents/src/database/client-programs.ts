/**
 * Runs a database's own programs. They end with the manager, and get passwords only in their environment or input.
 * A session keeps one client connected, so that a look at the server starts no process and needs no free connection.
 */
import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { agentBaseEnvironment } from '../io/agent-environment.ts';

/** How much of a program's error output is kept. */
const ERROR_LENGTH_MAX = 4000;

export interface ClientCommand {
  readonly words: readonly string[];
  /** By default, the program runs as root. */
  readonly user?: string;
  readonly environment?: Readonly<Record<string, string>>;
}

/** Returns the words that run a command with the user's groups and home directory. */
export const asUser = (user: string, ...words: readonly string[]): string[] => [
  '/bin/sh',
  '-c',
  `home=$(getent passwd "$0" | cut -d : -f 6) && group=$(id -g "$0") &&
    HOME=$home exec setpriv --reuid "$0" --regid "$group" --init-groups --pdeathsig keep -- "$@"`,
  user,
  ...words,
];

/** A running program. */
export class ClientProgram {
  readonly child: ChildProcessWithoutNullStreams;
  /** Resolves to the error output if the program fails, and otherwise to `null`. */
  readonly ended: Promise<string | null>;

  constructor({ words, user, environment }: ClientCommand) {
    const command = user === undefined ? words : asUser(user, ...words);
    // The manager is protected from the OOM killer and may have a real-time priority, which a copy must not inherit.
    const prefix = ['--pdeathsig', 'KILL', '--', 'choom', '-n', '0', '--', 'chrt', '--other', '0'];
    const env = agentBaseEnvironment({ LC_ALL: 'C.UTF-8', ...environment });
    this.child = spawn('setpriv', [...prefix, ...command], { cwd: '/', env, detached: true });
    let errors = '';
    this.child.stderr.setEncoding('utf8').on('data', (text: string) => {
      errors = (errors + text).slice(-ERROR_LENGTH_MAX);
    });
    // A program that has exited reports its own error.
    this.child.stdin.on('error', () => {});
    this.ended = once(this.child, 'close').then(
      ([code, signal]) => (code === 0 ? null : errors.trim() || `${words[0]} ended with ${signal ?? code}`),
      (error: unknown) => String(error),
    );
  }

  /** Kills the program and its children. */
  kill(): void {
    const { pid, exitCode, signalCode } = this.child;
    if (pid !== undefined && exitCode === null && signalCode === null) process.kill(-pid, 'SIGKILL');
  }

  /** Waits for the end. Throws the error output after a failure, and kills the program if `signal` is aborted. */
  async succeeded(signal: AbortSignal): Promise<void> {
    const error = await untilAborted(this.ended, signal, () => this.kill());
    if (error !== null) throw new Error(error);
  }
}

/** Settles like `work`, unless `signal` is aborted first. Then it calls `abandon`, and rejects. */
async function untilAborted<Result>(work: Promise<Result>, signal: AbortSignal, abandon: () => void): Promise<Result> {
  const aborted = Promise.withResolvers<never>();
  const onAbort = (): void => {
    abandon();
    aborted.reject(signal.reason);
  };
  if (signal.aborted) onAbort();
  signal.addEventListener('abort', onAbort);
  try {
    return await Promise.race([aborted.promise, work]);
  } finally {
    signal.removeEventListener('abort', onAbort);
  }
}

/** Runs a program to its end, and returns its output. */
export async function runClient(command: ClientCommand, signal: AbortSignal, input = ''): Promise<string> {
  const program = new ClientProgram(command);
  let output = '';
  program.child.stdout.setEncoding('utf8').on('data', (text: string) => {
    output += text;
  });
  program.child.stdin.end(input);
  await program.succeeded(signal);
  return output;
}

/** A client that reads statements on its input. It must print without buffering, and exit if it loses its connection. */
export class ClientSession {
  readonly #command: () => ClientCommand | Promise<ClientCommand>;
  readonly #echo: (word: string) => string;
  readonly #errorReply: RegExp | undefined;
  #open: { readonly program: ClientProgram; readonly lines: AsyncIterator<string> } | null = null;
  #count = 0;

  /**
   * `echo` returns the statement that prints a word on a line of its own. `errorReply` matches the errors of a client that
   * prints them among its results, and goes on with the next statement.
   */
  constructor(
    command: () => ClientCommand | Promise<ClientCommand>,
    echo: (word: string) => string,
    errorReply?: RegExp,
  ) {
    this.#errorReply = errorReply;
    this.#command = command;
    this.#echo = echo;
  }

  /** Returns the lines that the statements print. After an error or an abort, the next call starts another client. */
  async ask(statements: string, signal: AbortSignal): Promise<string[]> {
    if (this.#open === null) {
      const program = new ClientProgram(await this.#command());
      this.#open = { program, lines: createInterface({ input: program.child.stdout })[Symbol.asyncIterator]() };
    }
    const { program, lines } = this.#open;
    this.#count += 1;
    const end = `nyx-end-${this.#count}`;
    program.child.stdin.write(`${statements}\n${this.#echo(end)}\n`);
    const read = async (): Promise<string[]> => {
      const answer: string[] = [];
      for (let line = await lines.next(); !line.done; line = await lines.next()) {
        if (line.value === end) return answer;
        if (this.#errorReply?.test(line.value)) throw new Error(line.value.trim());
        answer.push(line.value);
      }
      throw new Error((await program.ended) ?? answer.join(' '));
    };
    try {
      return await untilAborted(read(), signal, () => {});
    } catch (error) {
      this.close();
      throw error;
    }
  }

  close(): void {
    this.#open?.program.kill();
    this.#open = null;
  }
}

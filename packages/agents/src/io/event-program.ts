/**
 * A program of the host that runs for good and prints a line for each event of the kernel. It is started anew where it ends, and ends
 * with this process.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { agentBaseEnvironment } from './agent-environment.ts';

/** The pause before it is started anew, doubled each time it ends soon. */
const PAUSE_FIRST_MS = 250;
const PAUSE_MAX_MS = 60_000;
/** One that has run for so long works on this host. */
const PROVEN_MS = 10_000;
/** The kernel ends the program with the thread that has started it, however that comes to its end. */
const ENDS_WITH_PARENT = ['setpriv', '--pdeathsig', 'KILL', '--'] as const;

export interface EventProgramListener {
  onLine(line: string): void;
  /** It runs again after a gap, in which anything may have happened. */
  onResumed(): void;
}

export class EventProgram {
  readonly #command: readonly string[];
  readonly #listener: EventProgramListener;
  #child: ChildProcess | null = null;
  #timer: NodeJS.Timeout | null = null;
  #pauseMs = PAUSE_FIRST_MS;
  #isWanted = false;

  constructor(command: readonly string[], listener: EventProgramListener) {
    this.#command = command;
    this.#listener = listener;
  }

  /** Whether its events arrive now. */
  get isRunning(): boolean {
    return this.#child !== null;
  }

  start(): void {
    if (this.#isWanted) return;
    this.#isWanted = true;
    this.#run();
  }

  stop(): void {
    this.#isWanted = false;
    if (this.#timer) clearTimeout(this.#timer);
    this.#timer = null;
    this.#child?.kill('SIGKILL');
    this.#child = null;
  }

  #run(): void {
    const [file, ...args] = [...ENDS_WITH_PARENT, ...this.#command];
    const env = agentBaseEnvironment({ LC_ALL: 'C.UTF-8' });
    const child = spawn(file, args, { cwd: '/', env, stdio: ['ignore', 'pipe', 'ignore'] });
    const proven = setTimeout(() => {
      this.#pauseMs = PAUSE_FIRST_MS;
    }, PROVEN_MS);
    const ended = (): void => {
      clearTimeout(proven);
      if (this.#child === child) this.#runAgain();
    };
    this.#child = child;
    child.once('error', ended);
    child.once('exit', ended);
    createInterface({ input: child.stdout }).on('line', (line) => {
      if (this.#child === child) this.#listener.onLine(line);
    });
  }

  #runAgain(): void {
    this.#child = null;
    this.#timer = setTimeout(() => {
      this.#timer = null;
      this.#run();
      this.#listener.onResumed();
    }, this.#pauseMs);
    this.#pauseMs = Math.min(2 * this.#pauseMs, PAUSE_MAX_MS);
  }
}

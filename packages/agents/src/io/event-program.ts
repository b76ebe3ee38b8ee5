/**
 * Supervises a long-running program that prints one line per kernel event. The program is restarted if it exits, and is
 * killed when this process exits.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { agentBaseEnvironment } from './agent-environment.ts';

/** The initial restart delay. It doubles each time the program exits soon after starting. */
const PAUSE_FIRST_MS = 250;
const PAUSE_MAX_MS = 60_000;
/** The restart delay is reset once the program has run this long. */
const PROVEN_MS = 10_000;
/** Makes the kernel kill the program when the thread that started it exits, even after a crash. */
const ENDS_WITH_PARENT = ['setpriv', '--pdeathsig', 'KILL', '--'] as const;

export interface EventProgramListener {
  onLine(line: string): void;
  /** Called after the program was restarted. Events may have been missed in the meantime. */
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

  /** True if the program is running and delivering events. */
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

/** Runs the scheduler of another checkout as a program, and keeps its answers on disk. */
import { spawn } from 'node:child_process';
import { hash } from 'node:crypto';
import { existsSync, globSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Answer, Input } from './answer.ts';

export class OtherBuild {
  readonly #checkout: string;
  readonly #cache: string;
  #program: ReturnType<typeof startProgram> | undefined;

  /** Both paths are absolute. A change to the checkout's scheduler, or to the form of the answers, begins a new cache. */
  constructor(checkout: string, cacheRoot: string) {
    const sources = globSync(join(checkout, 'packages/scheduler/src/**/*.ts')).sort();
    if (sources.length === 0) throw new Error(`${checkout} is not a checkout of Nyx.`);
    const own = ['answer.ts', 'lacking-settings.ts', 'step.ts'].map((file) => join(import.meta.dirname, file));
    this.#checkout = checkout;
    this.#cache = join(cacheRoot, hash('sha1', Buffer.concat([...sources, ...own].map((file) => readFileSync(file)))));
    mkdirSync(this.#cache, { recursive: true });
  }

  /** Takes one question at a time. Throws if the program ends. */
  async answer({ cib, nowMs }: Input): Promise<Answer> {
    const question = JSON.stringify({ cib, nowMs });
    const file = join(this.#cache, hash('sha1', question));
    if (existsSync(file)) return JSON.parse(readFileSync(file, 'utf8'));
    this.#program ??= startProgram(this.#checkout);
    this.#program.input.write(`${question}\n`);
    const { done, value } = await this.#program.lines.next();
    if (done) throw new Error(`The scheduler in ${this.#checkout} has ended. Are its dependencies installed?`);
    writeFileSync(`${file}.${process.pid}`, value);
    renameSync(`${file}.${process.pid}`, file);
    return JSON.parse(value);
  }

  close(): void {
    this.#program?.input.end();
  }
}

function startProgram(checkout: string) {
  const program = join(import.meta.dirname, 'answer-program.ts');
  const child = spawn(process.execPath, [program, checkout], { stdio: ['pipe', 'pipe', 'inherit'] });
  return { input: child.stdin, lines: createInterface({ input: child.stdout })[Symbol.asyncIterator]() };
}

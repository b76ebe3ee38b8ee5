/** The directory in which a long run records its progress, its samples and the evidence of each finding. */
import { appendFileSync, cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { NODES } from './configuration.ts';
import type { SoakedCluster } from './soaked-cluster.ts';
import type { Sample } from './usage.ts';

export interface StepResult {
  readonly serial: number;
  readonly name: string;
  readonly seconds: number;
  readonly violations: readonly string[];
  /** The needless power losses while the machine was overloaded. They do not fail the run. */
  readonly starved: readonly string[];
}

export class RunRecord {
  readonly path: string;

  constructor(path: string) {
    this.path = path;
  }

  /** Prints a line of progress, and appends it to the file `log`. */
  say(line: string): void {
    const text = `${new Date().toISOString().slice(11, 19)} ${line}\n`;
    appendFileSync(join(this.path, 'log'), text);
    process.stdout.write(text);
  }

  add(result: StepResult, sample: Sample): void {
    appendFileSync(join(this.path, 'steps.jsonl'), `${JSON.stringify({ result, sample })}\n`);
  }

  /** Returns the finished steps, each with the sample that was taken after it. */
  steps(): readonly { readonly result: StepResult; readonly sample: Sample }[] {
    const lines = readFileSync(join(this.path, 'steps.jsonl'), 'utf8').split('\n').slice(0, -1);
    return lines.map((line) => JSON.parse(line));
  }

  /** Saves the agents' log, and the status, event log and output of each node, in the subdirectory `name`. */
  async saveEvidence({ lab, agent }: SoakedCluster, name: string): Promise<void> {
    const directory = join(this.path, name);
    mkdirSync(directory, { recursive: true });
    cpSync(join(lab.directory.path, 'logs'), directory, { recursive: true });
    const save = (file: string, items: readonly unknown[]) =>
      writeFileSync(join(directory, file), items.map((item) => `${JSON.stringify(item)}\n`).join(''));
    save('history.jsonl', agent.entries());
    for (const node of NODES) {
      try {
        const status = await lab.api(node).status();
        save(`${node}-status.json`, [status]);
        save(`${node}-events.jsonl`, (await lab.api(node).events(Math.max(0, status.lastEvent - 400))).events);
      } catch (error) {
        save(`${node}-error.json`, [String(error)]);
      }
    }
  }
}

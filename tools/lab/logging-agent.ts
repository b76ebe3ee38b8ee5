/** Controls the resource agent `ocf:lab:Logged` on the lab's nodes, and reads its log as input for the history checker. */
import { appendFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { HistoryEntry } from '@nyx/simulator/history';
import type { Lab } from './lab-client.ts';

/** Shell commands that make the logging agent the only OCF agent of a node, until its next boot. */
export const INSTALL_LOGGING_AGENT = `if ! [ -e /run/ocf ]; then
  install -D '${join(import.meta.dirname, 'agents', 'Logged')}' /run/ocf/lab/Logged
  mount -n --bind /run/ocf /usr/lib/ocf/resource.d
fi
`;

/** An operation of one resource on one node. */
export interface Target {
  readonly operation: string;
  readonly resource: string;
  readonly node: string;
}

/** `once` and `always` exit with 1. `hang` runs until its timeout. Probes never fail. */
export type AgentFault = 'once' | 'always' | 'hang';

/** The resources that share one log. The log has every operation except probes and successful monitors. */
export class LoggingAgent {
  readonly #lab: Lab;
  readonly #name: string;
  readonly #directory: string;
  readonly #faults = new Set<string>();

  /** `name` must be new in this lab. */
  constructor(lab: Lab, name: string) {
    this.#lab = lab;
    this.#name = name;
    this.#directory = join(lab.directory.sharedDirectory, name);
    mkdirSync(this.#directory);
    writeFileSync(join(this.#directory, 'log'), '');
  }

  /** Returns the ID in the cluster of the resource that the log calls `resource`. Neither name may contain a hyphen. */
  idOf(resource: string): string {
    return `${this.#name}-${resource}`;
  }

  /** Returns the log in time order. */
  entries(): readonly HistoryEntry[] {
    const lines = readFileSync(join(this.#directory, 'log'), 'utf8').split('\n').slice(0, -1);
    return lines.map((line) => JSON.parse(line) as HistoryEntry).toSorted((one, other) => one.atMs - other.atMs);
  }

  /** Logs an event that the agents cannot see. */
  record(entry: HistoryEntry): void {
    appendFileSync(join(this.#directory, 'log'), `${JSON.stringify(entry)}\n`);
  }

  /** Makes an operation other than a monitor take `seconds`, after any hold. */
  delay(target: Target, seconds: number): void {
    writeFileSync(this.#fileOf(target, 'delay'), String(seconds));
  }

  /** Keeps an operation other than a monitor in flight until the returned function is called. */
  hold(target: Target): () => void {
    writeFileSync(this.#fileOf(target, 'hold'), '');
    return () => rmSync(this.#fileOf(target, 'hold'));
  }

  fail(target: Target, fault: AgentFault): void {
    this.#faults.add(this.#fileOf(target, 'fault'));
    writeFileSync(this.#fileOf(target, 'fault'), fault);
  }

  removeFaults(): void {
    for (const file of this.#faults) rmSync(file, { force: true });
  }

  /** Stops a running resource without the cluster's knowledge. */
  async crash(resource: string, node: string): Promise<void> {
    this.record({ atMs: Date.now(), type: 'crash', node, resource });
    const { status, stderr } = await this.#lab.exec(node, ['rm', `/run/resource-agents/${this.#name}.${resource}`]);
    if (status !== 0) throw new Error(`${resource} does not run on ${node}: ${stderr}`);
  }

  #fileOf({ operation, resource, node }: Target, kind: string): string {
    return join(this.#directory, `${operation}.${resource}.${node}.${kind}`);
  }
}

/** Keeps this node's agent logs in files, and offers them to all nodes for `nyxctl logs`. */
import { join } from 'node:path';
import type { AgentLogLine } from '@nyx/agents';
import { withoutNumber } from '@nyx/config';
import { mergeLogParts, type ResourceLogLine, ResourceLogPart, ResourceLogQuestion } from '@nyx/contract';
import { readResourceLog } from '@nyx/crm';
import { type Log, within } from '@nyx/foundation';
import { RotatingFile } from '@nyx/foundation/files';
import type { RingClient } from '@nyx/membership/client';
import { GroupSurvey } from '@nyx/membership/survey';

const FILE_BYTES_MAX = 256 * 1024;
const ANSWER_LIMIT_MS = 10_000;
/** Recurring monitors have their own file, so that they cannot displace the lines of the last start. */
const KINDS = ['operations', 'monitors'] as const;

export class ResourceLogs {
  readonly #directory: string;
  readonly #node: string;
  readonly #files = new Map<string, RotatingFile>();

  constructor(stateDirectory: string, node: string) {
    this.#directory = join(stateDirectory, 'agent-logs');
    this.#node = node;
  }

  /** Never waits for the disk. A line that cannot be written is dropped. */
  add({ intervalMs, ...text }: AgentLogLine): void {
    const path = this.#pathOf(withoutNumber(text.resource), intervalMs > 0 ? 'monitors' : 'operations');
    const file = this.#files.get(path) ?? new RotatingFile(path, FILE_BYTES_MAX);
    this.#files.set(path, file);
    const line: ResourceLogLine = { at: new Date().toISOString(), node: this.#node, ...text };
    // The line break comes first, so that a line that a power failure cut short cannot damage the next.
    file.append(`\n${JSON.stringify(line)}`);
  }

  async read(question: ResourceLogQuestion): Promise<ResourceLogPart> {
    const { node = this.#node, since, primitives } = question;
    const sinceMs = since === undefined ? 0 : Date.parse(since);
    let newest: ResourceLogPart = { lines: [], truncated: false };
    if (node !== this.#node) return newest;
    for (const path of primitives.flatMap((id) => KINDS.map((kind) => this.#pathOf(id, kind)))) {
      await this.#files.get(path)?.drained();
      const lines = await readResourceLog(path, sinceMs);
      newest = mergeLogParts([newest, { lines, truncated: false }], question);
    }
    return newest;
  }

  /** Starts answering the other nodes, and returns the function that collects the answers by node ID. */
  async share(ring: RingClient, log: Log) {
    const survey = new GroupSurvey(await ring.join('nyx.logs'), {
      command: 'nyxctl logs',
      question: ResourceLogQuestion,
      answer: ResourceLogPart,
      respond: (question) => this.read(question),
      log,
    });
    return async (question: ResourceLogQuestion): Promise<ReadonlyMap<number, ResourceLogPart>> => {
      const answers = question.node === this.#node ? new Map() : await survey.ask(question, ANSWER_LIMIT_MS);
      // This node's lines must be available even if the ring delivers nothing.
      const own = answers.get(survey.node) ?? (await within(this.read(question), ANSWER_LIMIT_MS));
      return own ? answers.set(survey.node, own) : answers;
    };
  }

  flushAtExit(): void {
    for (const file of this.#files.values()) file.flushAtExit();
  }

  #pathOf(primitive: string, kind: (typeof KINDS)[number]): string {
    return join(this.#directory, `${encodeURIComponent(primitive)}.${kind}.jsonl`);
  }
}

/**
 * Reads agent metadata by running the agent.
 *
 * Results are cached by file path and modification time. Failures are not cached, so a repaired agent is queried again.
 */
import { stat } from 'node:fs/promises';
import { NyxError, t } from '@nyx/foundation';
import type { AgentMetadata } from '../core/agent-metadata.ts';
import { errorSummaryLine } from '../core/error-summary-line.ts';
import { parseAgentMetadata } from '../core/parse-metadata.ts';
import { printableTail } from '../core/printable-text.ts';
import { agentBaseEnvironment } from './agent-environment.ts';
import type { AgentFile } from './agent-files.ts';
import { type AgentProcessContext, type AgentProcessOutcome, startAgentProcess } from './agent-process.ts';

const TIMEOUT_MS = 30_000;
const OUTPUT_BYTES_MAX = 1 << 20;
const REASON_CHARACTERS_MAX = 1000;

interface Kept {
  readonly modifiedMs: number;
  readonly metadata: Promise<AgentMetadata | NyxError>;
}

function failure(agent: string, outcome: AgentProcessOutcome): NyxError | null {
  const { end } = outcome;
  if (end.kind === 'exited' && end.exitCode === 0) return null;
  const errorLine = errorSummaryLine(printableTail(outcome.stderr, REASON_CHARACTERS_MAX));
  const what =
    end.kind === 'exited'
      ? t`the metadata action of ${agent} exited with code ${end.exitCode}`
      : end.kind === 'timed-out'
        ? t`the metadata action of ${agent} timed out after ${TIMEOUT_MS} ms`
        : end.kind === 'not-started'
          ? t`the metadata action of ${agent} could not be started: ${end.reason}`
          : t`the metadata action of ${agent} was killed by a signal`;
  return new NyxError('NYX_AGENT_METADATA_UNREADABLE', `${what}${errorLine ? `: ${errorLine}` : ''}`, {
    data: { agent },
  });
}

export class MetadataReader {
  readonly #environment: Readonly<Record<string, string>>;
  readonly #surroundings: AgentProcessContext;
  readonly #kept = new Map<string, Kept>();

  constructor(environment: Readonly<Record<string, string>>, surroundings: AgentProcessContext) {
    this.#environment = environment;
    this.#surroundings = surroundings;
  }

  /** Returns the metadata of `agent`, whose executable is `file`, or an error that explains why it is unavailable. */
  async read(agent: string, file: AgentFile): Promise<AgentMetadata | NyxError> {
    const modifiedMs = await stat(file.path).then(
      ({ mtimeMs }) => mtimeMs,
      () => Number.NaN,
    );
    const kept = this.#kept.get(file.path);
    if (kept?.modifiedMs === modifiedMs) return kept.metadata;
    const metadata = this.#ask(agent, file);
    this.#kept.set(file.path, { modifiedMs, metadata });
    const answer = await metadata;
    if (answer instanceof NyxError) this.#kept.delete(file.path);
    return answer;
  }

  async #ask(agent: string, file: AgentFile): Promise<AgentMetadata | NyxError> {
    const base = agentBaseEnvironment(this.#environment);
    const ofKind =
      file.ocfRoot === null
        ? { args: [], input: 'action=metadata\n', environment: base }
        : { args: ['meta-data'], environment: { ...base, OCF_ROOT: file.ocfRoot } };
    const limits = { timeoutMs: TIMEOUT_MS, stdoutBytesMax: OUTPUT_BYTES_MAX };
    const running = await startAgentProcess({ file: file.path, ...ofKind, ...limits }, this.#surroundings);
    const outcome = await running.outcome;
    return failure(agent, outcome) ?? parseAgentMetadata(agent, new TextDecoder().decode(outcome.stdout));
  }
}

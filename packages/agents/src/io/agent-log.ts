/**
 * Logs the output and the results of resource agents, without secrets and at a limited rate.
 *
 * Output is logged as it arrives, because an agent that hangs may never end before its node is fenced.
 */
import { type Log, printable, t } from '@nyx/foundation';
import type { AgentLogLine, OperationRequest } from '../contract.ts';
import { parseOutputLine } from '../core/output-level.ts';
import { printableOutput, withoutSecrets } from '../core/printable-text.ts';
import { secretValues } from './agent-class.ts';

const WINDOW_MS = 60_000;
const LINES_PER_WINDOW = { recurring: 30, single: 200 } as const;
const MESSAGE_LENGTH_MAX = 1000;
/** Far more is read of a line than is logged, so that a secret at the end of the message is recognized. */
const LINE_LENGTH_MAX = 16_384;

/** Receives one output stream of a process. */
export interface OutputReader {
  add(chunk: Uint8Array): void;
  end(): void;
}

type Text = Pick<AgentLogLine, 'level' | 'message'>;

interface Budget {
  readonly timer: NodeJS.Timeout;
  request: OperationRequest;
  readonly logged: { info: number; problem: number };
  suppressed: number;
  isReported: boolean;
}

/** Recurring monitors have their own budget, so that a verbose one cannot hide why a stop has failed. */
const kindOf = ({ intervalMs }: OperationRequest) => (intervalMs > 0 ? 'recurring' : 'single');
const keyOf = (request: OperationRequest): string => `${kindOf(request)} ${request.resource}`;

/** Redacts first and last, because removing characters can break a secret apart, or join its parts. */
function safeMessage(line: string, request: OperationRequest): string {
  const secrets = secretValues(request).flatMap((secret) => [...new Set([secret, ...secret.split(/\r?\n/)])]);
  const { message } = parseOutputLine(printableOutput(withoutSecrets(line, secrets)));
  const text = withoutSecrets(printable(message), secrets);
  return text.length > MESSAGE_LENGTH_MAX ? `${text.slice(0, MESSAGE_LENGTH_MAX - 1)}…` : text;
}

/** Returns a function that takes the lines of one stream in order, and replaces each PEM private key with one note. */
function privateKeyFilter(): (line: string) => string {
  let isInKey = false;
  return (line) => {
    const begins = /-----BEGIN [A-Z ]{0,20}PRIVATE KEY/.test(line);
    if (!begins && !isInKey) return line;
    isInKey = !/-----END [A-Z ]{0,20}PRIVATE KEY/.test(line);
    return begins ? t`(a private key was omitted)` : '';
  };
}

export class AgentLog {
  readonly #log: Log;
  readonly #onLine: (line: AgentLogLine) => void;
  readonly #budgets = new Map<string, Budget>();

  constructor(log: Log, onLine: (line: AgentLogLine) => void = () => {}) {
    this.#log = log;
    this.#onLine = onLine;
  }

  /** Returns a reader for the stdout or the stderr of the operation's agent. */
  reader(request: OperationRequest): OutputReader {
    const decoder = new TextDecoder();
    const withoutKeys = privateKeyFilter();
    let unfinished = '';
    return {
      add: (chunk) => {
        const lines = (unfinished + decoder.decode(chunk, { stream: true })).split('\n');
        unfinished = (lines.pop() ?? '').slice(0, LINE_LENGTH_MAX);
        this.#take(request, lines.map(withoutKeys));
      },
      end: () => {
        this.#take(request, [withoutKeys(unfinished)]);
        unfinished = '';
        const budget = this.#budgets.get(keyOf(request));
        if (budget?.isReported === false) this.#reportSuppressed(budget);
      },
    };
  }

  /** Logs a warning that may quote the agent, within the rate limit. Returns its text, printable and without secrets. */
  warn(request: OperationRequest, text: string): string {
    const line = `WARNING: ${text.slice(0, LINE_LENGTH_MAX)}`;
    this.#take(request, [line]);
    return safeMessage(line, request);
  }

  /** Logs a line regardless of the rate limit. The text must be free of secrets. */
  write({ resource, action, intervalMs }: OperationRequest, { level, message }: Text, fields = {}): void {
    this.#log.log(level, `${action} of ${resource}: ${message}`, { resource, action, ...fields });
    this.#onLine({ resource, action, intervalMs, level, message });
  }

  close(): void {
    for (const budget of this.#budgets.values()) this.#endWindow(budget);
  }

  #take(request: OperationRequest, lines: readonly string[]): void {
    let budget: Budget | undefined;
    for (const line of lines) {
      if (line.trim() === '') continue;
      budget ??= this.#budgetOf(request);
      const { level } = parseOutputLine(line);
      // The error usually follows the progress messages, so they must not use up its budget.
      const count = ++budget.logged[level === 'info' ? 'info' : 'problem'];
      if (count > LINES_PER_WINDOW[kindOf(request)]) budget.suppressed += 1;
      else this.write(request, { level, message: safeMessage(line.slice(0, LINE_LENGTH_MAX), request) });
    }
  }

  #budgetOf(request: OperationRequest): Budget {
    const budget: Budget = this.#budgets.get(keyOf(request)) ?? {
      timer: setTimeout(() => this.#endWindow(budget), WINDOW_MS).unref(),
      request,
      logged: { info: 0, problem: 0 },
      suppressed: 0,
      isReported: false,
    };
    budget.request = request;
    this.#budgets.set(keyOf(request), budget);
    return budget;
  }

  #endWindow(budget: Budget): void {
    clearTimeout(budget.timer);
    this.#budgets.delete(keyOf(budget.request));
    this.#reportSuppressed(budget);
  }

  #reportSuppressed(budget: Budget): void {
    if (budget.suppressed === 0) return;
    const message = t`the rate limit suppressed ${budget.suppressed} of the agent's lines`;
    this.write(budget.request, { level: 'warn', message });
    budget.suppressed = 0;
    budget.isReported = true;
  }
}

/** The code that runs inside the query worker thread. It answers one query at a time. */
import { readlinkSync } from 'node:fs';
import { parentPort } from 'node:worker_threads';
import type { ValidationEnvironment } from '@nyx/config';
import { assert, isNyxError, type MessageLanguage, type NyxErrorCode, type NyxErrorData } from '@nyx/foundation';
import { inLanguage } from '@nyx/foundation/language';
import type { QueryHandlers, QueryName } from './query-handlers.ts';
import { validationHandlers } from './validation-handlers.ts';

/** The maximum size of a result, in characters of JSON. The main thread has to receive and serialize it. */
const ANSWER_MAX = 16 * 1024 * 1024;

export interface QueryMessage {
  readonly question: QueryName;
  /** `null` if the reader is not known yet. */
  readonly language: MessageLanguage | null;
  readonly about: readonly unknown[];
}

/** Sent once the thread has started. `thread` is its path under `/proc`, such as `42/task/43`. */
export interface ReadyMessage {
  readonly type: 'ready';
  readonly thread: string;
}

export type AnswerMessage =
  | { readonly type: 'answer'; readonly answer: unknown }
  | { readonly type: 'too-long' }
  | {
      readonly type: 'refusal';
      readonly code: NyxErrorCode;
      readonly message: string;
      readonly remedy: string;
      readonly data: NyxErrorData;
    };

/** Answers queries from the parent thread until this thread is terminated. */
export function serveQueries(surroundings: Omit<ValidationEnvironment, 'agents'>): void {
  assert(parentPort !== null, 'the query worker must run in a worker thread');
  const port = parentPort;
  let handlers: Partial<QueryHandlers> = validationHandlers(surroundings);
  const answerTo = ({ question, about }: QueryMessage): AnswerMessage => {
    try {
      const answer = (handlers[question] as (...about: readonly unknown[]) => unknown)(...about);
      return JSON.stringify(answer).length > ANSWER_MAX ? { type: 'too-long' } : { type: 'answer', answer };
    } catch (error) {
      if (!isNyxError(error)) throw error;
      const { code, message, remedy, data } = error;
      return { type: 'refusal', code, message, remedy, data };
    }
  };
  port.postMessage({ type: 'ready', thread: readlinkSync('/proc/thread-self') } satisfies ReadyMessage);
  port.on('message', async (message: QueryMessage) => {
    // The other handlers take longer to load than a validation takes. The parent sends no query before this one is answered.
    if (!handlers[message.question]) handlers = (await import('./query-handlers.ts')).queryHandlers(surroundings);
    port.postMessage(inLanguage(message.language, () => answerTo(message)));
  });
}

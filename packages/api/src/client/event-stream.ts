/** Reads server-sent events from a response body. */
import { NyxError } from '@nyx/foundation';
import { createParser, type EventSourceMessage } from 'eventsource-parser';
import type { Transport } from './transport.ts';

/**
 * The size limit of one streamed message. Event log entries and statuses are far smaller, so a larger message cannot
 * come from a Nyx server.
 */
const MESSAGE_CHARACTERS_MAX = 16 * 1024 * 1024;

/**
 * Yields the messages of one stream. Returns when `signal` aborts; throws `NYX_API_UNREACHABLE` if the server closes
 * the stream, and `NYX_API_UNEXPECTED_ANSWER` if a message is too large.
 */
export async function* messagesOfStream(
  response: ReturnType<Transport['stream']>,
  signal: AbortSignal | undefined,
): AsyncGenerator<EventSourceMessage, void, undefined> {
  const messages: EventSourceMessage[] = [];
  const parser = createParser({
    maxBufferSize: MESSAGE_CHARACTERS_MAX,
    onEvent: (message) => messages.push(message),
    onError({ type }) {
      // The HTML standard tells a client to ignore the other errors, such as an unknown field.
      if (type === 'max-buffer-size-exceeded')
        throw new NyxError('NYX_API_UNEXPECTED_ANSWER', 'The API sent an event that exceeds the size limit.');
    },
  });
  try {
    const answer = await response;
    answer.setEncoding('utf8');
    for await (const text of answer as AsyncIterable<string>) {
      parser.feed(text);
      yield* messages.splice(0);
    }
  } catch (cause) {
    if (signal?.aborted) return;
    if (cause instanceof NyxError) throw cause;
    throw new NyxError('NYX_API_UNREACHABLE', 'The connection to the API was lost.', { cause });
  }
  if (!signal?.aborted) throw new NyxError('NYX_API_UNREACHABLE', 'The API closed the stream.');
}

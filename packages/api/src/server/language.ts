/** Renders responses in the language that the `Accept-Language` header asks for (RFC 9110, section 12.5.4). */
import type { IncomingHttpHeaders } from 'node:http';
import { type MessageLanguage, selectedLanguage, translated } from '@nyx/foundation';
import { inLanguage } from '@nyx/foundation/language';

interface Reader {
  readonly headers: IncomingHttpHeaders;
}

/** The fields of responses that hold a message, or a list of messages. */
const MESSAGE_FIELDS = new Set([
  ...['answers', 'blockedBy', 'cause', 'detail', 'error', 'exitReason', 'headline', 'how', 'lastError', 'message'],
  ...['origin', 'passed', 'pending', 'reason', 'remarks', 'remedy', 'risk', 'sentence', 'summary', 'problem', 'why'],
  ...['assumed', 'witness'],
]);
/** The fields whose content is for programs, or is named by the operator. */
const DATA_FIELDS = new Set(['attributes', 'data', 'meta', 'object', 'parameters', 'params', 'settings']);

/** Returns the supported language that the client prefers. The default is English. */
export function languageOf({ headers }: Reader): MessageLanguage {
  const ranges = (headers['accept-language'] ?? '').toLowerCase().split(',', 32);
  const offers = ranges.flatMap((range) => {
    const [, language, weight = '1'] = /^(en|ja|\*)(?:-[\w-]+)?(?:;q=([\d.]+))?$/.exec(range.replace(/\s/g, '')) ?? [];
    return language && Number(weight) > 0 ? [{ language, weight: Number(weight) }] : [];
  });
  return offers.sort((one, other) => other.weight - one.weight)[0]?.language === 'ja' ? 'ja' : 'en';
}

/** Calls `render` in the language of the request. `render` must change nothing; see `inLanguage`. */
export const forReader = <Result>(request: Reader, render: () => Result): Result =>
  inLanguage(languageOf(request), render);

function translateField(value: unknown, field: string): unknown {
  if (typeof value === 'string') return MESSAGE_FIELDS.has(field) ? translated(value) : value;
  if (typeof value !== 'object' || value === null || DATA_FIELDS.has(field)) return value;
  if (Array.isArray(value)) return value.map((each) => translateField(each, field));
  return Object.fromEntries(Object.entries(value).map(([name, each]) => [name, translateField(each, name)]));
}

/** Returns a response with its English messages in the selected language. `response` is not modified. */
export const translatedResponse = <Response>(response: Response): Response =>
  selectedLanguage() === 'en' ? response : (translateField(response, '') as Response);

/**
 * Renders responses in the language that the `Accept-Language` header asks for (RFC 9110, section 12.5.4), and with the marks
 * of their commands if the `Prefer` header does (RFC 7240).
 */
import type { IncomingHttpHeaders } from 'node:http';
import { type MessageLanguage, withoutCommandMarks } from '@nyx/foundation';
import { inLanguage } from '@nyx/foundation/language';

interface Reader {
  readonly headers: IncomingHttpHeaders;
}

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

/** Returns a serialized response without the marks of its commands, unless the client displays them. */
export const withPreferredMarks = ({ headers }: Reader, text: string): string =>
  headers.prefer?.includes('command-marks') ? text : withoutCommandMarks(text);

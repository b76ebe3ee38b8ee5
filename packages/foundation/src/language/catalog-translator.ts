/**
 * Renders messages from a catalog, and translates messages that were already rendered in English.
 *
 * For the latter, the catalog's keys are the rules of a grammar. A text is translated only if the whole of it is a
 * message, or a sequence of messages. Each value is a name, another message, or foreign text that is kept as it is.
 * See docs/decisions/0081-translating-messages.md.
 */
import type { MessageLanguage, Translator } from './message.ts';

/** What the parser must know about the target language. */
export interface Grammar {
  /** The text between two sentences of a paragraph. */
  readonly sentenceGap: string;
  /** Matches a translation that has a predicate, unlike a name or a noun phrase. */
  readonly clause: RegExp;
  /** Match the text before and after a place in a sentence where a clause can stand. */
  readonly beforeClause: RegExp;
  readonly afterClause: RegExp;
}

interface Pattern {
  /** The literal parts of the English template. A value stands between each two. */
  readonly parts: readonly string[];
  readonly literalLength: number;
  /** True if the template is too general to be recognized outside another message. */
  readonly isFragment: boolean;
  readonly translation: string;
  /** For each value, whether the translation can take a clause there. */
  readonly takesClause: readonly boolean[];
}

/** One way to read a text. The reading with the fewest characters of foreign text wins. */
interface Reading<Result> {
  readonly result: Result;
  readonly foreignLength: number;
}

/** A name, several with commas between them, or code in backticks. */
const NAMES = /^(\S+, )*\S*$|^`[^`]*`$/;
/** A shorter template, such as `{0} failed`, could match any text if its values were not restricted. */
const DISTINCTIVE_LENGTH = 16;
const OPENS_QUOTATION = /(: |[("])$/;
/** A template of these words alone, such as `{0} on {1}`, also matches "operation on socket". */
const PARTICLES = /^[ ()]*((as|at|by|from|in|of|on|or|to|until)\b[ ()]*)+$/;
/** Words of typical errors that a short template must not take for a name, as `probe {0}` would in "probe failed". */
const NOT_A_NAME =
  /^(an|connection|device|error|failed|file|host|is|network|no|not|out|socket|the|to|unable|unreachable)\W?$/i;
/** An English message has Japanese only where it quotes an operator or an agent. */
const ALREADY_TRANSLATED = /^[^:("]*[\u3000-\u9fff]/;
/** Limits for one text, which a client or an agent may have chosen to be expensive. */
const TEXT_LENGTH_MAX = 4000;
const STEPS_MAX = 20_000;
const DEPTH_MAX = 100;
/** The limit for all texts of a response, which can have thousands and is rendered on the manager's thread. */
const RESPONSE_STEPS_MAX = 10 * STEPS_MAX;
const CACHED_TEXTS_MAX = 1000;

/** Translations put spaces around a value, as a Latin name needs. Between two Japanese words, they are dropped. */
const fill = (template: string, values: readonly string[]): string =>
  template.replace(/( ?)\{(\d+)\}( ?)/g, (match, before, index, after, offset) => {
    const value = values[index] ?? '';
    const gap = (space: string, left = '', right = ''): string =>
      /^[\u3000-\u9fff]{2}$/.test(left + right) ? '' : space;
    return (
      gap(before, template[offset - 1], value[0]) + value + gap(after, value.at(-1), template[offset + match.length])
    );
  });

const wordsOf = (text: string): string[] => text.toLowerCase().match(/[a-z]+/g) ?? [];

const isBalanced = (text: string): boolean => {
  const [open, close] = [text.indexOf('('), text.indexOf(')')];
  return open <= close && text.split('(').length === text.split(')').length;
};

const better = <Result>(best: Reading<Result> | null, other: Reading<Result> | null): Reading<Result> | null =>
  other && (!best || other.foreignLength < best.foreignLength) ? other : best;

/** Clauses are split at a semicolon first, because it binds least. Then the most specific template is tried. */
const rank = ({ parts, literalLength }: Pattern): number => (parts.join('') === '; ' ? TEXT_LENGTH_MAX : literalLength);

/** Parses one text. `patterns` are the candidates, by rank. */
class MessageParser {
  readonly #patterns: readonly Pattern[];
  readonly #grammar: Grammar;
  readonly #readings = new Map<string, Reading<string> | null>();
  #steps = 0;
  #depth = 0;

  constructor(patterns: readonly Pattern[], grammar: Grammar) {
    this.#patterns = patterns;
    this.#grammar = grammar;
  }

  get steps(): number {
    return this.#steps;
  }

  /** `isFragment` says that the text is a phrase inside a sentence, where no quoted error can stand. */
  message(text: string, isFragment = false): Reading<string> | null {
    const key = `${isFragment} ${text}`;
    const known = this.#readings.get(key);
    if (known !== undefined) return known;
    if (this.#depth >= DEPTH_MAX) return null;
    this.#depth++;
    let best: Reading<string> | null = null;
    for (const pattern of this.#patterns) {
      if (best?.foreignLength === 0 || ++this.#steps > STEPS_MAX) break;
      if (isFragment || !pattern.isFragment) best = better(best, this.#match(pattern, text));
    }
    if (best?.foreignLength !== 0) best = better(best, this.#paragraph(text));
    this.#depth--;
    this.#readings.set(key, best);
    return best;
  }

  #match(pattern: Pattern, text: string): Reading<string> | null {
    const [first = ''] = pattern.parts;
    // A clause is capitalized when it starts a sentence.
    const starts = text.startsWith(first) || text.startsWith(first.charAt(0).toUpperCase() + first.slice(1));
    if (!starts || (pattern.parts.length > 1 && !text.endsWith(pattern.parts.at(-1) ?? ''))) return null;
    const values = this.#values(pattern, 1, text.slice(first.length));
    return values && { ...values, result: fill(pattern.translation, values.result) };
  }

  /** Reads `text` as the value before the part `index`, followed by the rest of the template. */
  #values(pattern: Pattern, index: number, text: string): Reading<string[]> | null {
    const part = pattern.parts[index];
    if (part === undefined) return text === '' ? { result: [], foreignLength: 0 } : null;
    const mayBeForeign =
      pattern.literalLength >= DISTINCTIVE_LENGTH || OPENS_QUOTATION.test(pattern.parts[index - 1] ?? '');
    const isShort = !mayBeForeign || (index === 1 && wordsOf(pattern.parts.join(' ')).length <= 3);
    // A value that the translation omits is one word of English grammar. Anything longer would be lost.
    const isOmitted = !pattern.translation.includes(`{${index - 1}}`);
    let best: Reading<string[]> | null = null;
    let end = text.indexOf(part, index === pattern.parts.length - 1 ? text.length - part.length : 0);
    while (end >= 0 && best?.foreignLength !== 0 && ++this.#steps <= STEPS_MAX) {
      if (isOmitted && text.slice(0, end).includes(' ')) break;
      const isProse = isShort && !isOmitted && NOT_A_NAME.test(text.slice(0, end));
      const rest = isProse ? null : this.#values(pattern, index + 1, text.slice(end + part.length));
      const value = rest && this.#value(text.slice(0, end), mayBeForeign, pattern.takesClause[index - 1]);
      if (rest && value) {
        const foreignLength = value.foreignLength + rest.foreignLength;
        best = better(best, { result: [value.result, ...rest.result], foreignLength });
      }
      end = end < text.length ? text.indexOf(part, end + 1) : -1;
    }
    return best;
  }

  #value(text: string, mayBeForeign: boolean, takesClause = false): Reading<string> | null {
    if (NAMES.test(text)) return { result: text, foreignLength: 0 };
    // Foreign text is usually a quoted error, so a reading that takes it for a name is less likely.
    const foreign = mayBeForeign ? { result: text, foreignLength: text.length * (takesClause ? 1 : 2) } : null;
    if (!takesClause && (/[;:] /.test(text) || !isBalanced(text))) return foreign;
    const reading = this.message(text, !takesClause);
    // In "a is offline; b must be fenced", the subject of "must be fenced" could also be read as "a is offline; b".
    const isMisplaced = reading && !takesClause && this.#grammar.clause.test(reading.result);
    return isMisplaced ? { ...reading, foreignLength: reading.foreignLength + 1 } : (reading ?? foreign);
  }

  /** Reads a sentence that has lost its period, because it is quoted at the end of another one. */
  #unterminated(text: string): Reading<string> | null {
    const reading = text.endsWith('.') ? null : this.message(`${text}.`);
    return reading && { ...reading, result: reading.result.replace(/。$/, '') };
  }

  #paragraph(text: string): Reading<string> | null {
    let best: Reading<string> | null = null;
    for (const { index } of text.matchAll(/(?<=[.?]) /g)) {
      if (best?.foreignLength === 0 || ++this.#steps > STEPS_MAX) break;
      const first = this.message(text.slice(0, index));
      const rest = first && (this.message(text.slice(index + 1)) ?? this.#unterminated(text.slice(index + 1)));
      if (!first || !rest) continue;
      const foreignLength = first.foreignLength + rest.foreignLength;
      best = better(best, { result: first.result + this.#grammar.sentenceGap + rest.result, foreignLength });
    }
    return best;
  }
}

export class CatalogTranslator implements Translator {
  readonly language: MessageLanguage;
  readonly sentenceGap: string;
  readonly #grammar: Grammar;
  readonly #translations: ReadonlyMap<string, string>;
  /** The patterns by their longest word, or by the empty string if they have none. */
  readonly #patterns = new Map<string, Pattern[]>();
  readonly #cache = new Map<string, string>();
  #stepsLeft = RESPONSE_STEPS_MAX;

  constructor(language: MessageLanguage, catalog: Readonly<Record<string, string>>, grammar: Grammar) {
    this.language = language;
    this.sentenceGap = grammar.sentenceGap;
    this.#grammar = grammar;
    this.#translations = new Map(Object.entries(catalog).filter(([, translation]) => translation !== ''));
    for (const [key, translation] of this.#translations) {
      const parts = key.split(/\{\d+\}/);
      // A template such as `{0}s`, `{0} {1}` or `{0} {1} on {2}` would match too much.
      if (/^([a-z]*| +)$/.test(parts.join('')) || /^\{0\} \{1\} (on|from) \{/.test(key)) continue;
      // Letters next to a value are only a part of a word in the rendered text.
      const words = wordsOf(key.replace(/[a-z]*\{\d+\}[a-z]*/gi, ' '));
      const word = words.reduce((longest, each) => (each.length > longest.length ? each : longest), '');
      const patterns = this.#patterns.get(word) ?? [];
      const takesClause = parts.slice(1).map((_, index) => {
        const [before = '', after] = translation.split(`{${index}}`);
        return after !== undefined && grammar.beforeClause.test(before) && grammar.afterClause.test(after);
      });
      patterns.push({
        parts,
        literalLength: parts.join('').length,
        isFragment: PARTICLES.test(parts.join('')),
        translation,
        takesClause,
      });
      this.#patterns.set(word, patterns);
    }
  }

  /** Renews the limit on parsing. Beyond that limit, `translate` translates only the texts in its cache. */
  beginResponse(): void {
    this.#stepsLeft = RESPONSE_STEPS_MAX;
  }

  render(key: string, values: readonly string[]): string | null {
    const translation = this.#translations.get(key);
    return translation === undefined ? null : fill(translation, values);
  }

  translate(english: string): string {
    if (english.length > TEXT_LENGTH_MAX || NAMES.test(english) || ALREADY_TRANSLATED.test(english)) return english;
    const known = this.#cache.get(english);
    if (known !== undefined || this.#stepsLeft <= 0) return known ?? english;
    const text = this.#parse(english);
    if (this.#cache.size >= CACHED_TEXTS_MAX) this.#cache.clear();
    this.#cache.set(english, text);
    return text;
  }

  #parse(english: string): string {
    // The filter ignores a capital at the start of a template, and a period at its end.
    const candidates = ['', ...new Set(wordsOf(english))]
      .flatMap((word) => this.#patterns.get(word) ?? [])
      .filter(({ parts }) =>
        parts.every((part, index) => english.includes(part.slice(index === 0 ? 1 : 0).replace(/\.$/, ''))),
      )
      .sort((one, other) => rank(other) - rank(one));
    const parser = new MessageParser(candidates, this.#grammar);
    const text =
      parser.message(english)?.result ?? english.replace(/\S.*/g, (line) => parser.message(line)?.result ?? line);
    this.#stepsLeft -= parser.steps;
    return text;
  }
}

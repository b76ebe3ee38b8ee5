/**
 * The documents that were in force before the present one, so that people can compare with them and go back.
 *
 * They are part of the state, because whoever is asked must know them, also a node that was away. The state travels to each node that joins
 * and is written often, so an earlier document is kept as what differs from its successor, and there is a limit to all of them together.
 */
import type { ConfigurationRevision } from '../../contract/configuration-history.ts';

/** How a document came into force. */
export type Edition = Readonly<ConfigurationRevision>;

/** An earlier document: the first `start` and the last `end` characters of its successor, with `text` between them. */
export interface EarlierEdition extends Edition {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

/** What the state has of documents. */
interface Documents {
  document: string;
  edition: Edition | null;
  earlier: readonly EarlierEdition[];
}

const EARLIER_MAX = 100;
/** Of the texts together. The latest is kept whatever its size: it is what people go back to. */
const EARLIER_CHARACTERS_MAX = 128 * 1024;

/** Takes `document` into the state; the one before it becomes an earlier one. */
export function succeed(state: Documents, document: string, edition: Edition): void {
  if (state.edition !== null) {
    state.earlier = withinLimits([...state.earlier, { ...state.edition, ...difference(state.document, document) }]);
  }
  state.edition = edition;
  state.document = document;
}

function withinLimits(editions: readonly EarlierEdition[]): readonly EarlierEdition[] {
  let characters = 0;
  const beyond = editions.findLastIndex(({ text }, index) => {
    characters += text.length;
    return index < editions.length - 1 && characters > EARLIER_CHARACTERS_MAX;
  });
  return editions.slice(Math.max(beyond + 1, editions.length - EARLIER_MAX));
}

function difference(document: string, successor: string): Pick<EarlierEdition, 'start' | 'end' | 'text'> {
  const shorter = Math.min(document.length, successor.length);
  const start = most(shorter, (length) => document.slice(0, length) === successor.slice(0, length));
  const end = most(shorter - start, (length) => {
    const [one, other] = [document.length - length, successor.length - length];
    return document.slice(one) === successor.slice(other);
  });
  return { start, end, text: document.slice(start, document.length - end) };
}

/** The largest number up to `limit` that fits, where with a number each smaller one fits: a large document is compared in milliseconds. */
function most(limit: number, fits: (length: number) => boolean): number {
  let [known, beyond] = [0, limit + 1];
  while (beyond - known > 1) {
    const middle = Math.floor((known + beyond) / 2);
    if (fits(middle)) known = middle;
    else beyond = middle;
  }
  return known;
}

export interface KeptDocument {
  readonly edition: Edition;
  readonly document: string;
}

/** Every document that is kept, the latest first. */
export function* editions(state: Documents): Generator<KeptDocument> {
  let { document } = state;
  if (state.edition !== null) yield { edition: state.edition, document };
  for (const { start, end, text, ...edition } of state.earlier.toReversed()) {
    document = document.slice(0, start) + text + document.slice(document.length - end);
    yield { edition, document };
  }
}

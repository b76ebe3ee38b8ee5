/**
 * A fast parser for the XML subset that clusters write: elements, double-quoted attributes without entities, white
 * space and comments. All other documents, and all error reporting, are left to the strict parser (`parse-xml.ts`).
 */
import type { XmlElement } from './xml-tree.ts';

/**
 * Matches the characters that need special handling: line endings other than `\n`, characters that XML forbids, and
 * surrogates.
 */
const UNUSUAL = /[^\t\n\x20-\ud7ff\ue000-\ufffd]/;
const DECLARATION = /^<\?xml version="1\.0"(?: encoding="[A-Za-z][A-Za-z0-9._-]*")?(?: standalone="(?:yes|no)")?\?>/;
const NAME = /^[A-Za-z_][A-Za-z0-9_.-]*$/;
/** Matches the character that ends the name in a start tag. */
const NAME_END = /[\n\t />]/g;
const [TAB, LINE_FEED, SPACE, SLASH, GREATER] = [9, 10, 32, 47, 62];

/** Size limits for a document. The strict parser rejects a document that exceeds them. */
export interface XmlBounds {
  readonly depthMax: number;
  readonly elementsMax: number;
}

/** Returns the root element, or `null` if the document is invalid or outside the supported subset. */
export function parsePlainXml(text: string, bounds: XmlBounds): XmlElement | null {
  return UNUSUAL.test(text) ? null : new PlainReader(text, bounds).read();
}

/** Checks whether a character occurs in a range of the text. Ranges must be queried in increasing order. */
class Ahead {
  readonly #text: string;
  readonly #character: string;
  #at = -1;

  constructor(text: string, character: string) {
    this.#text = text;
    this.#character = character;
  }

  isWithin(from: number, end: number): boolean {
    if (this.#at < from) {
      const next = this.#text.indexOf(this.#character, from);
      this.#at = next === -1 ? this.#text.length : next;
    }
    return this.#at < end;
  }
}

class PlainReader {
  readonly #text: string;
  readonly #bounds: XmlBounds;
  readonly #open: XmlElement[] = [];
  /** A cache of the XML element and attribute names that have already been validated. */
  readonly #names = new Set<string>();
  readonly #unfit: readonly Ahead[];
  #root: XmlElement | null = null;
  #count = 0;
  #at = 0;
  #line = 1;
  #lineStart = 0;
  #lineEnd: number;

  constructor(text: string, bounds: XmlBounds) {
    this.#text = text;
    this.#bounds = bounds;
    this.#unfit = ['<', '&', '\n', '\t'].map((character) => new Ahead(text, character));
    this.#lineEnd = this.#nextLineEnd(0);
  }

  read(): XmlElement | null {
    this.#at = DECLARATION.exec(this.#text)?.[0].length ?? 0;
    for (this.#skipSpace(); this.#at < this.#text.length; this.#skipSpace()) {
      if (!this.#readMarkup()) return null;
    }
    return this.#open.length === 0 ? this.#root : null;
  }

  #readMarkup(): boolean {
    if (this.#text[this.#at] !== '<') return false;
    if (this.#text[this.#at + 1] === '/') return this.#closeElement();
    if (this.#text.startsWith('<!--', this.#at)) return this.#skipComment();
    this.#at += 1;
    return this.#openElement();
  }

  #skipComment(): boolean {
    const dashes = this.#text.indexOf('--', this.#at + 4);
    if (dashes === -1 || this.#text[dashes + 2] !== '>') return false;
    this.#at = dashes + 3;
    return true;
  }

  #closeElement(): boolean {
    const element = this.#open.pop();
    if (!element || !this.#text.startsWith(element.name, this.#at + 2)) return false;
    this.#at += 2 + element.name.length;
    this.#skipSpace();
    this.#at += 1;
    return this.#text.charCodeAt(this.#at - 1) === GREATER;
  }

  #openElement(): boolean {
    NAME_END.lastIndex = this.#at;
    const name = this.#readName(NAME_END.exec(this.#text)?.index ?? -1);
    const attributes = name === null ? null : this.#readAttributes();
    if (name === null || !attributes) return false;
    const isEmpty = this.#text.charCodeAt(this.#at) === SLASH;
    if (isEmpty) this.#at += 1;
    if (this.#text.charCodeAt(this.#at) !== GREATER) return false;
    this.#at += 1;
    return this.#addElement(name, attributes, isEmpty);
  }

  #addElement(name: string, attributes: Readonly<Record<string, string>>, isEmpty: boolean): boolean {
    const parent = this.#open.at(-1);
    this.#count += 1;
    if (this.#count > this.#bounds.elementsMax || this.#open.length >= this.#bounds.depthMax) return false;
    if (!parent && this.#root) return false;
    this.#findLine();
    const element = { name, attributes, children: [], line: this.#line, column: this.#at - this.#lineStart };
    parent?.children.push(element);
    this.#root ??= element;
    if (!isEmpty) this.#open.push(element);
    return true;
  }

  /** Reads the attributes of a tag. Returns `null` if they are outside the supported subset. */
  #readAttributes(): Readonly<Record<string, string>> | null {
    const attributes: Record<string, string> = {};
    while (this.#skipSpace()) {
      const code = this.#text.charCodeAt(this.#at);
      if (code === SLASH || code === GREATER) break;
      const name = this.#readName(this.#text.indexOf('="', this.#at));
      const from = this.#at + 2;
      const end = this.#text.indexOf('"', from);
      // An attribute named like an inherited JavaScript property, such as `constructor`, looks like a duplicate here.
      // In both cases, give up and leave the document to the strict parser.
      if (name === null || end === -1 || attributes[name] !== undefined) return null;
      for (const unfit of this.#unfit) if (unfit.isWithin(from, end)) return null;
      attributes[name] = this.#text.slice(from, end);
      this.#at = end + 1;
    }
    return attributes;
  }

  /** Reads the name from the current position to `end`. Returns `null` if it is not a valid name. */
  #readName(end: number): string | null {
    const name = this.#text.slice(this.#at, Math.max(this.#at, end));
    if (!this.#names.has(name)) {
      if (!NAME.test(name)) return null;
      this.#names.add(name);
    }
    this.#at = end;
    return name;
  }

  /** Skips white space. Returns false if there was none. */
  #skipSpace(): boolean {
    const from = this.#at;
    for (let code = this.#text.charCodeAt(from); code === SPACE || code === LINE_FEED || code === TAB; ) {
      this.#at += 1;
      code = this.#text.charCodeAt(this.#at);
    }
    return this.#at > from;
  }

  #nextLineEnd(from: number): number {
    const end = this.#text.indexOf('\n', from);
    return end === -1 ? this.#text.length : end;
  }

  #findLine(): void {
    while (this.#lineEnd < this.#at) {
      this.#line += 1;
      this.#lineStart = this.#lineEnd + 1;
      this.#lineEnd = this.#nextLineEnd(this.#lineStart);
    }
  }
}

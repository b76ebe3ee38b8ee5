/**
 * Finds the keys of an incomplete YAML document, in block and flow style. Such a document may not parse, so this relies
 * only on indentation and punctuation.
 */

export interface Outline {
  /** Maps the path of each key (its ancestor keys and itself, joined by spaces) to the first word of its value. */
  readonly values: ReadonlyMap<string, string>;
  /** The keys that enclose the end of the text, outermost first. */
  readonly path: readonly string[];
  /** The kind of token expected at the end of the text. */
  readonly next: 'key' | 'value' | 'comment';
}

const TOKEN = /\n *(?:- )?|#.*|"[^"\n]*"|'[^'\n]*'|[{}[\],]|:(?=\s)|(?:[^\s{}[\],:]|:(?=\S))+/g;

export function outlineOf(text: string): Outline {
  const values = new Map<string, string>();
  const brackets: string[] = [];
  let open: readonly { readonly key: string; readonly depth: number }[] = [];
  let indent = 0;
  let word = '';
  let next: Outline['next'] = 'key';
  const outer = () => open.filter(({ depth }) => depth < indent + brackets.length);
  const name = (): string => open.map(({ key }) => key).join(' ');
  for (const [token] of `\n${text}`.matchAll(TOKEN)) {
    if (token.startsWith('\n')) {
      if (brackets.length === 0) indent = token.length;
      next = 'key';
    } else if (token.startsWith('#')) next = 'comment';
    else if (token === ':') {
      open = [...outer(), { key: word, depth: indent + brackets.length }];
      values.set(name(), '');
      next = 'value';
    } else if ('{}[],'.includes(token)) next = afterMark(token, brackets);
    else {
      word = token.replaceAll(/["']/g, '');
      if (next === 'value') values.set(name(), values.get(name()) || word);
    }
  }
  return { values, path: (next === 'key' ? outer() : open).map(({ key }) => key), next };
}

/** Updates the stack of open `brackets` for a bracket or comma, and returns the kind of token expected next. */
function afterMark(mark: string, brackets: string[]): 'key' | 'value' {
  if ('{['.includes(mark)) brackets.push(mark);
  else if (mark !== ',') brackets.pop();
  return brackets.at(-1) === '{' ? 'key' : 'value';
}

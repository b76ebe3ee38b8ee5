/**
 * The keys of a YAML document that is being written, in blocks and in braces. A half-written document has no syntax tree, so this goes by indentation
 * and punctuation alone.
 */

export interface Outline {
  /** Every key, as the keys that lead to it joined by spaces, with the first word of its value. */
  readonly values: ReadonlyMap<string, string>;
  /** The keys that lead to the end of the text, from the outside. */
  readonly path: readonly string[];
  /** What would be written next. */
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

/** Follows a bracket or a comma in `brackets`, those that are open. */
function afterMark(mark: string, brackets: string[]): 'key' | 'value' {
  if ('{['.includes(mark)) brackets.push(mark);
  else if (mark !== ',') brackets.pop();
  return brackets.at(-1) === '{' ? 'key' : 'value';
}

/**
 * Edits the handlers and the fencing policy in DRBD's configuration files, whose syntax drbd.conf(5) describes. All other
 * text stays as it is. A resource whose handlers an administrator has written is not touched.
 */
import { PACEMAKER_DRBD_HANDLERS } from '@nyx/config';

export const NYX_HANDLER = '/run/nyx/programs/drbd-fence-peer';
const POLICY = 'resource-and-stonith';

/** The text of each file, by path. */
export type DrbdFiles = ReadonlyMap<string, string>;

interface Span {
  readonly path: string;
  readonly start: number;
  readonly end: number;
}

interface Statement extends Span {
  readonly words: readonly string[];
  /** The statements of a section, whose span ends with its opening brace. */
  readonly body?: readonly Statement[];
}

type Edit = Span & { readonly text: string };

const TOKEN = /#.*|"(?:[^"\\]|\\[\s\S])*"|[{};]|[^\s{};"#]+/g;

function parse(path: string, tokens: Iterator<RegExpExecArray, undefined>): Statement[] {
  const statements: Statement[] = [];
  let [words, start]: [string[], number] = [[], 0];
  for (let token = tokens.next().value; token && token[0] !== '}'; token = tokens.next().value) {
    const [text, end] = [token[0], token.index + 1];
    if (words.length === 0) start = token.index;
    if (text === ';' || text === '{') {
      const body = text === '{' && { body: parse(path, tokens) };
      statements.push({ path, start, end, words, ...body });
      words = [];
    } else if (!text.startsWith('#')) words.push(text.replace(/^"(.*)"$/s, '$1'));
  }
  return statements;
}

const inside = ({ body }: Statement): readonly Statement[] => body?.flatMap((each) => [each, ...inside(each)]) ?? [];
const named = (all: readonly Statement[], word: string) => all.filter(({ words }) => words[0] === word);
const argumentOf = ({ words }: Statement): string => words.slice(1).join(' ');
const callsPacemaker = (each: Statement): boolean =>
  PACEMAKER_DRBD_HANDLERS.some((name) => argumentOf(each).includes(name));

/** True for one call of a known handler, without other commands around it. */
function isKnownHandler(statement: Statement): boolean {
  const [, program = ''] = /^([\w./-]+)[\w ./=-]*$/.exec(argumentOf(statement)) ?? [];
  return program === NYX_HANDLER || PACEMAKER_DRBD_HANDLERS.some((name) => program.endsWith(`/${name}`));
}

/** Returns the resource's section and settings, or `null` if Nyx does not understand them. */
function resourceIn(files: DrbdFiles, name: string) {
  const top = [...files].flatMap(([path, text]) => parse(path, text.matchAll(TOKEN)));
  const [section, ...others] = named(top, 'resource').filter((each) => argumentOf(each) === name);
  if (!section?.body || others.length > 0 || !/^[\w.-]+$/.test(name)) return null;
  const own = inside(section);
  const all = [...own, ...named(top, 'common').flatMap(inside)];
  const isIndirect = named(all, 'template-file').length + named(all, 'include').length > 0;
  const handlers = [...named(all, 'fence-peer'), ...named(all, 'outdate-peer'), ...all.filter(callsPacemaker)];
  return isIndirect || !handlers.every(isKnownHandler) ? null : { section, own, all };
}

export const isUnderstood = (files: DrbdFiles, name: string): boolean => resourceIn(files, name) !== null;

/** Returns the resource's own or inherited fencing policy, or `null` if Nyx does not understand the resource. */
export function policyOf(files: DrbdFiles, name: string): string | null {
  const resource = resourceIn(files, name);
  return resource && (named(resource.all, 'fencing').map(argumentOf)[0] ?? 'dont-care');
}

function insertion(resource: Statement, sectionName: string, setting: string): Edit {
  const section = named(resource.body ?? [], sectionName).find(({ body }) => body);
  const start = (section ?? resource).end;
  const text = section ? ` ${setting}` : `\n  ${sectionName} { ${setting} }`;
  return { path: resource.path, start, end: start, text };
}

function edited(files: DrbdFiles, edits: readonly Edit[]): DrbdFiles {
  const result = new Map(files);
  for (const { path, start, end, text } of edits.toSorted((one, other) => other.start - one.start)) {
    const before = result.get(path) ?? '';
    result.set(path, before.slice(0, start) + text + before.slice(end));
  }
  return result;
}

/** Replaces Pacemaker's handlers, including those in `common`, with Nyx's. */
export function withNyxHandler(files: DrbdFiles, name: string): DrbdFiles {
  const resource = resourceIn(files, name);
  if (!resource) return files;
  const text = `fence-peer "${NYX_HANDLER} ${name}";`;
  const own = named(resource.own, 'fence-peer');
  return edited(files, [
    ...resource.all.filter(callsPacemaker).map((each) => ({ ...each, text: own.includes(each) ? text : '' })),
    ...(own.length === 0 ? [insertion(resource.section, 'handlers', text)] : []),
  ]);
}

/** Sets `resource-and-stonith`, which DRBD 8 expects in the section `disk`, and DRBD 9 in `net`. */
export function withSafePolicy(files: DrbdFiles, name: string, sectionName: 'disk' | 'net'): DrbdFiles {
  const resource = resourceIn(files, name);
  if (!resource) return files;
  const text = `fencing ${POLICY};`;
  const own = named(resource.own, 'fencing');
  if (own.length > 0)
    return edited(
      files,
      own.filter((each) => argumentOf(each) !== POLICY).map((each) => ({ ...each, text })),
    );
  return policyOf(files, name) === POLICY ? files : edited(files, [insertion(resource.section, sectionName, text)]);
}

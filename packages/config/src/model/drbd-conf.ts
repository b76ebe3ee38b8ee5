/** Reads DRBD's configuration, whose syntax drbd.conf(5) describes. The output of `drbdadm dump` has the same syntax. */

export interface DrbdStatement {
  /** The file, and the offsets of the statement in its text. A section ends with its opening brace. */
  readonly path: string;
  readonly start: number;
  readonly end: number;
  readonly words: readonly string[];
  /** The statements of a section. */
  readonly body?: readonly DrbdStatement[];
}

const TOKEN = /#.*|"(?:[^"\\]|\\[\s\S])*"|[{};]|[^\s{};"#]+/g;

function parse(path: string, tokens: Iterator<RegExpExecArray, undefined>): DrbdStatement[] {
  const statements: DrbdStatement[] = [];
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

/** Returns the top-level statements. Accepts any text, and follows no `include`. */
export const parseDrbdConf = (text: string, path = ''): DrbdStatement[] => parse(path, text.matchAll(TOKEN));

/** Returns the statements of a section at any depth. */
export const statementsIn = ({ body }: DrbdStatement): readonly DrbdStatement[] =>
  body?.flatMap((each) => [each, ...statementsIn(each)]) ?? [];

export const withKeyword = (all: readonly DrbdStatement[], keyword: string): DrbdStatement[] =>
  all.filter(({ words }) => words[0] === keyword);

export const argumentOf = ({ words }: DrbdStatement): string => words.slice(1).join(' ');

export const hostSections = ({ body = [] }: DrbdStatement): DrbdStatement[] =>
  body.filter(({ words: [keyword] }) => keyword === 'on' || keyword === 'floating');

/** `device /dev/drbd3` and `device minor 3` are the same, and an explicit minor overrides the name. */
const minorsIn = (all: readonly DrbdStatement[]): number[] =>
  withKeyword(all, 'device').flatMap((device) => {
    const [, minor] = /(?:minor |^\/dev\/drbd)(\d+)$/.exec(argumentOf(device)) ?? [];
    return minor === undefined ? [] : Number(minor);
  });

function hostIn(section: DrbdStatement, sharedMinors: readonly number[]) {
  const own = statementsIn(section);
  // A `floating` section has its address in place of a host name.
  const [{ words } = section] = withKeyword(own, 'address');
  const [, address = null, port] = /^\[?(.+?)\]?:(\d+)$/.exec(words.at(-1) ?? '') ?? [];
  const [nodeId] = withKeyword(own, 'node-id').map(argumentOf);
  const minors = minorsIn(own);
  return {
    address,
    port: port === undefined ? null : Number(port),
    nodeId: nodeId === undefined ? null : Number(nodeId),
    minors: minors.length > 0 ? minors : [...sharedMinors],
  };
}

/** Returns the `DrbdLayout` of `@nyx/contract` for each resource in the text. It contains no secret. */
export const drbdLayoutsIn = (text: string) =>
  withKeyword(parseDrbdConf(text), 'resource').map((resource) => {
    const hosts = hostSections(resource);
    const shared = (resource.body ?? []).filter((each) => !hosts.includes(each));
    const sharedMinors = minorsIn([...shared, ...shared.flatMap(statementsIn)]);
    return { name: argumentOf(resource), hosts: hosts.map((section) => hostIn(section, sharedMinors)) };
  });

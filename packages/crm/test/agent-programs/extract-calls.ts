/**
 * Finds the calls of Pacemaker's programs in the source of a shell, Perl or Python agent, without running it.
 *
 * It follows variables that hold a command or options, and functions that pass their arguments on. Any other variable
 * stands for a value. So a variable that holds options and that cannot be followed yields a call that Nyx refuses.
 */

export interface SourceCall {
  /** The program's name, or its whole path if the agent hard-codes the directory. */
  readonly program: string;
  readonly words: readonly string[];
}

/** Replaces each value that is known only at run time. It is valid as a node ID, a score and a duration. */
const VALUE = '1';
/** Replaces the name of the agent's own resource. */
const RESOURCE = 'web';

const PROGRAM =
  /crm_(?:attribute|diff|error|failcount|master|mon|node|report|resource|rule|shadow|simulate|standby|ticket|verify)|attrd_updater|cibadmin|crmadmin|pacemakerd|stonith_admin|pcs|crm/
    .source;
const COMMAND = `(?:/[\\w/]+/)?(?:${PROGRAM})`;
const VARIABLE = /\$(?:\{(\w+)\}|(\w+))/g;
const ASSIGNMENT =
  /^[ \t]*(?:(?:my|local|export|readonly) +)?\$?(\w+) *= *(?:sprintf )?(?:"(.*)"|'([^']*)'|([^\s$`("']\S*)).*$/gm;
const ARGUMENTS = /"?\\?\$[@*]"?/;

/** Returns the code with one command on each line, and without comments, documentation and messages. */
function codeOf(source: string): string {
  return source
    .replace(/<(longdesc|shortdesc)\b.*?<\/\1>/gs, '')
    .replace(/\bcat\b[^\n]*<<-? *['"]?(\w+).*?^\s*\1$/gms, '')
    .replace(/^=(head|over|item).*?^=cut/gms, '')
    .replace(/""".*?"""/gs, '')
    .replace(/^\s*(#|: [A-Z]).*$/gm, '')
    .replace(/\\+\n/g, ' ')
    .replaceAll('-\\$', () => '-$')
    .replace(/\b(ocf_log|ocf_exit_reason)\s[^"\n]*"(?:\\.|[^"$\\]|\$(?!\())*"/g, '')
    .replace(/"?\$\{?HA_SBIN_DIR\}?\/(\w+)"(?=\s)/g, (all, name: string) => (all.startsWith('"') ? name : `${name}"`))
    .replace(/\$\{?HA_SBIN_DIR\}?"?\//g, '')
    .replace(new RegExp(`\\(\\[?"(${PROGRAM})",((?:[^()]|\\([^()]*\\))*)\\)`, 'g'), asCommandLine);
}

/** Converts the argument list of a Python call. The Azure agents select a node with a helper that returns options. */
function asCommandLine(_: string, program: string, list: string): string {
  const words = [...list.matchAll(/"[^"]*"|[\w.]+(?:\([^()]*\))?/g)].map(([word]) => {
    if (word.includes('_getLocation')) return `--node ${VALUE}`;
    return word.startsWith('"') ? word : VALUE;
  });
  return `\n${program} ${words.join(' ')}\n`;
}

/** Maps each variable that holds a command, options or an XPath to all the values that the code assigns to it. */
function variablesIn(code: string): ReadonlyMap<string, readonly string[]> {
  const variables = new Map<string, string[]>();
  for (const [, name = '', double, single, bare] of code.matchAll(ASSIGNMENT)) {
    const value = (double ?? single ?? bare ?? '').replaceAll('\\"', '"');
    if (new RegExp(`^(${COMMAND}( |$)|--?[a-zA-Z]|/cib/)`).test(value))
      variables.set(name, [...(variables.get(name) ?? []), value.replaceAll(`\${${name}}`, VALUE)]);
  }
  return variables;
}

const isCommand = (values: readonly string[]): boolean => values.some((value) => new RegExp(`^${COMMAND}`).test(value));

/** Returns one line for each combination of the variables' values. */
function expanded(line: string, variables: ReadonlyMap<string, readonly string[]>): readonly string[] {
  for (const { 0: reference, 1: braced, 2: bare, index } of line.matchAll(VARIABLE)) {
    const values = variables.get(braced ?? bare ?? '');
    if (!values) continue;
    const quotes = isCommand(values) && line[index - 1] === '"' && line[index + reference.length] === '"' ? 1 : 0;
    const rests = expanded(line.slice(index + reference.length + quotes), variables);
    const others = new Map([...variables].filter(([name]) => name !== (braced ?? bare)));
    const heads = values.flatMap((value) => expanded(value, others));
    return heads.flatMap((head) => rests.map((rest) => `${line.slice(0, index - quotes)}${head}${rest}`));
  }
  return [line];
}

/** Splits the text after a program's name into words, up to the end of the command. */
function wordsOf(text: string): readonly string[] {
  const plain = text
    .replace(/\$\{?OCF_RESOURCE_INSTANCE\}?/g, RESOURCE)
    .replace(/\$\(\(.*?\)\)|\$\([^()]*\)|\$\{[^{}]*\}|\$(\w+|[*?])|%s/g, VALUE)
    .replace(/\s\d?[<>].*/, '');
  const words = plain.matchAll(/\s+((?:"[^"]*"|'[^']*'|[^\s"'|;&)`}])+)/gy);
  return [...words].map(([, word = '']) => word.replace(/"([^"]*)"|'([^']*)'/g, '$1$2'));
}

/** Returns what follows each use of `command` that has arguments. */
const usesOf = (command: string, line: string) =>
  [...line.matchAll(new RegExp(`(?<![\\w$/.-])(${command})(?=((?:\\s+["\\\\]?[-$]|(?<=crm|pcs) [a-z]).*))`, 'g'))].map(
    ([, program = '', rest = '']) => ({ program, rest }),
  );

/** Maps each shell function that passes its arguments to a program to the command lines that it may run. */
function wrappersIn(code: string): ReadonlyMap<string, readonly string[]> {
  const functions = [...code.matchAll(/^(?:function +)?(\w+) *\(\)\s*\{$(.*?)^\}/gms)];
  return new Map(
    functions.flatMap(([, name = '', body = '']) => {
      const commands = usesOf(COMMAND, body).filter(passesArgumentsOn);
      const lines = commands.map(({ program, rest }) => `${program}${rest.split(ARGUMENTS)[0]}`);
      return lines.length > 0 ? [[name, lines] as const] : [];
    }),
  );
}

const passesArgumentsOn = ({ rest }: { readonly rest: string }): boolean => /^[^|]*\s("\$@"|\\?\$[@*])/.test(rest);

/** Returns the distinct calls in `source`. `libraries` is the text of the files that the agent may include. */
export function extractCalls(source: string, libraries = ''): readonly SourceCall[] {
  const [code, shared] = [codeOf(source), codeOf(libraries)];
  // Two OpenStack agents pass this parameter without defining it, so it is empty.
  const variables = new Map([['OCF_RESKEY_delay', ['']], ...variablesIn(shared), ...variablesIn(code)]);
  const wrappers = new Map([...wrappersIn(shared), ...wrappersIn(code)]);
  const commands = [...variables].filter(([, values]) => isCommand(values)).map(([name]) => name);
  const relevant = new RegExp([PROGRAM, ...commands, ...wrappers.keys()].join('|'));
  const lines = code
    .replace(ASSIGNMENT, (line, name: string) => (commands.includes(name) ? '' : line.replaceAll('\\"', '"')))
    .split('\n')
    .filter((line) => relevant.test(line) && !/^\s*(if !? *)?(which|have_binary|check_binary) /.test(line))
    .flatMap((line) => expanded(line, variables));
  const wrapped = [...wrappers].flatMap(([name, heads]) =>
    lines.flatMap((line) => usesOf(name, line)).flatMap(({ rest }) => heads.map((head) => `${head}${rest}`)),
  );
  const calls = [...lines, ...wrapped]
    .flatMap((line) => usesOf(COMMAND, line))
    .filter((use) => !passesArgumentsOn(use))
    .map(({ program, rest }) => ({ program, words: wordsOf(rest) }));
  return [...new Map(calls.map((call) => [JSON.stringify(call), call])).values()];
}

/** True if the code names one of Pacemaker's programs in any way, whether or not a call is recognized. */
export const namesProgram = (source: string): boolean => new RegExp(`\\b(${PROGRAM})\\b`).test(codeOf(source));

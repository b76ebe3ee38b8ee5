/** Decides from the arguments of a package script whether to run a program, print a help or report a usage error. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Command, SCRIPTS, type Script } from './table.ts';

export type Dispatch = { readonly run: readonly string[] } | { readonly help: string } | { readonly error: string };

/** Returns the text of the comment at the top of a TypeScript file or a shell script. */
function firstCommentOf(file: string): string {
  const source = readFileSync(join(import.meta.dirname, '../..', file), 'utf8');
  const comment = /^\/\*\*(.*?)\*\//s.exec(source) ?? /^#!.*\n((?:#.*\n)+)/.exec(source);
  return (comment?.[1] ?? '').replace(/^( \*|#) ?/gm, '').trim();
}

function detailsOf({ help }: Command): string {
  if (help === 'own') return '';
  return 'file' in help ? firstCommentOf(help.file) : help.text;
}

function overviewOf(name: string, { summary, byDefault, commands }: Script): string {
  const paragraphs = [`pnpm ${name}: ${summary}`];
  if (commands) {
    const rows = Object.entries({ ...(byDefault && { '': byDefault }), ...commands });
    const width = Math.max(...rows.map(([word]) => word.length));
    paragraphs.push(
      rows.map(([word, command]) => `  pnpm ${name} ${word.padEnd(width)}  ${command.summary}`).join('\n'),
      'Each subcommand has its own --help.',
    );
  }
  if (byDefault) paragraphs.push(detailsOf(byDefault));
  return paragraphs.join('\n\n');
}

/** `name` is a key of {@link SCRIPTS}, and `words` are the arguments after it. */
export function dispatch(name: string, words: readonly string[]): Dispatch {
  const script = SCRIPTS[name];
  if (!script) return { error: `Unknown script ${name}. Add it to tools/scripts/table.ts.` };
  const wantsHelp = words.includes('--help') || words.includes('-h');
  const [first, ...rest] = words;
  const command = Object.entries(script.commands ?? {}).find(([word]) => word === first)?.[1];
  if (command) {
    if (!wantsHelp) return { run: [...command.words, ...rest] };
    if (command.help === 'own') return { run: [...command.words, '--help'] };
    return { help: `pnpm ${name} ${first}: ${command.summary}\n\n${detailsOf(command)}` };
  }
  if (wantsHelp) return { help: overviewOf(name, script) };
  const unknown = script.byDefault ? words.find((word) => script.accepts?.includes(word) === false) : first;
  if (script.byDefault && unknown === undefined) return { run: [...script.byDefault.words, ...words] };
  const problem = unknown === undefined ? 'A subcommand is required.' : `Unknown argument ${unknown}.`;
  return { error: `${problem}\n\n${overviewOf(name, script)}` };
}

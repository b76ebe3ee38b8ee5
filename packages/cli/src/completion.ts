/** What can stand where somebody presses the tabulator: by the command table, and by the names that the cluster has. */
import type { Command, CommandContext, OptionDescriptions } from './command.ts';
import { GLOBAL_OPTIONS } from './command-line.ts';
import { ENTRIES, type TableEntry } from './command-table.ts';

/** The names of the cluster, asked for where they are needed. */
interface KnownNames {
  nodes(): Promise<readonly string[]>;
  /** Groups and clones too. */
  resources(): Promise<readonly string[]>;
  users(): Promise<readonly string[]>;
}

/** A cluster that does not answer has no names: everything else is completed all the same. */
function namesOf(api: CommandContext['api']): KnownNames {
  const status = () =>
    api()
      .status()
      .catch(() => null);
  return {
    nodes: async () => (await status())?.nodes.map(({ name }) => name) ?? [],
    resources: async () =>
      (await status())?.resources.flatMap(({ id, group }) => (group === null ? [id] : [group, id])) ?? [],
    users: () =>
      api()
        .users()
        .then((users) => users.map(({ name }) => name))
        .catch(() => []),
  };
}

/** See `CommandContext`. */
export async function completions(words: readonly string[], api: CommandContext['api']): Promise<readonly string[]> {
  const written = words.at(-1) ?? '';
  const before = words.slice(0, -1);
  const candidates = await candidatesAfter(before, written, namesOf(api));
  return [...new Set(candidates)].filter((word) => word.startsWith(written));
}

const wordsOf = ({ words }: TableEntry): readonly string[] => words.split(' ');

async function candidatesAfter(
  before: readonly string[],
  written: string,
  names: KnownNames,
): Promise<readonly string[]> {
  const fitting = ENTRIES.filter((entry) => wordsOf(entry).every((word, index) => before[index] === word));
  const [found] = fitting.toSorted((left, right) => wordsOf(right).length - wordsOf(left).length);
  const begun = ENTRIES.map(wordsOf).filter(
    (each) => each.length > before.length && before.every((word, index) => each[index] === word),
  );
  const next = begun.map((each) => each[before.length] ?? '');
  if (!found) return next;
  const command = await found.load();
  return [...next, ...(await argumentsOf(command, before.slice(wordsOf(found).length), written, names))];
}

async function argumentsOf(
  command: Command,
  given: readonly string[],
  written: string,
  names: KnownNames,
): Promise<readonly string[]> {
  const options: OptionDescriptions = { ...command.options, ...GLOBAL_OPTIONS };
  const valueAfter = (word: string | undefined): string | undefined => options[(word ?? '').replace(/^--/, '')]?.value;
  const awaited = given.at(-1)?.startsWith('--') ? valueAfter(given.at(-1)) : undefined;
  if (awaited !== undefined) return namesFor(awaited, names);
  if (written.startsWith('-')) return Object.keys(options).map((name) => `--${name}`);
  const position = given.filter(
    (word, index) => !word.startsWith('-') && valueAfter(given[index - 1]) === undefined,
  ).length;
  const places = command.argumentsUsage.split(' ').filter((place) => place !== '');
  return namesFor(places[position] ?? places.findLast((place) => place.includes('...')) ?? '', names);
}

/** What a word of a usage line stands for: `[NODE|RESOURCE...]` for both. */
async function namesFor(place: string, names: KnownNames): Promise<readonly string[]> {
  if (/\bUSER\b/.test(place)) return names.users();
  const nodes = /\bNODES?\b/.test(place) ? await names.nodes() : [];
  return /\b(RESOURCE|GROUP)\b/.test(place) ? [...nodes, ...(await names.resources())] : nodes;
}

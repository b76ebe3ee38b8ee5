/** Computes shell completions from the command table and from the names in the running cluster. */
import type { ApiClient } from '@nyx/api/client';
import type { Command, CommandContext, OptionDescriptions, TableEntry } from '../command.ts';
import { ENTRIES } from '../command-table.ts';
import { commandStart, GLOBAL_OPTIONS } from './command-line.ts';

/** The context of the word being completed. */
interface Place {
  readonly api: CommandContext['api'];
  /** The first and second word of the command name. */
  readonly noun: string;
  readonly verb: string;
  /** The command's arguments so far, without options. */
  readonly given: readonly string[];
}

type Words = readonly string[];

/** Implements `CommandContext.completions`. */
export async function completions(words: Words, api: CommandContext['api']): Promise<Words> {
  const written = words.at(-1) ?? '';
  const before = words.slice(commandStart(words.slice(0, -1)), -1);
  const candidates = await candidatesAfter(before, written, api);
  return [...new Set(candidates)].filter((word) => word.startsWith(written));
}

const wordsOf = ({ words }: TableEntry): Words => words.split(' ');

async function candidatesAfter(before: Words, written: string, api: Place['api']): Promise<Words> {
  const found = ENTRIES.find((entry) => wordsOf(entry).every((word, index) => before[index] === word));
  if (!found)
    return ENTRIES.map(wordsOf).flatMap((words) =>
      before.every((word, index) => words[index] === word) ? (words[before.length] ?? []) : [],
    );
  const [noun = '', verb = ''] = wordsOf(found);
  const place = { api, noun, verb, given: before.slice(wordsOf(found).length) };
  return argumentsOf(await found.load(), place, written);
}

async function argumentsOf(command: Command, place: Place, written: string): Promise<Words> {
  const options: OptionDescriptions = { ...command.options, ...GLOBAL_OPTIONS };
  const valueAfter = (word = ''): string | undefined =>
    word.startsWith('-') ? options[word.slice(2)]?.value : undefined;
  const expectedValue = valueAfter(place.given.at(-1));
  if (expectedValue !== undefined) return wordsFor(expectedValue, place);
  const [, option] = /^(--.+)=/.exec(written) ?? [];
  if (option) return (await wordsFor(valueAfter(option) ?? '', place)).map((word) => `${option}=${word}`);
  if (written.startsWith('-')) return Object.keys(options).map((name) => `--${name}`);
  const given = place.given.filter((word, index) => !word.startsWith('-') && !valueAfter(place.given[index - 1]));
  const usages = command.argumentsUsage.split(' ');
  const usage = usages[given.length] ?? usages.findLast((each) => each.includes('...')) ?? '';
  const isNewName = place.verb === 'add' && given.length === 0 && !usage.includes('...');
  return isNewName ? [] : wordsFor(usage, { ...place, given });
}

/**
 * Returns the candidates for a word of a usage line: node and resource names for `[NODE|RESOURCE...]`, the literal
 * choices for `dot|json`. Names are omitted if the cluster does not respond.
 */
async function wordsFor(usage: string, place: Place): Promise<Words> {
  const choices = usage.replace(/\[@\w+\]|[[\].]/g, '').split('|');
  const found = choices.map(async (choice) => (/^[a-z]+$/.test(choice) ? [choice] : (WORDS[choice]?.(place) ?? [])));
  return (await Promise.allSettled(found)).flatMap((each) => (each.status === 'fulfilled' ? each.value : []));
}

const nodes = async ({ api }: Place): Promise<Words> => (await api().status()).nodes.map(({ name }) => name);

/** Returns the resource names to offer as completions, including groups and clones. */
const resources = async ({ api }: Place): Promise<Words> =>
  (await api().status()).resources.flatMap(({ id, group }) => (group === null ? [id] : [group, id]));

const documentOf = async (api: ApiClient): Promise<string> => (await api.configuration()).document;

/** Imported on demand, because most completions do not need these modules and are faster without them. */
const entries = () => import('@nyx/config/editing');
const settings = async () => (await import('@nyx/config')).SETTINGS;

async function keys({ noun }: Place): Promise<Words> {
  const { resource, node, fenceDevice, alert, defaults, options } = await settings();
  const byNoun: Readonly<Record<string, Words>> = {
    resource,
    node,
    'fence-device': fenceDevice,
    alert,
    defaults,
    options,
  };
  return byNoun[noun] ?? [];
}

/** Returns the parameters of the agent named on the command line. */
async function parameters({ api, verb, given: [, agent] }: Place): Promise<Words> {
  if (verb !== 'add' || agent === undefined) return [];
  return (await api().manualOf(agent)).parameters.map(({ name }) => name);
}

async function agents({ api, noun }: Place): Promise<Words> {
  const { resourceAgents, fenceAgents } = await api().agents();
  return [...(noun === 'fence-device' ? [] : resourceAgents), ...(noun === 'resource' ? [] : fenceAgents)];
}

const WORDS: Readonly<Record<string, (place: Place) => Promise<Words>>> = {
  NODE: nodes,
  NODES: nodes,
  RESOURCE: resources,
  GROUP: async ({ api }) => (await api().status()).resources.flatMap(({ group }) => group ?? []),
  MEMBER: async ({ api }) => (await api().status()).resources.flatMap(({ id, group }) => (group === null ? [] : id)),
  DEVICE: async ({ api }) => (await entries()).entryNames(await documentOf(api()), 'fence-device'),
  ALERT: async ({ api }) => (await entries()).entryNames(await documentOf(api()), 'alert'),
  PROBLEM: async ({ api }) =>
    (await api().status()).verdict.problems.flatMap(({ id, acknowledgeable }) => (acknowledgeable ? id : [])),
  USER: async ({ api }) => (await api().users()).map(({ name }) => name),
  VERSION: async ({ api }) => (await api().configurationHistory()).map(({ version }) => String(version)),
  AGENT: agents,
  ROLE: async () => (await import('@nyx/contract')).ROLES,
  INVITATION: async ({ api }) => (await api().invitations()).map(({ id }) => id),
  KIND: async () => ['mattermost', 'webhook', 'mail', 'ocf'],
  KEY: keys,
  'KEY=VALUE': async (place) =>
    [...(await keys(place)), ...(await parameters(place).catch(() => []))].map((key) => `${key}=`),
  WORD: async (place) =>
    place.noun === 'constraint' ? [...(await settings()).constraint, ...(await wordsFor('NODE|RESOURCE', place))] : [],
  CHANGE: (place) => wordsFor('NODE|RESOURCE', place),
};

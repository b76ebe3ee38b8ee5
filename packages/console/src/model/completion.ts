/** Autocompletion for the configuration editor, based on the JSON schema and on the metadata of the host's agents. */
import type { AgentManual, InstalledAgents } from '@nyx/contract';
import { type Outline, outlineOf } from './outline.ts';

export interface OfferSchema {
  readonly description?: string;
  readonly properties?: Readonly<Record<string, OfferSchema>>;
  readonly patternProperties?: Readonly<Record<string, OfferSchema>>;
  readonly anyOf?: readonly OfferSchema[];
  readonly items?: OfferSchema;
  readonly const?: unknown;
  readonly type?: string | readonly string[];
}

export interface Offer {
  readonly word: string;
  readonly description: string;
  /** True for a key, which is inserted with a colon; false for a value. */
  readonly isKey: boolean;
  readonly isRequired?: boolean;
  readonly defaultValue?: string | null;
}

export interface OfferSources {
  schema(): Promise<OfferSchema>;
  agents(): Promise<InstalledAgents>;
  manualOf(agent: string): Promise<AgentManual>;
}

/** Flattens `anyOf` into the list of alternative schemas. */
const variantsOf = (node: OfferSchema): readonly OfferSchema[] =>
  node.anyOf === undefined ? [node] : node.anyOf.flatMap(variantsOf);

const below = (node: OfferSchema, key: string): readonly OfferSchema[] =>
  variantsOf(node).flatMap((variant) => {
    const { properties = {}, patternProperties = {}, items } = variant;
    const named = properties[key];
    const found = named === undefined ? Object.values(patternProperties) : [named];
    return found.length > 0 || items === undefined ? found : below(items, key);
  });

const asValues = (words: readonly string[]): readonly Offer[] =>
  [...new Set(words)].map((word) => ({ word, description: '', isKey: false }));

function ofSchema(schema: OfferSchema, { path, next }: Outline): readonly Offer[] {
  const nodes = path.reduce<readonly OfferSchema[]>((at, name) => at.flatMap((node) => below(node, name)), [schema]);
  const variants = nodes.flatMap(variantsOf).flatMap((node) => variantsOf(node.items ?? node));
  if (next === 'value') {
    return asValues(
      variants.flatMap((node) =>
        typeof node.const === 'string' ? [node.const] : node.type === 'boolean' ? ['true', 'false'] : [],
      ),
    );
  }
  const all = variants.flatMap((node) => Object.entries(node.properties ?? {}));
  return [...new Map(all.map(([word, { description = '' }]) => [word, { word, description, isKey: true }])).values()];
}

async function ofAgent(sources: OfferSources, agent: string, { path, next }: Outline): Promise<readonly Offer[]> {
  const { resourceAgents, fenceAgents } = await sources.agents();
  if (![...resourceAgents, ...fenceAgents].includes(agent)) return [];
  const { parameters } = await sources.manualOf(agent);
  if (next === 'value') return asValues(parameters.find(({ name }) => name === path.at(-1))?.values ?? []);
  return parameters.map(({ name, description, required, defaultValue }) => ({
    word: name,
    description,
    isKey: true,
    isRequired: required,
    defaultValue,
  }));
}

/** Returns the completions for the word at the cursor, given the text before and after that word. */
export async function offersAt(sources: OfferSources, before: string, after: string): Promise<readonly Offer[]> {
  const place = outlineOf(before);
  const { path, next } = place;
  if (next === 'comment') return [];
  if (next === 'value' && path.at(-1) === 'agent') {
    const { resourceAgents, fenceAgents } = await sources.agents();
    return asValues(path[0] === 'fencing' ? fenceAgents : resourceAgents);
  }
  const { values } = outlineOf(before + after);
  const mapping = next === 'key' ? path : path.slice(0, -1);
  const offers =
    mapping.at(-1) === 'parameters'
      ? await ofAgent(sources, values.get(mapping.with(-1, 'agent').join(' ')) ?? '', place)
      : ofSchema(await sources.schema(), place);
  // Keys that are already present are normally not offered again. Constraints are exempt: all items of the list share
  // one path, so a key used in one constraint would be hidden for the others.
  if (path[0] === 'constraints') return offers;
  return offers.filter(({ word }) => !values.has([...path, word].join(' ')));
}

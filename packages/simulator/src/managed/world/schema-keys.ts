/**
 * The keys of the configuration schema and their enumerated values. Simulations draw values from here, and a test checks
 * that every key is drawn or is listed below with a reason.
 */
import { DocumentSchema, type SchemaNode, schemaNode } from '@nyx/config';
import { assert } from '@nyx/foundation';

const IN_RING_SIMULATION = 'only the ring reads it, and the ring simulation varies the setting';
const DELIVERY = 'only the code that delivers an alert reads it, and the simulator replaces that code';

/**
 * The keys and values that cannot matter to a simulated manager. An entry includes the keys below it. A value is written
 * as `KEY=VALUE`.
 */
export const IRRELEVANT: Readonly<Record<string, string>> = {
  'options.accept-data-loss': 'it only lets a new configuration pass its validation',
  'link-policy': IN_RING_SIMULATION,
  listener: 'the simulator has no REST API',
  transport: IN_RING_SIMULATION,
  timing: IN_RING_SIMULATION,
  'ring-port': 'simulated hosts have no sockets',
  'resources.*.clients': 'the daemon probes these addresses, outside the core of the manager',
  'resources.*.files': 'the daemon compares these paths, outside the core of the manager',
  'resources.*.monitor-url': 'the executor requests it, and the simulator replaces the executor',
  'watchdog.device': 'simulated hosts have no device files',
  ...Object.fromEntries(
    ['backend=nyx', 'backend=s3', 'credentials', 'fingerprint', 'ca-file', 'region'].map((key) => [
      `witness.${key}`,
      'only the client of the store reads it, and the simulator replaces that client',
    ]),
  ),
  'defaults.built-in': 'the simulator replaces both the scripts and the built-in agents',
  ...Object.fromEntries(
    [
      'to=mattermost',
      'to=mail',
      'to=ocf',
      'language',
      'recipients',
      'program',
      'parameters',
      'user',
      'timeout',
      'proxy',
    ].map((key) => [`alerts.*.${key}`, DELIVERY]),
  ),
  ...Object.fromEntries(
    ['start.parameters', 'start.start-delay', 'monitor.interval-origin'].map((key) => [
      `resources.*.operations.${key}`,
      'the executor interprets it, and the simulator replaces the executor',
    ]),
  ),
  'resources.*.operations.stop.on-fail=ignore': 'it asks the cluster to run a resource twice, so no property holds',
};

/** The keys that matter to the manager, but that the random clusters cannot use yet. */
export const NOT_SUPPORTED: Readonly<Record<string, string>> = {
  observing: 'the random clusters have no Pacemaker that would run the resources',
};

/** One key. A key that the schema allows in several places, such as a meta attribute, is named by its shortest path. */
interface SchemaKey {
  readonly name: string;
  /** The allowed values if the key is an enumeration, otherwise empty. */
  readonly values: readonly string[];
}

const variantsOf = (node: SchemaNode): readonly SchemaNode[] => node.anyOf?.flatMap(variantsOf) ?? [node];
const entryOf = ({ patternProperties = {} }: SchemaNode): SchemaNode | undefined => Object.values(patternProperties)[0];

const identities = new WeakMap<SchemaNode, string>();

/** Equal for the same key in different places, because the schema shares its definition, including the description. */
function identityOf(key: string, node: SchemaNode): string {
  const text = identities.get(node) ?? JSON.stringify(node);
  identities.set(node, text);
  return `${key} ${text}`;
}

function findKeys(): ReadonlyMap<string, SchemaKey> {
  const keys = new Map<string, SchemaKey>();
  const queue: (readonly [path: string, node: SchemaNode])[] = [['', schemaNode(DocumentSchema)]];
  // Breadth first, so that the first path found for a key is its shortest.
  for (const [path, node] of queue) {
    for (const variant of variantsOf(node)) {
      const element = entryOf(variant) ?? variant.items;
      // Templates hold the same keys as resources, which give them the more familiar names.
      if (element && path !== 'templates.') queue.push([`${path}*.`, element]);
      for (const [key, child] of Object.entries(variant.properties ?? {})) {
        if (keys.has(identityOf(key, child))) continue;
        const values = variantsOf(child).map((each) => each.const);
        const isEnumeration = values.every((value) => value !== undefined);
        keys.set(identityOf(key, child), { name: path + key, values: isEnumeration ? values : [] });
        queue.push([`${path}${key}.`, child]);
      }
    }
  }
  return keys;
}

const KEYS = findKeys();

/** Returns every key of the schema, and `KEY=VALUE` for every value of an enumeration. */
export const allSchemaItems = (): readonly string[] =>
  [...KEYS.values()].flatMap(({ name, values }) => [name, ...values.map((value) => `${name}=${value}`)]);

/** Returns the items of {@link allSchemaItems} that a parsed configuration uses. */
export function schemaItemsIn(value: unknown, node: SchemaNode = schemaNode(DocumentSchema)): readonly string[] {
  if (typeof value !== 'object' || value === null) return [];
  return variantsOf(node).flatMap((variant) => {
    const chosenBy = variant.nyx?.chosenBy;
    if (Array.isArray(value) !== (variant.items !== undefined) || (chosenBy && !(chosenBy in value))) return [];
    return Object.entries(value).flatMap(([key, child]) => {
      const childNode = variant.items ?? entryOf(variant) ?? variant.properties?.[key];
      if (!childNode) return [];
      const known = variant.properties ? KEYS.get(identityOf(key, childNode)) : undefined;
      const chosen = known?.values.filter((each) => each === child).map((each) => `${known.name}=${each}`) ?? [];
      return [...(known ? [known.name] : []), ...chosen, ...schemaItemsIn(child, childNode)];
    });
  });
}

/** Returns the values of an enumeration that simulations draw. A value that is added to the schema is drawn at once. */
export function valuesOf(name: string): readonly string[] {
  const { values = [] } = [...KEYS.values()].find((key) => key.name === name) ?? {};
  assert(values.length > 0, `${name} is an enumeration of the configuration schema`);
  return values.filter((value) => !(`${name}=${value}` in IRRELEVANT));
}

/** Reads a resource's meta attributes from a CIB: its own, the inherited ones, and the applicable defaults. */
import type { ConditionalSettings, ResourceAgent, ResourceModel } from '../model/resource.ts';
import { SETTING_NAMES, settingsIn } from '../settings/meta-attributes.ts';
import { type AttributeBlock, attributeBlocks, mergeBlocks, splitByTime, type TimedBlock } from './attribute-blocks.ts';
import { addMissing, type CibDocument } from './document.ts';
import type { XmlElement } from './xml-tree.ts';

/** Maps deprecated meta attribute names to their current names. */
const OLDER_META = new Map<string, string>(
  Object.entries({
    'master-max': 'promoted-max',
    'master-node-max': 'promoted-node-max',
    resource_stickiness: 'resource-stickiness',
    target_role: 'target-role',
    is_managed: 'is-managed',
  }),
);

/** Meta attributes by name. */
export type Meta = Record<string, string>;

/**
 * The context for reading any resource: the document, the resource and operation defaults, and the raw cluster options.
 */
export interface ResourceContext {
  readonly document: CibDocument;
  /** The blocks of resource defaults. Some may apply only to certain agents. */
  readonly blocks: readonly AttributeBlock[];
  /** The default meta attributes that apply to every resource. */
  readonly defaults: Meta;
  readonly operationDefaults: readonly AttributeBlock[];
  readonly writtenOptions: Readonly<Record<string, string>>;
}

/** Returns the meta attributes that the resource or its template sets independently of the time, without defaults. */
export function readOwnMeta(
  context: ResourceContext,
  parents: readonly (XmlElement | undefined)[],
  agent?: ResourceAgent,
): Meta {
  const raw: Meta = {};
  mergeBlocks(raw, ownBlocks(context, parents, agent).lasting, ruleContext(context, agent));
  return modernNames(raw);
}

/**
 * Returns the settings with time-based rules that the resource itself sets, as fields to merge into the
 * resource's model.
 */
export function readConditionalSettings(
  context: ResourceContext,
  parents: readonly (XmlElement | undefined)[],
  agent?: ResourceAgent,
): { readonly conditionalSettings?: readonly ConditionalSettings[] } {
  const { timed } = ownBlocks(context, parents, agent);
  return timed.length === 0 ? {} : { conditionalSettings: timed.map(asConditionalSettings) };
}

export const asConditionalSettings = ({ values, condition }: TimedBlock): ConditionalSettings => ({
  settings: settingsIn(modernNames(values)),
  condition,
});

const ruleContext = ({ document }: ResourceContext, agent: ResourceAgent | undefined) => ({
  ...document.clock,
  ...(agent ? { agent } : {}),
});

function ownBlocks(
  context: ResourceContext,
  parents: readonly (XmlElement | undefined)[],
  agent: ResourceAgent | undefined,
): ReturnType<typeof splitByTime> {
  const blocks = parents.flatMap((parent) => attributeBlocks(context.document, [parent], 'meta_attributes'));
  return splitByTime(blocks, ruleContext(context, agent));
}

function modernNames(raw: Readonly<Meta>): Meta {
  const meta: Meta = {};
  for (const [name, value] of Object.entries(raw)) {
    if (value === '#default') continue;
    addMissing(meta, [[OLDER_META.get(name) ?? name, value]]);
  }
  return meta;
}

/** Returns the default meta attributes for the agent, or those for all agents if `agent` is omitted. */
export function defaultsOf(
  document: CibDocument,
  blocks: readonly AttributeBlock[],
  writtenOptions: Readonly<Record<string, string>>,
  agent?: ResourceAgent,
): Meta {
  const raw: Meta = {};
  mergeBlocks(raw, blocks, { ...document.clock, ...(agent ? { agent } : {}) });
  const defaults = modernNames(raw);
  const stickiness = writtenOptions['default-resource-stickiness'];
  if (stickiness !== undefined) defaults['resource-stickiness'] ??= stickiness;
  const managed = writtenOptions['is-managed-default'];
  if (managed !== undefined) defaults['is-managed'] ??= managed;
  return defaults;
}

/**
 * Returns `own` plus the defaults that are specific to the agent. A default is omitted if the parent resource sets that
 * attribute, because the inherited value takes precedence.
 */
export function ownSettings(
  context: ResourceContext,
  own: Meta,
  inherited: Meta,
  agent?: ResourceAgent,
): Pick<ResourceModel, 'settings' | 'otherMeta'> {
  const meta: Meta = { ...own };
  const defaults = defaultsOf(context.document, context.blocks, context.writtenOptions, agent);
  addMissing(
    meta,
    Object.entries(defaults).filter(
      ([name, value]) => context.defaults[name] !== value && !Object.hasOwn(inherited, name),
    ),
  );
  const others = Object.entries(meta).filter(([name]) => !SETTING_NAMES.has(name));
  return { settings: settingsIn(meta), ...(others.length > 0 && { otherMeta: Object.fromEntries(others) }) };
}

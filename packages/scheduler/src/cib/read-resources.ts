/** Reads primitives, groups and clones from a CIB. */
import type { CloneModel, ConditionalSettings, GroupModel, MetaAttributes, ResourceModel } from '../model/resource.ts';
import { attributeBlocks, splitByTime } from './attribute-blocks.ts';
import { type CibDocument, requiredAttribute, resolveReference } from './document.ts';
import {
  asConditionalSettings,
  defaultsOf,
  type Meta,
  ownSettings,
  type ResourceContext,
  readConditionalSettings,
  readOwnMeta,
} from './read-meta.ts';
import { readPrimitive } from './read-primitive.ts';
import { childOf, childrenOf, errorAt, type XmlElement } from './xml-tree.ts';

/** The configured resources and the default meta attributes. */
export interface ResourcesRead {
  readonly resources: readonly ResourceModel[];
  readonly defaults: MetaAttributes;
  /** The default settings that have time-based rules. */
  readonly conditionalDefaults: readonly ConditionalSettings[];
}

export function readResources(document: CibDocument, writtenOptions: Readonly<Record<string, string>>): ResourcesRead {
  const configuration = childOf(document.root, 'configuration');
  const written = attributeBlocks(document, [childOf(configuration, 'rsc_defaults')], 'meta_attributes');
  const { lasting: blocks, timed } = splitByTime(written, document.clock);
  const context: ResourceContext = {
    document,
    blocks,
    defaults: defaultsOf(document, blocks, writtenOptions),
    operationDefaults: attributeBlocks(document, [childOf(configuration, 'op_defaults')], 'meta_attributes'),
    writtenOptions,
  };
  const seen = new Map<string, XmlElement>();
  const resources = (childOf(configuration, 'resources')?.children ?? []).flatMap((element) => {
    const resource = readResource(context, element);
    if (resource) refuseDuplicates(resource, element, seen);
    return resource ? [resource] : [];
  });
  return {
    resources,
    defaults: context.defaults,
    conditionalDefaults: timed.map(asConditionalSettings),
  };
}

function refuseDuplicates(resource: ResourceModel, element: XmlElement, seen: Map<string, XmlElement>): void {
  const earlier = seen.get(resource.id);
  if (earlier) throw errorAt(element, `the id "${resource.id}" is already used at line ${earlier.line}`);
  seen.set(resource.id, element);
  if (resource.kind === 'group') for (const member of resource.members) refuseDuplicates(member, element, seen);
  if (resource.kind === 'clone') refuseDuplicates(resource.child, element, seen);
}

function readResource(context: ResourceContext, element: XmlElement): ResourceModel | null {
  switch (element.name) {
    case 'primitive':
      return readPrimitive(context, element, {});
    case 'group':
      return readGroup(context, element, {});
    case 'clone':
    case 'master':
      return readClone(context, element);
    default:
      return null;
  }
}

function readGroup(
  context: ResourceContext,
  written: XmlElement,
  inherited: Meta,
  containers: readonly XmlElement[] = [],
): GroupModel | null {
  const element = resolveReference(context.document, written);
  const own = readOwnMeta(context, [element]);
  const explicit = { ...inherited, ...own };
  const members = childrenOf(element, 'primitive').flatMap(
    (child) => readPrimitive(context, child, explicit, [element, ...containers]) ?? [],
  );
  if (members.length === 0) return null;
  return {
    kind: 'group',
    id: requiredAttribute(element, 'id'),
    ...ownSettings(context, own, inherited),
    ...readConditionalSettings(context, [element]),
    members,
  };
}

function readClone(context: ResourceContext, written: XmlElement): CloneModel | null {
  const element = resolveReference(context.document, written);
  const own = readOwnMeta(context, [element]);
  if (element.name === 'master') own.promotable = 'true';
  const inner = element.children.find((child) => child.name === 'primitive' || child.name === 'group');
  if (!inner) throw errorAt(element, `the clone "${element.attributes.id ?? ''}" contains no resource`);
  const child =
    inner.name === 'group' ? readGroup(context, inner, own, [element]) : readPrimitive(context, inner, own, [element]);
  if (!child) return null;
  return {
    kind: 'clone',
    id: requiredAttribute(element, 'id'),
    ...ownSettings(context, own, {}),
    ...readConditionalSettings(context, [element]),
    child,
  };
}

/**
 * Reads primitives from a CIB, including the values that they get from their template, parent resources and defaults.
 */
import type { PrimitiveModel, ResourceAgent } from '../model/resource.ts';
import { attributeBlocks, mergeBlocks, splitByNode, splitByTime } from './attribute-blocks.ts';
import { requiredAttribute, resolveReference } from './document.ts';
import { type Meta, ownSettings, type ResourceContext, readConditionalSettings, readOwnMeta } from './read-meta.ts';
import { readOperations } from './read-operations.ts';
import { errorAt, type XmlElement } from './xml-tree.ts';

const REMOVED_CLASSES = new Set(['nagios', 'upstart']);

function templateOf(context: ResourceContext, element: XmlElement): XmlElement | undefined {
  const name = element.attributes.template;
  if (name === undefined) return undefined;
  const template = context.document.byId.get(name);
  if (template?.name !== 'template') throw errorAt(element, `there is no template "${name}"`);
  return template;
}

function readAgent(element: XmlElement, template: XmlElement | undefined): ResourceAgent {
  const source = template ?? element;
  const agentClass = element.attributes.class ?? requiredAttribute(source, 'class');
  const type = element.attributes.type ?? requiredAttribute(source, 'type');
  const provider = element.attributes.provider ?? source.attributes.provider;
  return { class: agentClass, type, ...(provider === undefined ? {} : { provider }) };
}

export function readPrimitive(
  context: ResourceContext,
  written: XmlElement,
  inherited: Meta,
  containers: readonly XmlElement[] = [],
): PrimitiveModel | null {
  const { document } = context;
  const element = resolveReference(document, written);
  const template = templateOf(context, element);
  const agent = readAgent(element, template);
  if (REMOVED_CLASSES.has(agent.class)) return null;
  const sources = [element, template];
  // A primitive inherits the parameters of its group or clone unless it sets them itself.
  const parameterBlocks = [...sources, ...containers].flatMap((source) =>
    attributeBlocks(document, [source], 'instance_attributes'),
  );
  const { everywhere, byNode } = splitByNode(parameterBlocks);
  const { lasting, timed } = splitByTime(everywhere, { ...document.clock, agent });
  const conditionalParameters = [
    ...byNode,
    ...timed.map(({ values, condition }) => ({ parameters: values, condition })),
  ];
  const parameters: Record<string, string> = {};
  mergeBlocks(parameters, lasting, { ...document.clock, agent });
  const utilization: Record<string, string> = {};
  const utilizationBlocks = sources.flatMap((source) => attributeBlocks(document, [source], 'utilization'));
  mergeBlocks(utilization, utilizationBlocks, { ...document.clock, agent });
  const meta = readOwnMeta(context, sources, agent);
  // A fence device cannot wait for the fencing that it is needed for.
  if (agent.class === 'stonith' && meta.requires !== 'nothing') meta.requires = 'quorum';
  return {
    kind: 'primitive',
    id: requiredAttribute(element, 'id'),
    agent,
    parameters,
    ...(conditionalParameters.length > 0 ? { conditionalParameters } : {}),
    ...ownSettings(context, meta, inherited, agent),
    ...readConditionalSettings(context, sources, agent),
    ...readOperations(context, element, template, agent),
    utilization: Object.fromEntries(
      Object.entries(utilization).map(([name, value]) => [name, Number.parseInt(value, 10) || 0]),
    ),
  };
}

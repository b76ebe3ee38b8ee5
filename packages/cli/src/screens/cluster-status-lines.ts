/**
 * Formats the status of a simulated cluster in the style of `crm_mon`: nodes grouped by state, resources in
 * configuration order.
 */
import { printable } from '@nyx/foundation';
import type { ClusterStatus, DescribedNode, DescribedResource, PrimitiveStatus } from '@nyx/scheduler';

const capital = (text: string): string => `${text.slice(0, 1).toUpperCase()}${text.slice(1)}`;
const names = (all: readonly string[]): string => `[ ${all.map(printable).join(' ')} ]`;
const inBrackets = (flags: readonly string[]): string => (flags.length === 0 ? '' : ` (${flags.join(', ')})`);

function nodeLines(nodes: readonly DescribedNode[]): readonly string[] {
  const unusual = nodes.filter(({ plain }) => !plain).map(({ node, state }) => `Node ${printable(node)}: ${state}`);
  const groups = new Map<string, string[]>();
  for (const { node, state, plain } of nodes) {
    if (!plain) continue;
    const heading = capital(state);
    const known = groups.get(heading);
    if (known) known.push(node);
    else groups.set(heading, [node]);
  }
  return [...unusual, ...[...groups].map(([heading, all]) => `${heading}: ${names(all)}`)];
}

function primitiveLine({ id, agent, role, failed, removed, flags, nodes }: PrimitiveStatus): string {
  const words = [
    ...(removed ? ['REMOVED'] : []),
    ...(failed ? ['FAILED'] : []),
    ...(failed && role !== 'Promoted' ? [] : [role]),
  ];
  const where = nodes.length > 1 ? ` ${names(nodes)}` : nodes.length === 1 ? ` ${printable(nodes[0] ?? '')}` : '';
  return `${printable(id)} (${printable(agent)}): ${words.join(' ')}${where}${inBrackets(flags)}`;
}

const TITLES = { group: 'Group', clone: 'Clone' } as const;

function resourceLines(resource: DescribedResource, indent: string): readonly string[] {
  if (resource.kind === 'primitive') return [`${indent}* ${primitiveLine(resource)}`];
  const of = resource.of === null ? '' : ` [${printable(resource.of)}]`;
  const title = `${TITLES[resource.kind]} ${printable(resource.id)}${of}${inBrackets(resource.flags)}:`;
  return [
    `${indent}* ${title}`,
    ...resource.parts.flatMap((part) => resourceLines(part, `${indent}  `)),
    ...resource.instances.map(({ role, flags, nodes }) => `${indent}  * ${role}${inBrackets(flags)}: ${names(nodes)}`),
  ];
}

/** Returns the status lines, indented by two spaces for use under a heading. */
export const clusterStatusLines = ({ nodes, resources }: ClusterStatus): readonly string[] => [
  '  * Nodes:',
  ...nodeLines(nodes).map((line) => `    * ${line}`),
  '',
  '  * Resources:',
  ...(resources.length === 0 ? ['    * None'] : resources.flatMap((resource) => resourceLines(resource, '    '))),
];

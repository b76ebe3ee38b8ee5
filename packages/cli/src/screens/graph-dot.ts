/** Renders a transition's actions and their ordering as a Graphviz DOT graph. */
import { printable } from '@nyx/foundation';
import type { SimulatedAction, SimulatedTransition } from '@nyx/scheduler';

const quoted = (text: string): string => `"${printable(text).replaceAll('\\', '\\\\').replaceAll('"', '\\"')}"`;

const COLOURS: Readonly<Record<string, string>> = {
  pseudo: 'color="orange" fontcolor="orange"',
  fence: 'color="red" fontcolor="red"',
  shutdown: 'color="blue" fontcolor="blue"',
};

const nodeLine = ({ id, kind, reason }: SimulatedAction): string => {
  const tooltip = reason === null ? '' : ` tooltip=${quoted(reason)}`;
  return `  ${quoted(id)} [ ${COLOURS[kind] ?? 'color="green" fontcolor="black"'}${tooltip} ]`;
};

/** Returns the lines of the DOT file. Names are quoted and escaped, so that no name can break the syntax. */
export const graphDot = (
  actions: readonly SimulatedAction[],
  edges: SimulatedTransition['edges'],
): readonly string[] => [
  'digraph "plan" {',
  ...actions.map(nodeLine),
  ...edges.map(({ first, then }) => `  ${quoted(first)} -> ${quoted(then)}`),
  '}',
];

/**
 * Generates `docs/internals/crm/state-machines.md` from the manager's xstate machines. With `--check`, writes nothing and
 * fails if the file is out of date.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fencingMachine } from '../../packages/crm/src/dc/fencing/fencing-machine.ts';
import { instanceMachine } from '../../packages/crm/src/replicated/machines/instance-machine.ts';
import { nodeMachine } from '../../packages/crm/src/replicated/machines/node-machine.ts';

/** The parts of an xstate state node that a diagram needs. */
interface StateNode {
  readonly key: string;
  readonly description?: string | undefined;
  readonly config: { readonly initial?: unknown };
  readonly always?: readonly Transition[] | undefined;
  readonly states: Readonly<Record<string, StateNode>>;
  readonly transitions: ReadonlyMap<string, readonly Transition[]>;
}

interface Transition {
  readonly target: readonly StateNode[] | undefined;
}

interface Section {
  readonly title: string;
  /** The machine's file, relative to the controller's directory. */
  readonly source: string;
  readonly root: StateNode;
  readonly introduction: string;
  readonly hasDiagramPerRegion?: boolean;
}

const SECTIONS: readonly Section[] = [
  {
    title: 'Resource instance',
    source: 'replicated/machines/instance-machine.ts',
    root: instanceMachine.root,
    introduction: `There is one machine for each resource on each node. When a node's manager restarts, its resources keep running. Once
the new manager has caught up, \`NODE_JOINED\` makes every instance on that node \`unknown\`, and the DC probes it. An
instance that was running blocks a start on other nodes meanwhile. It keeps its start parameters, and any failure whose
\`on-fail\` is \`block\`, \`stop\` or \`standby\`. An operation that never reaches its agent returns the instance to its
previous state.`,
  },
  {
    title: 'Node',
    source: 'replicated/machines/node-machine.ts',
    root: nodeMachine.root,
    introduction: `Every member keeps this machine for each node. Only a \`lost\` node is fenced for being unreachable, and only by a
partition that has the [authority](control.md#authority) to fence. A member is fenced only on an operator's request, or
because a stop or an operation with \`on-fail: fence\` has failed there.

The machine has three parallel regions, because members are also fenced and unfenced: \`membership\`, \`fencing\` (the
operation against the node) and \`access\` (to shared storage or networks). A new incarnation counts as \`not-unfenced\`,
unless the node is \`fabric-fenced\` or its access is \`unknown\`.`,
    hasDiagramPerRegion: true,
  },
  {
    title: 'Fencing',
    source: 'dc/fencing/fencing-machine.ts',
    root: fencingMachine.root,
    introduction: `The DC keeps this machine for each target. Its two parts run in parallel: \`operation\` times the attempts, and \`order\`
times an order whose outcome is unknown. \`OBSERVED\` is a change of the operation's replicated record, so a new DC resumes
where the previous one stopped. See [Fencing](fencing.md).`,
  },
];

const childrenOf = ({ states }: StateNode): readonly StateNode[] => Object.values(states);
const descendantsOf = (node: StateNode): readonly StateNode[] =>
  childrenOf(node).flatMap((child) => [child, ...descendantsOf(child)]);

/** Returns the node's transitions, one for each target, with all events that lead there. */
function arrowsOf({
  transitions,
  always = [],
}: StateNode): readonly { readonly target: string; readonly events: string }[] {
  const arrows = [...transitions, ['at once', always] as const].flatMap(([event, candidates]) =>
    candidates.flatMap(({ target = [] }) => target.map((node) => ({ event: labelOf(event), target: idOf(node) }))),
  );
  return [...Map.groupBy(arrows, ({ target }) => target)].map(([target, same]) => ({
    target,
    events: [...new Set(same.map(({ event }) => event))].join(', '),
  }));
}

const labelOf = (event: string): string => event.replace(/^xstate\.after\.(\w+).*/, 'timer $1');

/** Mermaid does not allow a hyphen in the ID of a state. */
const idOf = ({ key }: StateNode): string => key.replaceAll('-', '_');

function declarations(node: StateNode, indent: string): readonly string[] {
  return childrenOf(node).flatMap((child) =>
    childrenOf(child).length === 0
      ? [idOf(child) === child.key ? `${indent}${child.key}` : `${indent}state "${child.key}" as ${idOf(child)}`]
      : [`${indent}state ${child.key} {`, ...declarations(child, `${indent}  `), `${indent}}`],
  );
}

function initialsOf(node: StateNode): readonly StateNode[] {
  if (childrenOf(node).length === 0) return [node];
  const initial = node.states[String(node.config.initial)];
  return (initial ? [initial] : childrenOf(node)).flatMap(initialsOf);
}

function diagram(root: StateNode): readonly string[] {
  const arrows = (node: StateNode, from: string): readonly string[] =>
    arrowsOf(node).map(({ target, events }) => `  ${from} --> ${target}: ${events}`);
  return [
    '```mermaid',
    'stateDiagram-v2',
    ...declarations(root, '  '),
    ...initialsOf(root).map((node) => `  [*] --> ${idOf(node)}`),
    ...descendantsOf(root).flatMap((node) => arrows(node, idOf(node))),
    ...(arrowsOf(root).length === 0 ? [] : ['  state "any state" as any', ...arrows(root, 'any')]),
    '```',
  ];
}

function table(root: StateNode): readonly string[] {
  const rows = descendantsOf(root).flatMap(({ key, description }) =>
    description ? [`| \`${key}\` | ${description} |`] : [],
  );
  return ['| state | meaning |', '|---|---|', ...rows];
}

const figures = (root: StateNode): readonly string[] => ['', ...diagram(root), '', ...table(root)];

const text = `${[
  '# State machines',
  '',
  'This page is generated from the source by `pnpm gen`. An arrow that leaves a group of states applies to each state in the',
  'group, unless that state has its own arrow for the event. An event without an arrow changes nothing.',
  ...SECTIONS.flatMap(({ title, source, root, introduction, hasDiagramPerRegion }) => [
    '',
    `## ${title}`,
    '',
    introduction,
    '',
    `Source: \`packages/crm/src/${source}\``,
    ...(hasDiagramPerRegion
      ? childrenOf(root).flatMap((region) => ['', `### Region \`${region.key}\``, ...figures(region)])
      : figures(root)),
  ]),
].join('\n')}\n`;

const TARGET = 'docs/internals/crm/state-machines.md';
const path = join(import.meta.dirname, '../..', TARGET);
if (!process.argv.includes('--check')) writeFileSync(path, text);
else if (!existsSync(path) || readFileSync(path, 'utf8') !== text) {
  console.error(`${TARGET} is not up to date. Run: pnpm gen`);
  process.exitCode = 1;
}

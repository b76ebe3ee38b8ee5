/**
 * Generates `docs/internals/crm/state-machines.md` from the manager's xstate machines. With `--check`, writes nothing and
 * fails if the file is out of date.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { instanceMachine } from '../../packages/crm/src/controller/instances/instance-machine.ts';

/** The parts of an xstate state node that a diagram needs. */
interface StateNode {
  readonly key: string;
  readonly description?: string | undefined;
  readonly config: { readonly initial?: unknown };
  readonly states: Readonly<Record<string, StateNode>>;
  readonly transitions: ReadonlyMap<string, readonly { readonly target: readonly StateNode[] | undefined }[]>;
}

interface Section {
  readonly title: string;
  /** The machine's file, relative to the controller's directory. */
  readonly source: string;
  readonly root: StateNode;
  readonly introduction: string;
}

const SECTIONS: readonly Section[] = [
  {
    title: 'Resource instance',
    source: 'instances/instance-machine.ts',
    root: instanceMachine.root,
    introduction: `There is one machine for each resource on each node. When a node's manager restarts, its resources keep running. Once
the new manager has caught up, \`NODE_JOINED\` makes every instance on that node \`unknown\`, and the DC probes it. An
instance that was running blocks a start on other nodes meanwhile. It keeps its start parameters, and any failure whose
\`on-fail\` is \`block\`, \`stop\` or \`standby\`.`,
  },
];

const childrenOf = ({ states }: StateNode): readonly StateNode[] => Object.values(states);
const descendantsOf = (node: StateNode): readonly StateNode[] =>
  childrenOf(node).flatMap((child) => [child, ...descendantsOf(child)]);

/** Returns the node's transitions, one for each target, with all events that lead there. */
function arrowsOf({ transitions }: StateNode): readonly { readonly target: string; readonly events: string }[] {
  const arrows = [...transitions].flatMap(([event, candidates]) =>
    candidates.flatMap(({ target = [] }) => target.map(({ key }) => ({ event, key }))),
  );
  return [...Map.groupBy(arrows, ({ key }) => key)].map(([target, same]) => ({
    target,
    events: [...new Set(same.map(({ event }) => event))].join(', '),
  }));
}

function declarations(node: StateNode, indent: string): readonly string[] {
  return childrenOf(node).flatMap((child) =>
    childrenOf(child).length === 0
      ? [`${indent}${child.key}`]
      : [`${indent}state ${child.key} {`, ...declarations(child, `${indent}  `), `${indent}}`],
  );
}

function initialOf(node: StateNode): string {
  const initial = node.states[String(node.config.initial)];
  return initial ? initialOf(initial) : node.key;
}

function diagram(root: StateNode): readonly string[] {
  const arrows = (node: StateNode, from: string): readonly string[] =>
    arrowsOf(node).map(({ target, events }) => `  ${from} --> ${target}: ${events}`);
  return [
    '```mermaid',
    'stateDiagram-v2',
    ...declarations(root, '  '),
    `  [*] --> ${initialOf(root)}`,
    ...descendantsOf(root).flatMap((node) => arrows(node, node.key)),
    ...(root.transitions.size === 0 ? [] : ['  state "any state" as any', ...arrows(root, 'any')]),
    '```',
  ];
}

function table(root: StateNode): readonly string[] {
  const rows = descendantsOf(root).flatMap(({ key, description }) =>
    description ? [`| \`${key}\` | ${description} |`] : [],
  );
  return ['| state | meaning |', '|---|---|', ...rows];
}

const text = `${[
  '# State machines',
  '',
  'This page is generated from the source by `pnpm gen`. An arrow that leaves a group of states applies to each state in the',
  'group, unless that state has its own arrow for the event. An event without an arrow changes nothing.',
  ...SECTIONS.flatMap(({ title, source, root, introduction }) => [
    '',
    `## ${title}`,
    '',
    introduction,
    '',
    `Source: \`packages/crm/src/controller/${source}\``,
    '',
    ...diagram(root),
    '',
    ...table(root),
  ]),
].join('\n')}\n`;

const TARGET = 'docs/internals/crm/state-machines.md';
const path = join(import.meta.dirname, '../..', TARGET);
if (!process.argv.includes('--check')) writeFileSync(path, text);
else if (!existsSync(path) || readFileSync(path, 'utf8') !== text) {
  console.error(`${TARGET} is not up to date. Run: pnpm gen`);
  process.exitCode = 1;
}

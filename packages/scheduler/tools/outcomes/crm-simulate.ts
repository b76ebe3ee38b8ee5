/** Runs Pacemaker's `crm_simulate` as a program, transition after transition, and reads what it decides. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { childOf, childrenOf } from '../../src/cib/xml-tree.ts';
import { parseXml, type XmlElement } from '../../src/index.ts';
import type { ActiveInstance, Decisions } from './answer.ts';
import { pacemakerStep } from './pacemaker.ts';
import type { Step, StepGraph } from './step.ts';

const ROUNDS_MAX = 10;
const DEADLINE_MS = 20_000;

/** Returns the version of Pacemaker. Ends the process with status 3 if `crm_simulate` is not installed. */
export function requirePacemaker(): string {
  const version = /Pacemaker (\S+)/.exec(
    spawnSync('crm_simulate', ['--version'], { encoding: 'utf8' }).stdout ?? '',
  )?.[1];
  if (version !== undefined) return version;
  console.error('crm_simulate is not installed; install the Debian package pacemaker-cli-utils.');
  return process.exit(3);
}

/** Returns `null` if `crm_simulate` refuses the CIB, crashes, or cannot finish a transition. */
export function pacemakerDecisions(cib: string): Decisions | null {
  let last = simulate(cib);
  if (last === null) return null;
  const firstPlan = last.graph;
  const rounds = [stepsOf(firstPlan)];
  while (rounds.length < ROUNDS_MAX) {
    const next = simulate(last.after);
    if (next === null) return null;
    const steps = stepsOf(next.graph);
    if (steps.length === 0 || isRepetition(steps, rounds.at(-1) ?? [])) break;
    rounds.push(steps);
    last = next;
  }
  return { firstPlan, rounds, activeAtEnd: last.active };
}

/** `crm_simulate` records neither a shutdown nor an unfencing, so it plans them again, and the restarts that an unfencing needs. */
const isRepetition = (steps: readonly Step[], previous: readonly Step[]): boolean =>
  isDeepStrictEqual(steps, previous) ||
  steps.some((step) => step.verb === 'unfence' && previous.some((each) => isDeepStrictEqual(each, step)));

const stepsOf = ({ steps }: StepGraph): readonly Step[] => steps.filter((step) => step !== null);

interface Transition {
  readonly graph: StepGraph;
  readonly after: string;
  readonly active: readonly ActiveInstance[];
}

function simulate(cib: string): Transition | null {
  const cwd = mkdtempSync(join(tmpdir(), 'nyx-simulate-'));
  try {
    const words = ['--xml-pipe', '--simulate', '--save-graph=graph', '--save-output=after', '--output-as=xml'];
    const env = { ...process.env, TZ: 'UTC', CIB_shadow_dir: cwd };
    const options = { input: cib, cwd, env, encoding: 'utf8', timeout: DEADLINE_MS, maxBuffer: Infinity } as const;
    const { status, stdout } = spawnSync('crm_simulate', words, options);
    if (status !== 0) return null;
    const read = (name: string): string => readFileSync(join(cwd, name), 'utf8');
    const resources = childOf(childOf(parseXml(stdout), 'revised_cluster_status'), 'resources');
    return {
      graph: readGraph(parseXml(read('graph'))),
      after: read('after'),
      active: resources ? activeIn(resources) : [],
    };
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

function activeIn(element: XmlElement): readonly ActiveInstance[] {
  if (element.name !== 'resource') return element.children.flatMap(activeIn);
  const { id = '', role = '', active } = element.attributes;
  return (active === 'true' ? childrenOf(element, 'node') : []).map(({ attributes }) => ({
    resource: id,
    node: attributes.name ?? '',
    isPromoted: ['Promoted', 'Master'].includes(role),
  }));
}

function readGraph(root: XmlElement): StepGraph {
  const synapses = childrenOf(root, 'synapse');
  const actions = synapses.map((synapse) => childOf(synapse, 'action_set')?.children[0]);
  const indexes = new Map(actions.map((action, index) => [action?.attributes.id, index]));
  const edges = synapses.flatMap((synapse, then) =>
    childrenOf(childOf(synapse, 'inputs'), 'trigger').flatMap((trigger) => {
      const first = indexes.get(trigger.children[0]?.attributes.id);
      return first === undefined ? [] : [[first, then] as const];
    }),
  );
  return {
    steps: actions.map((action) => (action && action.name !== 'pseudo_event' ? readStep(action) : null)),
    edges,
  };
}

function readStep(action: XmlElement): Step {
  const { operation = '', on_node: node = '' } = action.attributes;
  const primitive = childOf(action, 'primitive')?.attributes;
  const meta = (name: string): string => childOf(action, 'attributes')?.attributes[`CRM_meta_${name}`] ?? '';
  const step = (name: string): Step => pacemakerStep(name, primitive?.['long-id'] ?? primitive?.id ?? '', node);
  if (operation === 'stonith') return step(meta('stonith_action'));
  if (operation === 'notify') return step(`${meta('notify_type')}-notify-${meta('notify_operation')}`);
  return step(Number(meta('interval')) > 0 ? `${operation}=${meta('interval')}` : operation);
}

/** Drives Nyx through its REST API. */
import type { ApiClient } from '@nyx/api/client';
import { assertNever } from '@nyx/foundation';
import { nodesConfiguration } from '../lab/cluster-files.ts';
import { INSTALL_LOGGING_AGENT } from '../lab/logging-agent.ts';
import { type Command, type Product, serviceOf } from './product.ts';
import {
  type Constraint,
  cloneOptionsOf,
  constraintsOf,
  type Naming,
  NODES,
  operationsOf,
  type Resource,
  type Shape,
  splitReference,
} from './shape.ts';

const WITHOUT_RESOURCES = nodesConfiguration({ nodes: NODES.length, fencingTakesSeconds: 0 });

function resourceOf(resource: Resource, idOf: Naming): object {
  const { group, mode, migrationThreshold } = resource;
  const all = operationsOf(resource);
  const monitor = all.filter(([name]) => name === 'monitor').map(([, settings]) => settings);
  const operations = { ...Object.fromEntries(all), monitor };
  const primitive = { agent: 'ocf:lab:Logged', operations };
  const members = group && { group: Object.fromEntries(group.map((name) => [idOf(name), primitive])) };
  // Pacemaker has no retries.
  const meta = { 'migration-threshold': migrationThreshold, retry: false };
  if (mode === undefined) return { ...(members ?? primitive), ...meta };
  // The logging agent sets no promotion scores.
  const options = { ...cloneOptionsOf(resource), ...(mode === 'promotable' && { 'promotion-scores': false }) };
  return { [mode]: options, ...(members ?? { primitive }), ...meta };
}

function constraintOf(constraint: Constraint, idOf: Naming): object {
  const renamed = (reference: string): string => {
    const [prefix, name] = splitReference(reference);
    return prefix === undefined ? idOf(name) : `${prefix} ${idOf(name)}`;
  };
  if ('order' in constraint) return { ...constraint, order: constraint.order.map(renamed) };
  if ('locate' in constraint) return { ...constraint, locate: renamed(constraint.locate) };
  return Object.fromEntries(Object.entries(constraint).map(([key, reference]) => [key, renamed(reference)]));
}

/** Returns the text of Nyx's configuration. */
export function documentOf(shape: Shape, idOf: Naming): string {
  const resources = Object.fromEntries(shape.resources.map((each) => [idOf(each.id), resourceOf(each, idOf)]));
  const constraints = constraintsOf(shape).map((each) => constraintOf(each, idOf));
  return `${WITHOUT_RESOURCES}resources: ${JSON.stringify(resources)}\nconstraints: ${JSON.stringify(constraints)}\n`;
}

function send(api: ApiClient, command: Command): Promise<unknown> {
  switch (command.verb) {
    case 'stop':
    case 'start':
      return api.hold(command.verb, command.resource, null);
    case 'move':
      return api.move(command.resource, command.node, null);
    case 'standby':
      return api.standby([command.node], true, null);
    case 'unstandby':
      return api.unstandby([command.node], null);
    case 'maintenance':
      return api.maintenance({ on: command.isOn, nodes: [], resources: [] }, null);
    case 'cleanup':
      return api.cleanup(null, null, null);
    default:
      return assertNever(command, 'command');
  }
}

/** `installed` is the directory of the bundled programs: see `layOutInstalled`. */
export const nyxFrom = (installed: string): Product => ({
  name: 'Nyx',
  labOptions: { installed, configuration: WITHOUT_RESOURCES, service: serviceOf(`${INSTALL_LOGGING_AGENT}exec nyxd`) },
  async configure(lab, node, shape, idOf) {
    await lab.api(node).configure({ document: documentOf(shape, idOf), origin: 'scenario' }, null);
  },
  async submit(lab, node, command) {
    await send(lab.api(node), command);
  },
  async observe(lab, node) {
    const status = await lab
      .api(node)
      .status()
      .catch(() => null);
    if (status === null) return null;
    const members = status.nodes.filter(({ state }) => state === 'online' || state === 'standby');
    const fenced = status.nodes.filter(({ state }) => state === 'fenced');
    const isIdle = status.settled && members.length + fenced.length === NODES.length;
    return { members: members.map(({ name }) => name), isIdle };
  },
});

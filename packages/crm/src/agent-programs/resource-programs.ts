/** `crm_resource` and `crm_simulate`: resource locations, bans, meta attributes, utilization, operations and plans. */
import { metaAttributes, type OperationRecord, type ResourceModel, resourceActivity } from '@nyx/scheduler';
import { findAttribute } from '../replicated/state/agent-attributes.ts';
import { PROGRAM_EXIT } from './exit-codes.ts';
import { baseName, nodeNamed, primitiveNamed, primitivesIn } from './known-names.ts';
import { type OptionSpec, type Options, parseProgramOptions, unsupportedCall } from './option-words.ts';
import { type AgentProgram, type KnownCluster, type ProgramCluster, ProgramFailure } from './program-call.ts';

const RESOURCE_OPTIONS: OptionSpec = {
  flags: {
    locate: 'W locate',
    ban: 'B ban',
    clear: 'U clear',
    cleanup: 'C cleanup',
    operations: 'O list-operations',
    'all-operations': 'o list-all-operations',
    utilization: 'z utilization',
    meta: 'm meta',
    quiet: 'Q quiet',
    verbose: 'V verbose',
  },
  values: {
    resource: 'r resource',
    node: 'N H node host-uname',
    get: 'g get-parameter',
    set: 'p set-parameter',
    delete: 'd delete-parameter',
    value: 'v parameter-value',
  },
};
const RESOURCE_COMMANDS = [
  'locate',
  'ban',
  'clear',
  'cleanup',
  'operations',
  'all-operations',
  'get',
  'set',
  'delete',
] as const;

export const crmResource: AgentProgram = async ({ words }, cluster) => {
  const options = parseProgramOptions(words, RESOURCE_OPTIONS);
  const known = await cluster.known();
  const command = options.last(...RESOURCE_COMMANDS) as (typeof RESOURCE_COMMANDS)[number] | undefined;
  switch (command) {
    case 'locate':
      return locate(known, options.required('resource'));
    case 'operations':
    case 'all-operations':
      return operationLines(known, options);
    case 'ban':
    case 'clear':
      return changeBan(cluster, known, options, command === 'ban');
    case 'cleanup': {
      const [resource, node] = [options.get('resource'), options.get('node')];
      await cluster.submit({
        type: 'cleanup',
        resource: resource === undefined ? null : primitiveNamed(known.model, resource).id,
        node: node === undefined ? null : nodeNamed(known.model, node),
      });
      return '';
    }
    case 'get':
    case 'set':
    case 'delete':
      if (options.has('meta')) return readMeta(known, options, command);
      return exchangeUtilization(cluster, known, options, command);
    case undefined:
      throw unsupportedCall('Nyx does not support crm_resource without an action option such as --locate');
  }
};

/** Prints one line for each node that runs the resource, in the format that agents parse. */
function locate({ model }: KnownCluster, resource: string): string {
  const { id } = primitiveNamed(model, resource);
  const lines = resourceActivity(model)
    .filter((each) => each.resource === resource || (baseName(each.resource) === id && resource === id))
    .flatMap(({ activeOn, role }) =>
      activeOn.map((node) => `resource ${resource} is running on: ${node}${role === 'Promoted' ? ' Promoted' : ''}\n`),
    );
  if (lines.length > 0) return lines.join('');
  return `resource ${resource} is NOT running\n`;
}

async function changeBan(
  cluster: ProgramCluster,
  { model }: KnownCluster,
  options: Options,
  isBanned: boolean,
): Promise<string> {
  const resource = primitiveNamed(model, options.required('resource')).id;
  const written = options.get('node');
  const owner = written === undefined ? cluster.self.name : nodeNamed(model, written);
  const value = isBanned ? '-INFINITY' : null;
  await cluster.write([{ scope: 'ban', owner, name: resource, value, delayMs: null }]);
  return '';
}

/** Prints a meta attribute of a primitive, or else of the nearest group or clone around it. */
function readMeta({ model }: KnownCluster, options: Options, command: 'get' | 'set' | 'delete'): string {
  if (command !== 'get') throw unsupportedCall(`Nyx does not support --${command}-parameter with --meta`);
  const name = options.required('get');
  const primitive = primitiveNamed(model, options.required('resource'));
  const valueIn = (resources: readonly ResourceModel[]): string | undefined => {
    const owner = resources.find((each) => primitivesIn(each).includes(primitive));
    if (!owner) return undefined;
    const inner = owner.kind === 'primitive' ? [] : owner.kind === 'group' ? owner.members : [owner.child];
    const meta = metaAttributes(owner.settings);
    return valueIn(inner) ?? (Object.hasOwn(meta, name) ? meta[name] : undefined);
  };
  const value = valueIn(model.resources);
  if (value === undefined) throw new ProgramFailure(PROGRAM_EXIT.noSuch, `${name} is not set`);
  return `${value}\n`;
}

async function exchangeUtilization(
  cluster: ProgramCluster,
  { model, attributes }: KnownCluster,
  options: Options,
  command: 'get' | 'set' | 'delete',
): Promise<string> {
  // `crm_resource` supports only utilization attributes here. Resource parameters can be changed only in the
  // configuration, and an agent reads its own from its environment.
  if (!options.has('utilization'))
    throw unsupportedCall(`Nyx does not support --${command}-parameter without --utilization`);
  const name = options.required(command);
  const owner = primitiveNamed(model, options.required('resource')).id;
  const place = { scope: 'utilization', owner, name } as const;
  if (command === 'get') {
    const value = findAttribute(attributes, place)?.value ?? null;
    if (value === null) throw new ProgramFailure(PROGRAM_EXIT.noSuch, `${name} is not set`);
    return `${value}\n`;
  }
  const value = command === 'set' ? options.required('value') : null;
  await cluster.write([{ ...place, value, delayMs: null }]);
  return '';
}

/** Lists completed operations, followed by running operations with the state `pending`. */
function operationLines({ model }: KnownCluster, options: Options): string {
  const [written, resource] = [options.get('node'), options.get('resource')];
  const node = written === undefined ? undefined : nodeNamed(model, written);
  const isWanted = (each: { readonly node: string; readonly resource: string }): boolean =>
    (node === undefined || each.node === node) && (resource === undefined || baseName(each.resource) === resource);
  const agents = new Map(model.resources.flatMap(primitivesIn).map(({ id, agent }) => [id, agent]));
  const roles = new Map(resourceActivity(model).map(({ resource: id, role }) => [id, role]));
  const line = (id: string, operation: string, facts: string, state: string): string => {
    const { class: agentClass = 'ocf', provider, type = '' } = agents.get(baseName(id)) ?? {};
    const agent = [agentClass, provider, type].filter((part) => part !== undefined).join(':');
    return `${id}\t(${agent}):\t ${roles.get(id) ?? 'Stopped'}: ${id}_${operation} (${facts}): ${state}\n`;
  };
  const ended = model.history.filter(isWanted).flatMap((entry) =>
    entry.operations.map((record: OperationRecord) => {
      const facts = `node=${entry.node}, call=${record.callId}, rc=${record.exitCode}`;
      return line(entry.resource, `${record.operation}_${record.intervalMs}`, facts, 'complete');
    }),
  );
  const pending = model.inFlight.flatMap(({ kind, node: on, resource: id, intervalMs = 0 }) =>
    id !== undefined && isWanted({ node: on, resource: id })
      ? [line(id, `${kind}_${intervalMs}`, `node=${on}, call=-1, rc=193`, 'pending')]
      : [],
  );
  return [...ended, ...pending].join('');
}

export const crmSimulate: AgentProgram = async ({ words }, cluster) => {
  const options = parseProgramOptions(words, {
    flags: { live: 'L live-check', scores: 's show-scores', run: 'S simulate' },
  });
  if (!options.has('live')) throw unsupportedCall('Nyx does not support crm_simulate without --live-check');
  const { transitions } = await cluster.plan();
  const lines = (transitions[0]?.summary ?? []).map(({ verb, resource, node, fromNode, toNode }) => {
    const places = [fromNode, toNode].filter((place) => place !== null);
    return `  * ${verb} ${resource ?? node ?? ''} ( ${[...new Set(places)].join(' -> ')} )\n`;
  });
  return `Transition Summary:\n${lines.join('')}`;
};

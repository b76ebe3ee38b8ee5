/**
 * The commands that read and write attributes: `crm_attribute`, `crm_master` (its shorthand for promotion scores),
 * `attrd_updater` and `crm_failcount`.
 *
 * A read returns the most recently written value, even if the scheduler does not use that value yet.
 */
import { parseDurationMs } from '@nyx/foundation';
import type { AttributeChange } from '../replicated/messages/messages.ts';
import { type AgentAttribute, findAttribute } from '../replicated/state/agent-attributes.ts';
import { PROGRAM_EXIT } from './exit-codes.ts';
import { baseName, nodeNamed, primitiveNamed } from './known-names.ts';
import { type OptionSpec, type Options, parseProgramOptions, unsupported, unsupportedCall } from './option-words.ts';
import { type AgentProgram, type KnownCluster, ProgramFailure } from './program-call.ts';

type Place = Pick<AgentAttribute, 'scope' | 'owner' | 'name'>;

/** The cluster property set that is used if the call names none. */
const DEFAULT_SET = 'cib-bootstrap-options';

const COMMON_FLAGS = {
  query: 'G query get-value',
  delete: 'D delete delete-attr',
  quiet: 'q Q quiet',
  verbose: 'V verbose',
} as const;

const ATTRIBUTE_OPTIONS: OptionSpec = {
  flags: { ...COMMON_FLAGS, capacity: 'z utilization', inhibit: '! inhibit-policy-engine' },
  values: {
    name: 'n name attr-name',
    update: 'v update attr-value',
    node: 'N U node node-uname',
    lifetime: 'l lifetime',
    type: 't type',
    set: 's set-name',
    default: 'd default',
  },
  optional: { promotion: 'p promotion' },
};

const PROMOTION_OPTIONS: OptionSpec = {
  flags: COMMON_FLAGS,
  values: {
    update: 'v update attr-value',
    node: 'N U node node-uname',
    lifetime: 'l lifetime',
    promotion: 'r resource',
    default: 'd default',
  },
};

const unset = (name: string): ProgramFailure => new ProgramFailure(PROGRAM_EXIT.noSuch, `${name} is not set`);

/** Returns the name of the node attribute that holds a resource's promotion score, as in Pacemaker. */
const promotionScore = (resource: string): string => {
  if (resource === '')
    throw new ProgramFailure(PROGRAM_EXIT.usage, 'a resource name is required when the caller is not a resource agent');
  return `master-${resource}`;
};

export const crmAttribute: AgentProgram = async ({ words, resource }, cluster) => {
  const options = parseProgramOptions(words, ATTRIBUTE_OPTIONS);
  const promoted = options.get('promotion');
  const name = promoted === undefined ? options.required('name') : promotionScore(promoted || resource);
  return exchange(options, name, cluster);
};

export const promotionProgram: AgentProgram = ({ words, resource }, cluster) => {
  const options = parseProgramOptions(words, PROMOTION_OPTIONS);
  return exchange(options, promotionScore(options.get('promotion') || resource), cluster, 'transient');
};

async function exchange(
  options: Options,
  name: string,
  cluster: Parameters<AgentProgram>[1],
  usual?: 'transient',
): Promise<string> {
  const known = await cluster.known();
  const place = placeOf(options, name, known, cluster.self.name, usual);
  switch (options.last('update', 'delete', 'query')) {
    case 'update':
    case 'delete': {
      refuseSettings(place);
      const value = options.last('update', 'delete') === 'delete' ? null : (options.get('update') ?? '');
      await cluster.write([{ ...place, value, delayMs: null }]);
      return '';
    }
    default: {
      const value = readValue(known, place, options.has('set'), cluster.name) ?? options.get('default');
      if (value === undefined) throw unset(name);
      return options.has('quiet') ? `${value}\n` : `scope=${SCOPE_WORDS[place.scope]}  name=${name} value=${value}\n`;
    }
  }
}

const SCOPE_WORDS: Readonly<Record<AgentAttribute['scope'], string>> = {
  permanent: 'nodes',
  capacity: 'nodes',
  ban: 'constraints',
  transient: 'status',
  private: 'status',
  cluster: 'crm_config',
  utilization: 'resources',
};

/**
 * Determines from a command's options where an attribute is stored: its scope, and the node or set that it belongs to.
 * Without a node or a lifetime, the attribute is a cluster property.
 */
function placeOf(options: Options, name: string, { model }: KnownCluster, self: string, usual?: 'transient'): Place {
  const node = (): string => {
    const written = options.get('node');
    return written ? nodeNamed(model, written) : self;
  };
  const type = options.get('type');
  if (options.has('capacity')) return { scope: 'capacity', owner: node(), name };
  if (type === 'crm_config') return { scope: 'cluster', owner: options.get('set') ?? DEFAULT_SET, name };
  if (type === 'nodes') return { scope: 'permanent', owner: node(), name };
  if (type === 'status') return { scope: 'transient', owner: node(), name };
  if (type !== undefined) throw unsupported(`--type ${type}`);
  const lifetime = options.get('lifetime');
  if (lifetime === 'reboot') return { scope: 'transient', owner: node(), name };
  if (lifetime === 'forever') return { scope: 'permanent', owner: node(), name };
  if (lifetime !== undefined) throw unsupported(`--lifetime ${lifetime}`);
  if (usual === 'transient' || options.has('promotion')) return { scope: 'transient', owner: node(), name };
  if (options.has('node')) return { scope: 'permanent', owner: node(), name };
  return { scope: 'cluster', owner: options.get('set') ?? DEFAULT_SET, name };
}

function readValue(
  { attributes, model }: KnownCluster,
  place: Place,
  isInSet: boolean,
  clusterName: string,
): string | undefined {
  const written = findAttribute(attributes, place)?.value;
  if (place.scope !== 'cluster' || isInSet || (written !== undefined && written !== null)) return written ?? undefined;
  if (place.name === 'stonith-enabled' || place.name === 'fencing-enabled') return String(model.options.fencingEnabled);
  if (place.name === 'cluster-name') return clusterName;
  const inOtherSet = attributes.find(({ scope, name, value }) => scope === 'cluster' && name === place.name && value);
  return inOtherSet?.value ?? undefined;
}

/**
 * Pacemaker attributes that Nyx manages as settings, each with the `nyxctl` command that changes it. Writing them as
 * attributes would have no effect, so such a write is rejected.
 */
const SETTINGS: ReadonlyMap<string, string> = new Map([
  ['standby', 'nyxctl standby NODE'],
  ['maintenance', 'nyxctl maintenance on NODE'],
  ['maintenance-mode', 'nyxctl maintenance on'],
  ['terminate', 'stonith_admin --fence NODE'],
]);
const CLUSTER_OPTIONS =
  /^((stonith|fencing)-(enabled|action|timeout|watchdog-timeout|max-attempts)|no-quorum-policy|(maintenance|symmetric|placement)-(mode|cluster|strategy)|(stop|start)-[a-z-]+|cluster-(name|delay|recheck-interval)|shutdown-lock(-limit)?|priority-fencing-delay|startup-fencing|enable-(acl|startup-probes)|have-watchdog|node-health-[a-z]+|migration-limit|batch-limit)$/;

function refuseSettings({ scope, owner, name }: Place): void {
  const isSetting = scope === 'cluster' ? owner === DEFAULT_SET && CLUSTER_OPTIONS.test(name) : SETTINGS.has(name);
  if (!isSetting) return;
  const instead = SETTINGS.get(name) ?? 'nyxctl config apply FILE';
  throw new ProgramFailure(PROGRAM_EXIT.usage, `${name} is a setting in Nyx, not an attribute; use: ${instead}`);
}

const UPDATER_OPTIONS: OptionSpec = {
  flags: {
    query: 'Q query',
    delete: 'D delete',
    refresh: 'R refresh',
    all: 'A all',
    private: 'p private',
    capacity: 'z utilization',
    'update-delay': 'Y update-delay',
    quiet: 'q quiet',
    verbose: 'V verbose',
  },
  values: {
    name: 'n name',
    update: 'v U update',
    'update-both': 'B update-both',
    node: 'N node',
    delay: 'd delay',
    set: 's S set',
    lifetime: 'l lifetime',
    wait: 'W wait',
  },
};

export const attributeUpdater: AgentProgram = async ({ words }, cluster) => {
  const options = parseProgramOptions(words, UPDATER_OPTIONS);
  const command = options.last('update', 'update-both', 'update-delay', 'delete', 'query', 'refresh');
  // `attrd_updater --refresh` succeeds without doing anything, because Nyx always replicates attributes to all nodes.
  if (command === 'refresh') return '';
  const name = options.required('name');
  const known = await cluster.known();
  const written = options.get('node');
  const owner = written ? nodeNamed(known.model, written) : cluster.self.name;
  const place: Place = { scope: scopeOfUpdates(options, known, name), owner, name };
  const value = findAttribute(known.attributes, place)?.value ?? null;
  switch (command) {
    case 'update':
    case 'update-both':
    case 'update-delay': {
      refuseSettings(place);
      const next = command === 'update-delay' ? value : (options.get(command) ?? '');
      const delay = command === 'update-delay' ? options.required('delay') : options.get('delay');
      const change: AttributeChange = { ...place, value: next, delayMs: delay === undefined ? null : delayOf(delay) };
      await cluster.write([change]);
      return '';
    }
    case 'delete':
      await cluster.write([{ ...place, value: null, delayMs: null }]);
      return '';
    case 'query': {
      const found = known.attributes.filter(
        (entry) =>
          entry.name === name &&
          entry.scope === place.scope &&
          entry.value !== null &&
          (options.has('all') || entry.owner === owner),
      );
      if (found.length === 0) throw unset(name);
      return found.map((entry) => `name="${name}" host="${entry.owner}" value="${entry.value}"\n`).join('');
    }
    default:
      throw new ProgramFailure(PROGRAM_EXIT.usage, 'the command line has no option that selects an action');
  }
};

/** A private attribute stays private even without `--private`, because agents omit that option when they delete one. */
function scopeOfUpdates(options: Options, { attributes }: KnownCluster, name: string): Place['scope'] {
  if (options.has('capacity')) return 'capacity';
  const isPrivate =
    options.has('private') || attributes.some((entry) => entry.name === name && entry.scope === 'private');
  return isPrivate ? 'private' : 'transient';
}

function delayOf(text: string): number {
  const delayMs = parseDurationMs(/^\d+$/.test(text) ? `${text}s` : text);
  if (delayMs === null) throw new ProgramFailure(PROGRAM_EXIT.usage, `${text} is not a valid duration`);
  return delayMs;
}

const FAILURE_OPTIONS: OptionSpec = {
  flags: { query: 'G query', delete: 'D delete', quiet: 'q Q quiet', verbose: 'V verbose' },
  values: {
    resource: 'r resource resource-id',
    node: 'N U node node-uname',
    operation: 'n operation',
    interval: 'I interval',
  },
};

export const failCounts: AgentProgram = async ({ words, resource: caller }, cluster) => {
  const options = parseProgramOptions(words, FAILURE_OPTIONS);
  const { model } = await cluster.known();
  const resource = primitiveNamed(model, options.get('resource') ?? caller).id;
  const written = options.get('node');
  const node = written ? nodeNamed(model, written) : cluster.self.name;
  if (options.has('delete')) {
    if (options.has('operation')) throw unsupportedCall('Nyx does not support --operation with --delete');
    await cluster.submit({ type: 'cleanup', resource, node });
    return '';
  }
  const operation = options.get('operation');
  const count = model.failCounts
    .filter((each) => each.node === node && baseName(each.resource) === resource)
    .filter((each) => operation === undefined || each.operation === undefined || each.operation === operation)
    .reduce((sum, each) => Math.min(sum + each.count, INFINITE), 0);
  const value = count === INFINITE ? 'INFINITY' : String(count);
  return options.has('quiet') ? `${value}\n` : `scope=status  name=fail-count-${resource} value=${value}\n`;
};

const INFINITE = 1_000_000;

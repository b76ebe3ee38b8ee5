/**
 * Chooses between the OCF script of a standard agent and Nyx's built-in version of it.
 *
 * The built-in version runs only if it supports every configured parameter and value. Each version can monitor and stop
 * a resource that the other started, because both rely on kernel state and the service's own files. The choice can
 * therefore change (after a configuration change or an upgrade) without disturbing a running resource.
 */
import type { Implementation, OperationRequest } from '../contract.ts';
import { FILESYSTEM_AGENT } from './filesystem-parameters.ts';
import type { ScriptVersion } from './known-scripts.ts';

/** The name of the resource meta attribute that forces the OCF script when set to `false`. */
export const BUILT_IN = 'built-in';

/** The state of the agent's OCF script: a known version, modified or of an unknown version, or missing. */
export type ScriptState = ScriptVersion | 'changed' | 'missing';

type Parameters = Readonly<Record<string, string>>;
/**
 * A check of one parameter: returns true if the built-in agent supports the value. Missing and empty parameters are
 * always supported.
 */
type Rule = (value: string, all: Parameters, version?: ScriptVersion) => boolean;

interface Coverage {
  readonly parameters: Readonly<Record<string, Rule>>;
  readonly needed: readonly string[];
  /** True if the built-in agent supports clone instances. */
  readonly clones: boolean;
}

const anything: Rule = () => true;
const matches =
  (pattern: RegExp): Rule =>
  (value) =>
    pattern.test(value);
const whole = matches(/^\d{1,9}$/);
const off = matches(/^(?:false|no|0|off)$/i);
const flag = matches(/^(?:true|yes|1|on|false|no|0|off)$/i);
const path = matches(/^\/[^\s"'\\]*$/);

const IPV4 = /^(?:(?:25[0-5]|2[0-4]\d|1?\d?\d)(?:\.(?!$)|$)){4}$/;
const isIpv6 = (value: string): boolean => /^[0-9a-f:]+$/i.test(value) && URL.canParse(`http://[${value}]/`);
/** The maximum length of an interface name, including its label. */
const LABEL_MAX = 15;

const ADDRESS: Coverage = {
  needed: ['ip'],
  clones: false,
  parameters: {
    // Link-local IPv6 addresses need special handling, so they use the script. So do all IPv6 addresses after
    // version 4.12, whose script also adds an address label and copies the metric of the network's route.
    ip: (value, _, version) => IPV4.test(value) || (version === '4.12' && isIpv6(value) && !/^fe[89ab]/i.test(value)),
    nic: matches(/^[^\s:/]{1,15}$/),
    cidr_netmask: (value, { ip = '' }) => whole(value, {}) && Number(value) <= (ip.includes(':') ? 128 : 32),
    broadcast: (value) => value === '+' || value === '-' || IPV4.test(value),
    iflabel: (value, { nic = '', ip = '' }) =>
      /^[A-Za-z0-9_.-]+$/.test(value) && nic !== '' && !ip.includes(':') && nic.length + value.length < LABEL_MAX,
    arp_interval: whole,
    arp_count: whole,
    arp_bg: anything,
    arp_count_refresh: matches(/^0$/),
    run_arping: flag,
    nodad: flag,
    noprefixroute: flag,
    preferred_lft: matches(/^(?:forever|\d{1,9})$/),
    lvs_support: off,
    lvs_ipv6_addrlabel: off,
    lvs_ipv6_addrlabel_value: anything,
    clusterip_hash: anything,
    unique_clone_address: off,
    flush_routes: off,
  },
};

/** File system types that need no fsck before mounting and no program other than `mount`. */
const PLAIN_FILE_SYSTEMS: ReadonlySet<string> = new Set(['ext3', 'ext4', 'xfs']);

const MOUNT: Coverage = {
  needed: ['device', 'directory', 'fstype'],
  clones: false,
  parameters: {
    device: (value, { fstype = '' }) => path(value, {}) || (fstype === 'tmpfs' && /^[\w.-]+$/.test(value)),
    directory: (value) => path(value, {}) && value !== '/',
    fstype: (value, { options = '' }) =>
      PLAIN_FILE_SYSTEMS.has(value) || value === 'tmpfs' || (value === 'none' && options === 'bind'),
    options: (value, { fstype }) =>
      fstype === 'none'
        ? value === 'bind'
        : /^[^\s"'\\]+$/.test(value) && !/(?:^|,)(?:r?bind|loop|remount)\b/.test(value),
    run_fsck: matches(/^(?:auto|no)$/),
    fast_stop: flag,
    force_unmount: matches(/^(?:true|yes|1|on|false|no|0|off|safe)$/i),
    force_clones: off,
    statusfile_prefix: anything,
    // These apply only to a busy mount, which is handed over to the script.
    term_signals: anything,
    kill_signals: anything,
    signal_delay: anything,
  },
};

const WEB_SERVER: Coverage = {
  needed: [],
  clones: true,
  parameters: {
    configfile: path,
    httpd: matches(/^\/usr\/sbin\/nginx$/),
    // The built-in agent accepts any value for these parameters. They affect only monitors with a check level above 0;
    // see `requiresScript`.
    ...Object.fromEntries(
      [
        'port',
        'testclient',
        'status10url',
        'status10regex',
        'external_monitor30_cmd',
        'test20url',
        'test20regex',
        'test20conffile',
        'test20name',
      ].map((name) => [name, anything]),
    ),
  },
};

const COVERAGE: Readonly<Record<string, Coverage>> = {
  [FILESYSTEM_AGENT]: MOUNT,
  'ocf:heartbeat:IPaddr2': ADDRESS,
  'ocf:heartbeat:nginx': WEB_SERVER,
};

const BUILT_IN_ACTIONS: ReadonlySet<string> = new Set(['start', 'stop', 'monitor']);

type ImplementationRequest = Pick<
  OperationRequest,
  'agent' | 'resource' | 'parameters' | 'secretParameters' | 'meta' | 'clone'
>;

/** Returns the implementation to use, or `null` for an agent that has only one. */
export function implementationOf(request: ImplementationRequest, script: ScriptState): Implementation | null {
  const { agent, resource, parameters, secretParameters = [], meta = {}, clone } = request;
  const coverage = Object.hasOwn(COVERAGE, agent) ? COVERAGE[agent] : undefined;
  if (!coverage) return null;
  const because = (cause: string): Implementation => ({ kind: 'script', cause });
  if (meta[BUILT_IN] === 'false') return because(BUILT_IN);
  if (script === 'changed' || script === 'missing') return because(script);
  // An instance of a clone that was removed from the configuration is recognizable only by its `:N` suffix.
  if ((clone !== undefined || /:\d+$/.test(resource)) && !coverage.clones) return because('clone');
  // The built-in agent would put the secret on a command line, where every user can read it.
  const [secret] = secretParameters;
  if (secret !== undefined) return because(secret);
  const given = Object.entries(parameters).filter(([, value]) => value !== '');
  const missing = coverage.needed.find((name) => !given.some(([each]) => each === name));
  if (missing !== undefined) return because(missing);
  const all = Object.fromEntries(given);
  const beyond = given.find(([name, value]) => {
    const rule = Object.hasOwn(coverage.parameters, name) ? coverage.parameters[name] : undefined;
    return !rule?.(value, all, script);
  });
  return beyond ? because(beyond[0]) : { kind: 'built-in' };
}

/** True for a monitor of nginx that asks only whether a local page has any content. */
const isPageCheck = ({ agent, checkLevel, parameters }: ActionRequest): boolean =>
  agent === 'ocf:heartbeat:nginx' &&
  checkLevel === 10 &&
  parameters.status10regex === '.' &&
  /^http:\/\/127\.0\.0\.1(?::\d+)?\//.test(parameters.status10url ?? '');

type ActionRequest = Pick<OperationRequest, 'agent' | 'action' | 'checkLevel' | 'parameters'>;

/**
 * True if the OCF script must run this action even though the resource uses the built-in agent. This applies to all
 * actions other than start, stop and monitor, which are not time-critical, and to deep monitors except the page check.
 */
export const requiresScript = (request: ActionRequest): boolean =>
  !BUILT_IN_ACTIONS.has(request.action) || ((request.checkLevel ?? 0) > 0 && !isPageCheck(request));

/**
 * Returns the parameters for the OCF script when the built-in agent falls back to it.
 *
 * By default the Filesystem script frees a bind mount by killing every process that uses the source file system, unless
 * that is `/`. For a directory on `/var` this includes the manager. With `force_unmount=safe` the script kills only the
 * processes that use the mount point.
 */
export const handOverParameters = ({
  agent,
  parameters,
}: Pick<OperationRequest, 'agent' | 'parameters'>): Parameters =>
  agent === FILESYSTEM_AGENT && parameters.options === 'bind' && !off(parameters.force_unmount ?? '', {})
    ? { ...parameters, force_unmount: 'safe' }
    : parameters;

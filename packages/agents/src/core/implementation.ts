/**
 * Decides whether an agent of the field runs as its script or as what Nyx has built in for it.
 *
 * The built-in one runs where it covers every parameter that is used, in the way in which it is used; everything else is the script's. Each sees
 * and stops what the other has started, because both go by the kernel's tables and the program's own files. So an answer that changes
 * (another setting, a new version of either) disturbs nothing that runs.
 */
import type { OperationRequest } from '../contract.ts';
import { FILESYSTEM_AGENT } from './filesystem-parameters.ts';

/** The setting of a resource by which its script always runs, as a meta attribute. */
export const BUILT_IN = 'built-in';

/**
 * What is known of the agent's script: it is as its package brought it, somebody has changed it or nobody can say, or there is none.
 */
export type ScriptState = 'packaged' | 'changed' | 'missing';

export type Implementation =
  | { readonly runs: 'built-in' }
  /** `because` is a word or two: a parameter's name, never its value. */
  | { readonly runs: 'script'; readonly because: string };

type Parameters = Readonly<Record<string, string>>;
/** Whether the value is covered. A parameter that is not given, or empty, always is. */
type Rule = (value: string, all: Parameters) => boolean;

interface Coverage {
  readonly parameters: Readonly<Record<string, Rule>>;
  readonly needed: readonly string[];
  /** Whether instances of a clone are covered. */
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
/** The longest name of an interface, with its label. */
const LABEL_MAX = 15;

const ADDRESS: Coverage = {
  needed: ['ip'],
  clones: false,
  parameters: {
    // One that holds on a single link needs more care.
    ip: (value) => IPV4.test(value) || (isIpv6(value) && !/^fe[89ab]/i.test(value)),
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

/** Those that need no check before they are mounted, and nothing beside `mount`. */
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
  },
};

const WEB_SERVER: Coverage = {
  needed: [],
  clones: true,
  parameters: {
    configfile: path,
    httpd: matches(/^\/usr\/sbin\/nginx$/),
    // These are about monitors that look deeper.
    ...Object.fromEntries(
      [
        ...['port', 'testclient', 'status10url', 'status10regex', 'external_monitor30_cmd'],
        ...['test20url', 'test20regex', 'test20conffile', 'test20name'],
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

type Asked = Pick<OperationRequest, 'agent' | 'resource' | 'parameters' | 'secretParameters' | 'meta' | 'clone'>;

/** `null` for an agent that exists in one form only. */
export function implementationOf(request: Asked, script: ScriptState): Implementation | null {
  const { agent, resource, parameters, secretParameters = [], meta = {}, clone } = request;
  const coverage = Object.hasOwn(COVERAGE, agent) ? COVERAGE[agent] : undefined;
  if (!coverage) return null;
  const because = (reason: string): Implementation => ({ runs: 'script', because: reason });
  if (meta[BUILT_IN] === 'false') return because(`${BUILT_IN}: false`);
  if (script !== 'packaged') return because(script);
  // Of a clone that is gone from the configuration, the number of its instance is left.
  if ((clone !== undefined || /:\d+$/.test(resource)) && !coverage.clones) return because('clone');
  // Programs would be given it as an argument, for everybody to read.
  const [secret] = secretParameters;
  if (secret !== undefined) return because(secret);
  const given = Object.entries(parameters).filter(([, value]) => value !== '');
  const missing = coverage.needed.find((name) => !given.some(([each]) => each === name));
  if (missing !== undefined) return because(missing);
  const all = Object.fromEntries(given);
  const beyond = given.find(([name, value]) => {
    const rule = Object.hasOwn(coverage.parameters, name) ? coverage.parameters[name] : undefined;
    return !rule?.(value, all);
  });
  return beyond ? because(beyond[0]) : { runs: 'built-in' };
}

/**
 * Whether the script does the action although the resource is run by what is built in: it alone looks deeper than whether the resource is there, and
 * has actions that nobody waits for.
 */
export const isLeftToScript = ({ action, checkLevel = 0 }: Pick<OperationRequest, 'action' | 'checkLevel'>): boolean =>
  !BUILT_IN_ACTIONS.has(action) || checkLevel > 0;

/**
 * The parameters for the script when the built-in agent hands an operation over.
 *
 * By default the Filesystem script frees a bind mount by killing every user of the file system that it comes from, unless that is `/`. For a
 * directory of `/var` this includes the manager. With `force_unmount=safe` it kills only the processes that use the mount point.
 */
export const handOverParameters = ({
  agent,
  parameters,
}: Pick<OperationRequest, 'agent' | 'parameters'>): Parameters =>
  agent === FILESYSTEM_AGENT && parameters.options === 'bind' && !off(parameters.force_unmount ?? '', {})
    ? { ...parameters, force_unmount: 'safe' }
    : parameters;

/** The implementation in the words of `status`. */
export const implementationInWords = (implementation: Implementation): string =>
  implementation.runs === 'built-in' ? 'built-in' : `script (${implementation.because})`;

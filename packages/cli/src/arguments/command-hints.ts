/**
 * Maps command names that users know from pcs, crmsh or kubectl, and other likely guesses, to the `nyxctl` equivalent.
 * The equivalent is only suggested, never run, because the semantics differ in detail.
 */
import { marked } from '@nyx/foundation';

/** Maps command names from other tools, such as pcs, to the equivalent `nyxctl` command. */
export const COMMAND_HINTS: ReadonlyMap<string, string> = new Map(
  Object.entries({
    status: ['stat', 'list', 'get', 'show', 'cluster status', 'resource status'],
    'status --details': ['status --full', 'status --all'],
    events: ['history', 'stonith history'],
    logs: ['log'],
    why: ['describe', 'why-not'],
    'what-if': ['simulate'],
    agents: ['resource describe', 'resource agents', 'stonith describe', 'stonith list'],
    attributes: ['node attribute'],
    quorum: ['quorum status', 'status quorum'],
    ring: ['status corosync'],
    report: ['cluster report'],
    standby: ['drain', 'cordon', 'node standby', 'cluster standby'],
    unstandby: ['uncordon', 'node online', 'node unstandby', 'cluster unstandby'],
    move: ['switchover', 'migrate', 'resource move', 'resource migrate', 'resource relocate'],
    ban: ['resource ban'],
    unban: ['resource clear'],
    'failover test': ['rehearse'],
    stop: ['disable', 'resource disable', 'resource stop'],
    start: ['enable', 'resource enable', 'resource start'],
    restart: ['resource restart'],
    cleanup: ['resource cleanup', 'resource refresh', 'resource failcount reset', 'stonith cleanup'],
    'maintenance on': ['pause', 'resource unmanage', 'node maintenance', 'property set maintenance-mode=true'],
    'maintenance off': ['resume', 'resource manage', 'node unmaintenance', 'property set maintenance-mode=false'],
    'resource list': ['status resources'],
    'resource show': ['resource config', 'resource failcount'],
    'resource add': ['resource create'],
    'resource set': [
      'resource update',
      'resource meta',
      'resource op',
      'resource group',
      'resource clone',
      'resource promotable',
    ],
    'resource remove': ['resource delete'],
    'constraint list': ['constraint config', 'constraint show'],
    'constraint add': ['constraint location', 'constraint colocation', 'constraint order'],
    'constraint remove': ['constraint delete'],
    'node list': ['status nodes'],
    'node fence': ['stonith fence'],
    'node remove': ['remove', 'node delete', 'cluster node remove', 'cluster node delete'],
    'fence-device list': [
      'fence list',
      'fence status',
      'fence-device status',
      'fence-device show',
      'stonith',
      'stonith status',
      'stonith config',
    ],
    'fence-device add': ['stonith create'],
    'fence-device set': ['stonith update'],
    'fence-device remove': ['stonith delete', 'stonith remove'],
    'secret set': ['secret add'],
    'alert list': ['alert config', 'alert show'],
    'alert add': ['alert create'],
    'defaults show': ['defaults list', 'resource defaults'],
    'defaults set': ['resource defaults update'],
    'options show': ['options list', 'property'],
    'options set': ['property set'],
    recover: ['stonith confirm', 'node clearstate', 'quorum unblock', 'confirm-off'],
    'config show': ['cluster cib', 'cluster config'],
    'config check': ['cluster verify'],
    'config apply': ['cluster cib-push'],
    'config edit': ['edit', 'configure', 'cluster edit', 'stonith level'],
    'config history': ['config checkpoint'],
    'config rollback': ['undo', 'rollback', 'config undo', 'config restore', 'config checkpoint restore'],
    backup: ['config backup'],
    setup: ['init', 'cluster setup', 'cluster init'],
    'invitation create': ['invite', 'host auth', 'cluster auth', 'cluster node add'],
    'votes expect': ['quorum expected-votes'],
    'witness add': ['quorum device'],
    'key generate': ['keygen'],
    'daemon stop': ['shutdown'],
    'token remove': ['token revoke'],
    'user password': ['passwd'],
    'certificate fingerprint': ['token fingerprint'],
    '--version': ['version'],
  }).flatMap(([own, foreign]) => foreign.map((words): [string, string] => [words, own])),
);

/** What an ambiguous first word may have been meant to do. */
export const otherMeaningsOf = (word: string): string | undefined =>
  new Map([
    [
      'fence',
      marked`To fence a node: [[nyxctl node fence NODE --confirm=NODE]]. To manage fence devices: [[nyxctl fence-device --help]]`,
    ],
    ['failover', marked`To move a service without a failure: [[nyxctl move RESOURCE]]`],
  ]).get(word);

/**
 * If `argv` starts with a known command of another tool, such as pcs, returns that command and its `nyxctl` equivalent.
 * Otherwise returns `null`.
 */
export function translate(argv: readonly string[]): { readonly foreign: string; readonly own: string } | null {
  for (const count of [3, 2, 1]) {
    const foreign = argv.slice(0, count).join(' ');
    const own = COMMAND_HINTS.get(foreign);
    if (own !== undefined) return { foreign, own };
  }
  return null;
}

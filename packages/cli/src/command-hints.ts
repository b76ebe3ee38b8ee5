/**
 * Maps command names that users know from pcs, crmsh or kubectl, and other likely guesses, to the `nyxctl` equivalent.
 * The equivalent is only suggested, never run, because the semantics differ in detail.
 */

/** Maps command names from other tools, such as pcs, to the equivalent `nyxctl` command. */
export const COMMAND_HINTS: ReadonlyMap<string, string> = new Map(
  Object.entries({
    status: ['stat', 'list', 'get', 'show', 'cluster status', 'resource status'],
    events: ['history'],
    logs: ['log'],
    why: ['describe'],
    standby: ['drain', 'cordon', 'node standby'],
    unstandby: ['uncordon', 'node online', 'node unstandby'],
    move: ['switchover', 'failover', 'migrate', 'resource move'],
    'failover test': ['rehearse'],
    stop: ['disable', 'resource disable', 'resource stop'],
    start: ['enable', 'resource enable', 'resource start'],
    restart: ['resource restart'],
    cleanup: ['resource cleanup', 'resource refresh'],
    'maintenance on': ['pause', 'resource unmanage', 'node maintenance'],
    'maintenance off': ['resume', 'resource manage', 'node unmaintenance'],
    'resource show': ['resource config'],
    'fence list': ['stonith status', 'stonith config'],
    'resource add': ['resource create'],
    'resource set': ['resource update'],
    'resource remove': ['resource delete'],
    'fence add': ['stonith create'],
    'alert add': ['alert create'],
    recover: ['stonith confirm', 'node clearstate', 'quorum unblock', 'confirm-off'],
    'config edit': ['configure'],
    'config rollback': ['undo'],
    setup: ['init', 'cluster setup', 'cluster init'],
    leave: ['cluster stop'],
    '--version': ['version'],
  }).flatMap(([own, foreign]) => foreign.map((words): [string, string] => [words, own])),
);

/**
 * If `argv` starts with a known command of another tool, such as pcs, returns that command and its `nyxctl` equivalent.
 * Otherwise returns `null`.
 */
export function translate(argv: readonly string[]): { readonly foreign: string; readonly own: string } | null {
  for (const count of [2, 1]) {
    const foreign = argv.slice(0, count).join(' ');
    const own = COMMAND_HINTS.get(foreign);
    if (own !== undefined) return { foreign, own };
  }
  return null;
}

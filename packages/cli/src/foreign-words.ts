/** What people type who come from pcs, crmsh or kubectl, and what that is called here. It is offered and never run: the meanings differ in detail. */

/** By the foreign words. */
export const OWN_WORDS: ReadonlyMap<string, string> = new Map(
  Object.entries({
    status: ['stat', 'list', 'get', 'show', 'cluster status', 'resource status', 'resource list', 'node list'],
    events: ['log', 'logs', 'history'],
    why: ['describe'],
    standby: ['drain', 'cordon', 'node standby'],
    unstandby: ['uncordon', 'node online', 'node unstandby'],
    move: ['switchover', 'failover', 'migrate', 'resource move'],
    stop: ['disable', 'resource disable', 'resource stop'],
    start: ['enable', 'resource enable', 'resource start'],
    restart: ['resource restart'],
    cleanup: ['resource cleanup', 'resource refresh'],
    'maintenance on': ['pause', 'resource unmanage', 'node maintenance'],
    'maintenance off': ['resume', 'resource manage', 'node unmaintenance'],
    'resource add': ['resource create'],
    'resource set': ['resource update'],
    'resource remove': ['resource delete'],
    'fence add': ['stonith create'],
    'alert add': ['alert create'],
    recover: ['stonith confirm', 'node clearstate', 'quorum unblock', 'confirm-off'],
    edit: ['configure', 'config edit'],
    'config restore': ['undo'],
    setup: ['init', 'cluster setup', 'cluster init'],
    leave: ['cluster stop'],
    '--version': ['version'],
  }).flatMap(([own, foreign]) => foreign.map((words): [string, string] => [words, own])),
);

/** The foreign words that a command line begins with, and the own ones for them; `null` where it begins with none. */
export function translate(argv: readonly string[]): { readonly foreign: string; readonly own: string } | null {
  for (const count of [2, 1]) {
    const foreign = argv.slice(0, count).join(' ');
    const own = OWN_WORDS.get(foreign);
    if (own !== undefined) return { foreign, own };
  }
  return null;
}

/**
 * The import verdict for each section and key listed in corosync.conf(5) and votequorum(5). An unknown key blocks the
 * import, because it might be a safety setting. `convert-corosync.ts` handles the keys whose verdict depends on the
 * rest of the cluster.
 */
import type { CorosyncEntry } from './corosync-conf.ts';
import { blocking, changed, type Judgement, TAKEN } from './findings.ts';

type Judge = Judgement | ((value: string) => Judgement);

const keys = (section: string, names: string, judge: Judge) =>
  names.split(' ').map((name) => [`${section}.${name}`, judge] as const);

const whenEnabled =
  (reason: string): Judge =>
  (value) =>
    value === '0' ? TAKEN : blocking(reason);

/** An unparsable value blocks the import, so that it is not silently replaced with a default. */
const oneOf =
  (allowed: RegExp): Judge =>
  (value) =>
    allowed.test(value) ? TAKEN : blocking('the value is not valid for this key. Correct it in corosync.conf');

const NUMBER = oneOf(/^\d+$/);
const OWN_TRANSPORT = changed(
  'Nyx uses its own transport: UDP between the addresses in the node list, on the port `ring-port`',
);
const OWN_KEY = changed('Nyx protects its traffic with its own key');
const OWN_TUNING = changed('Nyx derives this protocol setting from `timing`, or does not need it');
const OWN_PROCESS = changed('this setting applies only to the Corosync process');

const KEYS: ReadonlyMap<string, Judge> = new Map([
  ...keys('totem', 'version cluster_name', TAKEN),
  ...keys('totem', 'token token_coefficient consensus', NUMBER),
  ...keys('totem', 'link_mode rrp_mode', oneOf(/^(passive|active|rr|none)$/)),
  ...keys('totem', 'config_version', changed('Nyx keeps its own configuration revisions')),
  ...keys('totem', 'cluster_uuid', changed('only management tools such as pcs use this identifier, so it is left out')),
  ...keys('totem', 'nodeid clear_node_high_bit', changed('node IDs are set under `nodes`')),
  ...keys('totem', 'crypto_model crypto_hash crypto_cipher secauth keyfile key', OWN_KEY),
  ...keys('totem', 'transport ip_version netmtu knet_mtu knet_pmtud_interval block_unlisted_ips', OWN_TRANSPORT),
  ...keys('totem', 'knet_compression_model knet_compression_threshold knet_compression_level', OWN_TRANSPORT),
  ...keys('totem', 'ip_dscp', changed('Nyx does not set a DSCP value on its packets')),
  ...keys(
    'totem',
    'token_warning token_retransmit token_retransmits_before_loss_const hold join send_join',
    OWN_TUNING,
  ),
  ...keys('totem', 'merge downcheck fail_recv_const seqno_unchanged_const heartbeat_failures_allowed', OWN_TUNING),
  ...keys('totem', 'max_network_delay window_size max_messages miss_count_const', OWN_TUNING),
  ...keys('totem', 'cancel_token_hold_on_retransmit threads vsftype', OWN_TUNING),
  ...keys('totem', 'rrp_problem_count_timeout rrp_problem_count_threshold rrp_token_expired_timeout', OWN_TUNING),
  ...keys('totem', 'rrp_problem_count_mcast_threshold rrp_autorecovery_check_timeout', OWN_TUNING),
  ...keys('totem.interface', 'linknumber ringnumber', TAKEN),
  ...keys('totem.interface', 'bindnetaddr broadcast mcastaddr mcastport ttl knet_transport', OWN_TRANSPORT),
  ...keys('totem.interface', 'member.memberaddr', OWN_TRANSPORT),
  ...keys('totem.interface', 'knet_ping_interval knet_ping_timeout knet_ping_precision knet_pong_count', OWN_TUNING),
  ...keys('totem.interface', 'knet_link_priority', changed("Nyx prefers links in the order of each node's `links`")),
  ...keys('nodelist.node', 'name nodeid', TAKEN),
  ...keys('nodelist.node', Array.from({ length: 8 }, (_, link) => `ring${link}_addr`).join(' '), TAKEN),
  ...keys('nodelist.node', 'quorum_votes', NUMBER),
  ...keys('quorum', 'provider', oneOf(/^corosync_votequorum$/)),
  ...keys('quorum', 'two_node wait_for_all', oneOf(/^[01]$/)),
  ...keys('quorum', 'expected_votes votes', NUMBER),
  ...keys(
    'quorum',
    'auto_tie_breaker',
    whenEnabled(
      'Nyx has no tie breaker, so neither half survives an even split. Use two_node or an odd number of nodes',
    ),
  ),
  ...keys(
    'quorum',
    'last_man_standing allow_downscale expected_votes_tracking',
    whenEnabled(
      'Nyx always computes quorum from the votes of all configured nodes. Remove the key if that is acceptable',
    ),
  ),
  ...keys(
    'quorum',
    'auto_tie_breaker_node',
    changed('the key is omitted because it has an effect only with auto_tie_breaker'),
  ),
  ...keys(
    'quorum',
    'last_man_standing_window',
    changed('the key is omitted because it has an effect only with last_man_standing'),
  ),
  ...keys('system', 'qb_ipc_type sched_rr priority move_to_root_cgroup allow_knet_handle_fallback', OWN_PROCESS),
  ...keys('system', 'state_dir', OWN_PROCESS),
  ...keys('qb', 'ipc_type', OWN_PROCESS),
  ...keys('resources', 'watchdog_device', TAKEN),
  ...keys('resources', 'watchdog_timeout', changed('set the watchdog timeout with `watchdog.timeout`')),
  ['compatibility', OWN_PROCESS],
]);

/** The corosync.conf sections whose import verdict also applies to everything inside them. */
const WHOLE: ReadonlyMap<string, Judgement> = new Map([
  [
    'quorum.device',
    blocking(
      'Nyx cannot use a quorum device, so a network partition could have a different outcome. With two nodes, remove quorum.device and set two_node: 1, and use a witness or a working fence device for each node. Otherwise replace the quorum device with another node',
    ),
  ],
  ['nozzle', blocking('Nyx has no nozzle network device. Move its traffic to another interface')],
  ['logging', changed('Nyx logs to the systemd journal')],
  ['uidgid', changed('Nyx grants access with tokens: nyxctl token create NAME')],
  ['aisexec', OWN_PROCESS],
  ['amf', OWN_PROCESS],
  ['service', OWN_PROCESS],
]);

const UNKNOWN = blocking('the import does not know this setting. Remove it from corosync.conf if it is not needed');

/** Returns the verdict for an entry without considering the rest of the cluster. */
export function judgeCorosyncEntry({ kind, path, value, lookAlike }: CorosyncEntry): Judgement {
  if (lookAlike)
    return blocking(
      `the character in column ${lookAlike.column} is invisible, or only looks like ASCII: ${lookAlike.name}. Delete it, or type it again in ASCII`,
    );
  if (kind === 'malformed')
    return blocking('the line cannot be parsed, or its section is not closed. Correct corosync.conf');
  const whole = [...WHOLE].find(([section]) => `${path}.`.startsWith(`${section}.`));
  if (whole) return whole[1];
  if (kind === 'section') return [...KEYS.keys()].some((key) => key.startsWith(`${path}.`)) ? TAKEN : UNKNOWN;
  const judge = KEYS.get(path) ?? UNKNOWN;
  return typeof judge === 'function' ? judge(value) : judge;
}

/**
 * The table of behaviours that an agent's script and what is built in for it have in common: situations, what is asked of the agent there, and the
 * exit codes that both must give. `twins-session.ts` runs it in namespaces of its own.
 */

/** An action, or a command for the shell that changes the situation. */
export type Step = 'start' | 'stop' | 'monitor' | { readonly shell: string };

export interface Behaviour {
  readonly title: string;
  readonly agent: 'IPaddr2' | 'Filesystem' | 'nginx';
  readonly parameters: Readonly<Record<string, string>>;
  readonly steps: readonly Step[];
  /** Of the actions, in their order. */
  readonly exitCodes: readonly number[];
  /** A command whose output must be the same with both after each action: what is there then. */
  readonly look?: string;
  /** Each action can be the other one's: what one has started, the other sees and stops. */
  readonly isShared?: boolean;
}

const WHOLE_LIFE = {
  steps: ['monitor', 'start', 'start', 'monitor', 'stop', 'stop', 'monitor'],
  exitCodes: [7, 0, 0, 0, 0, 0, 7],
} as const;
const LIFE = { steps: ['start', 'monitor', 'stop', 'monitor'], exitCodes: [0, 0, 0, 7] } as const;
const NEVER_THERE = ['start', 'monitor', 'stop'] as const;

const ADDRESSES =
  "ip -oneline address show | grep -E 'service0|other0' | grep -v fe80 | sed 's/ nodad//; s/ *valid_lft.*//'";
const address = (title: string, rest: Omit<Behaviour, 'title' | 'agent' | 'look'>): Behaviour => ({
  title,
  agent: 'IPaddr2',
  look: ADDRESSES,
  ...rest,
});
const ON = { ip: '192.0.2.10', cidr_netmask: '24', nic: 'service0' };
const sh = (shell: string): Step => ({ shell });

const ADDRESS_ROWS: readonly Behaviour[] = [
  address('an address with all that belongs to it', { parameters: ON, ...WHOLE_LIFE, isShared: true }),
  address('an address alone, on the network that it is in', { parameters: { ip: '192.0.2.10' }, ...LIFE }),
  address('an address with a label and a broadcast address', {
    parameters: { ...ON, iflabel: 'web', broadcast: '+' },
    ...LIFE,
  }),
  address('an IPv6 address', { parameters: { ip: '2001:DB8:0::10', nic: 'service0' }, ...LIFE }),
  address('an interface that does not exist', {
    parameters: { ...ON, nic: 'nowhere0' },
    steps: NEVER_THERE,
    exitCodes: [6, 7, 0],
  }),
  address('an address of no network of this host', {
    parameters: { ip: '198.51.100.1' },
    steps: NEVER_THERE,
    exitCodes: [1, 7, 0],
  }),
  address('no address', { parameters: {}, steps: NEVER_THERE, exitCodes: [6, 6, 0] }),
  address('an address that is on another interface is not this one', {
    parameters: ON,
    steps: [sh('ip address add 192.0.2.10/24 dev other0'), 'monitor', 'stop', 'start', 'monitor', 'stop'],
    exitCodes: [7, 0, 0, 0, 0],
  }),
  address('an address with another prefix is not this one', {
    parameters: ON,
    steps: [sh('ip address add 192.0.2.10/32 dev service0'), 'monitor', 'stop', 'start', 'monitor', 'stop'],
    exitCodes: [7, 0, 0, 0, 0],
  }),
  address('an address that somebody has taken away', {
    parameters: ON,
    steps: ['start', sh('ip address delete 192.0.2.10/24 dev service0'), 'monitor', 'stop'],
    exitCodes: [0, 7, 0],
  }),
  address('an interface that is down', {
    parameters: ON,
    steps: [sh('ip link set service0 down'), 'monitor', 'start', 'monitor', 'stop'],
    exitCodes: [7, 0, 0, 0],
  }),
  address('an interface that loses its carrier', {
    parameters: ON,
    steps: ['start', sh('nsenter --net=$PEER ip link set peer0 down'), 'monitor', 'stop', 'monitor'],
    exitCodes: [0, 0, 0, 7],
  }),
  address('an address that another host has', {
    parameters: { ...ON, ip: '192.0.2.77', run_arping: 'true' },
    steps: NEVER_THERE,
    exitCodes: [1, 7, 0],
  }),
  address('an address that another host had a moment ago', {
    parameters: { ...ON, run_arping: 'true' },
    steps: [
      sh(`nsenter --net=$PEER ip address add 192.0.2.10/24 dev peer0; bash -c 'echo >/dev/udp/192.0.2.10/9'
        until grep -q '^192.0.2.10 .* 0x2 ' /proc/net/arp; do sleep 0.02; done
        nsenter --net=$PEER ip address delete 192.0.2.10/24 dev peer0`),
      'start',
      'stop',
    ],
    exitCodes: [0, 0],
  }),
  address('a default gateway that answers for every address', {
    parameters: ON,
    steps: [
      sh(`ip route add default via 192.0.2.77; nsenter --net=$PEER sh -c '
        echo 1 >/proc/sys/net/ipv4/ip_forward; echo 1 >/proc/sys/net/ipv4/conf/peer0/proxy_arp
        echo 0 >/proc/sys/net/ipv4/neigh/peer0/proxy_delay
        ip link add beyond0 type veth peer name beyond1; ip link set beyond0 up; ip link set beyond1 up
        ip route add 192.0.2.10 dev beyond0'`),
      'start',
      'stop',
      sh('nsenter --net=$PEER ip link delete beyond0'),
    ],
    exitCodes: [0, 0],
  }),
  address('an IPv6 address that another host has', {
    parameters: { ip: '2001:db8::77', nic: 'service0' },
    steps: NEVER_THERE,
    exitCodes: [1, 7, 0],
  }),
];

const MOUNTS = "grep -o ' $BED/[^ ]* [^ ]*' /proc/self/mountinfo || true";
const mount = (title: string, rest: Omit<Behaviour, 'title' | 'agent' | 'look'>): Behaviour => ({
  title,
  agent: 'Filesystem',
  look: MOUNTS,
  ...rest,
});
const BIND = { device: '$BED/source', directory: '$BED/target', fstype: 'none', options: 'bind' };

const MOUNT_ROWS: readonly Behaviour[] = [
  mount('a directory mounted elsewhere', { parameters: BIND, ...WHOLE_LIFE, isShared: true }),
  mount('a file system in memory', {
    parameters: { device: 'tmpfs', directory: '$BED/target', fstype: 'tmpfs', options: 'size=1m' },
    ...LIFE,
  }),
  mount('a mount point that has yet to be made', {
    parameters: { ...BIND, directory: '$BED/made/anew' },
    ...LIFE,
  }),
  mount('a mount point behind a symbolic link', { parameters: { ...BIND, directory: '$BED/link' }, ...LIFE }),
  mount('no device', { parameters: { directory: '$BED/target' }, steps: NEVER_THERE, exitCodes: [6, 6, 6] }),
  mount('a directory that does not exist', {
    parameters: { ...BIND, device: '$BED/nothing' },
    steps: NEVER_THERE,
    exitCodes: [1, 7, 0],
  }),
  mount('a disk that does not exist', {
    parameters: { device: '/dev/nothing', directory: '$BED/target', fstype: 'ext4' },
    steps: NEVER_THERE,
    exitCodes: [5, 7, 0],
  }),
  mount('a mount point that is a file', {
    parameters: { ...BIND, directory: '$BED/file' },
    steps: NEVER_THERE,
    exitCodes: [5, 7, 0],
  }),
  mount('whatever is mounted there is taken for it', {
    parameters: BIND,
    steps: [sh('mount -t tmpfs other $BED/target'), 'monitor', 'start', 'stop', 'monitor'],
    exitCodes: [0, 0, 0, 7],
  }),
  mount('a mount that somebody has taken away', {
    parameters: BIND,
    steps: ['start', sh('umount $BED/target'), 'monitor', 'stop'],
    exitCodes: [0, 7, 0],
  }),
  mount('something else is mounted below it', {
    parameters: BIND,
    steps: ['start', sh('mkdir -p $BED/target/below; mount -t tmpfs below $BED/target/below'), 'stop', 'monitor'],
    exitCodes: [0, 0, 7],
  }),
  mount('a process uses it, and is ended', {
    parameters: BIND,
    steps: ['start', sh('cd $BED/target; sleep 600 >/dev/null 2>&1 &'), 'stop', 'monitor'],
    exitCodes: [0, 0, 7],
  }),
];

const server = (title: string, rest: Omit<Behaviour, 'title' | 'agent'>): Behaviour => ({
  title,
  agent: 'nginx',
  ...rest,
});
const SITE = { configfile: '$BED/nginx.conf' };

const SERVER_ROWS: readonly Behaviour[] = [
  server('a web server', { parameters: SITE, ...WHOLE_LIFE, isShared: true }),
  server('a file with the process id that an included file names', {
    parameters: { configfile: '$BED/including.conf' },
    ...LIFE,
  }),
  server('a server from before the cluster that has lost the file with its process id', {
    parameters: SITE,
    steps: [sh('/usr/sbin/nginx -c $BED/nginx.conf; until rm $BED/nginx.pid; do sleep 0.02; done'), 'stop'],
    exitCodes: [0],
    look: 'pgrep -c -f "^nginx: master .* $BED/nginx.conf" || true',
  }),
  server('a broken configuration', {
    parameters: { configfile: '$BED/broken.conf' },
    steps: NEVER_THERE,
    exitCodes: [5, 7, 0],
  }),
  server('no configuration', {
    parameters: { configfile: '$BED/none.conf' },
    steps: NEVER_THERE,
    exitCodes: [6, 7, 0],
  }),
  server('a port that is taken', {
    parameters: SITE,
    steps: [sh('/usr/sbin/nginx -c $BED/rival.conf'), ...NEVER_THERE, sh('kill $(cat $BED/rival.pid)')],
    exitCodes: [1, 7, 0],
  }),
  server('a server that was killed', {
    parameters: SITE,
    steps: [
      'start',
      sh(`until pgrep -P $(cat $BED/nginx.pid); do sleep 0.02; done
        pids="$(cat $BED/nginx.pid) $(pgrep -P $(cat $BED/nginx.pid))"; kill -9 $pids
        for pid in $pids; do while kill -0 $pid; do sleep 0.02; done; done || true`),
      'monitor',
      'start',
      'stop',
    ],
    exitCodes: [0, 7, 0, 0],
  }),
];

export const BEHAVIOURS: readonly Behaviour[] = [...ADDRESS_ROWS, ...MOUNT_ROWS, ...SERVER_ROWS];

/**
 * A table of scenarios in which an OCF script and its built-in version must behave the same: the setup, the actions,
 * and the expected exit codes. `builtin-parity-session.ts` runs the table in private namespaces.
 */
import type { ScriptVersion } from '../src/core/known-scripts.ts';

type Action = 'start' | 'stop' | 'monitor';

export type Step =
  | Action
  /**
   * An action with options: a short timeout, cancellation once the shell command `cancelIf` succeeds, or a second
   * resource.
   */
  | {
      readonly action: Action;
      readonly timeoutMs?: number;
      readonly cancelIf?: string;
      readonly otherResource?: Readonly<Record<string, string>>;
    }
  /** A shell command that changes the state of the host. */
  | { readonly shell: string }
  | 'restart the manager';

export interface Behaviour {
  readonly title: string;
  readonly agent: 'IPaddr2' | 'IPaddr' | 'IPv6addr' | 'Filesystem' | 'nginx';
  readonly parameters: Readonly<Record<string, string>>;
  readonly steps: readonly Step[];
  /** The expected exit codes of the actions, in order. */
  readonly exitCodes: readonly number[];
  /** The only program that the reason of the failed stop names as holding the mount. */
  readonly holder?: string;
  /** The exit codes for the versions of the script that behave differently. */
  readonly exitCodesIn?: Readonly<Partial<Record<ScriptVersion, readonly number[]>>>;
  /**
   * A command that prints the host's state. After each action, its output must be the same for both implementations.
   */
  readonly look?: string;
  /** The words that `look` must print after the last action. */
  readonly leaves?: string;
  /** Must match the exit reason of one of the actions. */
  readonly reason?: RegExp;
  /**
   * Also run the actions alternately by the two implementations, to check that each can monitor and stop what the other
   * started.
   */
  readonly isShared?: boolean;
  /**
   * True if the built-in agent must fall back to the script. In all other scenarios it must not, because they are the
   * fast path.
   */
  readonly handsOver?: boolean | Readonly<Partial<Record<ScriptVersion, true>>>;
  /**
   * True if the scenario runs only with the built-in agent. The OCF script handles it worse, so the two are not
   * compared.
   */
  readonly isBuiltInOnly?: boolean;
}

export const LOOP_CONTROL = '/dev/loop-control';

const FULL_LIFECYCLE = {
  steps: ['monitor', 'start', 'start', 'monitor', 'stop', 'stop', 'monitor'],
  exitCodes: [7, 0, 0, 0, 0, 0, 7],
} as const;
const LIFECYCLE = { steps: ['start', 'monitor', 'stop', 'monitor'], exitCodes: [0, 0, 0, 7] } as const;
const FAILED_START = ['start', 'monitor', 'stop'] as const;

const ADDRESSES =
  "ip -oneline address show | grep -E 'service0|other0' | grep -v fe80 | sed 's/ nodad//; s/ *valid_lft.*//'; ip addrlabel | grep 2001:db8::10/ || true";
const address = (title: string, rest: Omit<Behaviour, 'title' | 'agent' | 'look'>): Behaviour => ({
  title,
  agent: 'IPaddr2',
  look: ADDRESSES,
  ...rest,
});
const ON = { ip: '192.0.2.10', cidr_netmask: '24', nic: 'service0' };
const sh = (shell: string): Step => ({ shell });

/** Runs a stop during which `instead` runs in place of `ip address delete`. It finds the real program as `/run/ip`. */
const stopWithDeletion = (instead: string): readonly Step[] => [
  sh(`real=$(realpath $(command -v ip)); cp $real /run/ip
    printf '#!/bin/sh\ncase "$*" in *" delete "*) ${instead};; *) exec /run/ip "$@";; esac\n' >$FIXTURE/ip
    chmod +x $FIXTURE/ip; mount --bind $FIXTURE/ip $real`),
  'stop',
  sh('umount --lazy $(realpath $(command -v ip)); rm /run/ip'),
];

const ADDRESS_ROWS: readonly Behaviour[] = [
  address('an address with netmask and interface', { parameters: ON, ...FULL_LIFECYCLE, isShared: true }),
  address('an address without netmask and interface', { parameters: { ip: '192.0.2.10' }, ...LIFECYCLE }),
  address('an address with a label and a broadcast address', {
    parameters: { ...ON, iflabel: 'web', broadcast: '+' },
    ...LIFECYCLE,
  }),
  address('an IPv6 address', { parameters: { ip: '2001:DB8:0::10', nic: 'service0' }, ...LIFECYCLE }),
  address('an address without its label', {
    parameters: { ...ON, iflabel: 'web' },
    steps: [sh('ip address add 192.0.2.10/24 dev service0'), 'monitor', 'start', 'stop'],
    exitCodes: [0, 0, 0],
    exitCodesIn: { '4.16': [1, 1, 0] },
    handsOver: true,
  }),
  address('an address in two networks with different metrics', {
    parameters: { ip: '192.0.2.10' },
    steps: [sh('ip route add 192.0.2.0/25 dev other0 metric 100'), 'start'],
    exitCodes: [0],
    handsOver: true,
  }),
  address('an address outside the networks of this host', {
    parameters: { ip: '198.51.100.1' },
    steps: FAILED_START,
    exitCodes: [1, 7, 0],
    handsOver: true,
  }),
  address('no address', { parameters: {}, steps: FAILED_START, exitCodes: [6, 6, 0] }),
  address('the same address on another interface is ignored', {
    parameters: ON,
    steps: [sh('ip address add 192.0.2.10/24 dev other0'), 'monitor', 'stop', 'start', 'monitor', 'stop'],
    exitCodes: [7, 0, 0, 0, 0],
    handsOver: true,
  }),
  address('the same address with another prefix is ignored', {
    parameters: ON,
    steps: [sh('ip address add 192.0.2.10/32 dev service0'), 'monitor', 'stop', 'start', 'monitor', 'stop'],
    exitCodes: [7, 0, 0, 0, 0],
  }),
  address('an address that was removed outside the cluster', {
    parameters: ON,
    steps: ['start', sh('ip address delete 192.0.2.10/24 dev service0'), 'monitor', 'stop'],
    exitCodes: [0, 7, 0],
  }),
  address('an address that disappears just before its deletion', {
    parameters: ON,
    steps: ['start', ...stopWithDeletion('/run/ip "$@"; /run/ip "$@"'), 'monitor'],
    exitCodes: [0, 0, 7],
  }),
  address('an address that survives its deletion', {
    parameters: ON,
    steps: ['start', ...stopWithDeletion('exit 2'), 'stop'],
    exitCodes: [0, 1, 0],
  }),
  address('an interface that goes down while it has the address', {
    parameters: ON,
    steps: ['start', sh('ip link set service0 down'), 'monitor', 'stop', 'monitor'],
    exitCodes: [0, 0, 0, 7],
  }),
  address('an interface that is removed while it has the address', {
    parameters: ON,
    steps: ['start', sh('ip link delete service0'), 'monitor', 'stop'],
    exitCodes: [0, 7, 0],
  }),
  address('an address whose label names no interface', {
    parameters: ON,
    steps: [sh('ip address add 192.0.2.10/24 dev service0 label service0web'), 'monitor', 'stop', 'monitor'],
    exitCodes: [0, 0, 7],
    handsOver: true,
  }),
  address('an interface that loses its carrier', {
    parameters: ON,
    steps: ['start', sh('nsenter --net=$PEER ip link set peer0 down'), 'monitor', 'stop', 'monitor'],
    exitCodes: [0, 0, 0, 7],
  }),
  address('an address that another host has', {
    parameters: { ...ON, ip: '192.0.2.77', run_arping: 'true' },
    steps: FAILED_START,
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
    steps: FAILED_START,
    exitCodes: [1, 7, 0],
  }),
];

/** Prints whether `service0` is up, and the addresses of the test networks on all interfaces. */
const INTERFACES = `ip -oneline link show service0 | grep -q '[<,]UP' && echo up || echo down
  ip -oneline address show | grep -oE '(192.0.2.|2001:db8::)[0-9]+/[0-9]+' || true`;
const onInterface = (
  title: string,
  rest: Omit<Behaviour, 'title' | 'agent' | 'look'> & Partial<Pick<Behaviour, 'agent' | 'look'>>,
): Behaviour => ({ title, agent: 'IPaddr2', look: INTERFACES, ...rest });

const LINK_DOWN = 'ip link set service0 down';
const IFDOWN = `ip address flush dev service0; ${LINK_DOWN}`;
const IS_DOWN = /the interface service0 is administratively down/;
const ON_IPV6 = { ip: '2001:db8::10', cidr_netmask: '64', nic: 'service0' };
const WITHOUT_PROMOTION = 'echo 0 | tee /proc/sys/net/ipv4/conf/*/promote_secondaries';
/** Makes the floating address the primary one of its subnet, and the host's own address a secondary one. */
const AS_PRIMARY: readonly Step[] = [
  sh(`${WITHOUT_PROMOTION}; ip address flush dev service0`),
  'start',
  sh('ip address add 192.0.2.1/24 dev service0; ip route add default via 192.0.2.77'),
];
const IN_NAMESPACE = 'ip -netns inner';

const INTERFACE_ROWS: readonly Behaviour[] = [
  ...(
    [
      ['IPaddr2', ON],
      ['IPaddr2', { ...ON, nic: 'service0:web' }],
      ['IPaddr2', ON_IPV6],
      ['IPaddr', ON],
      ['IPv6addr', { ipv6addr: '2001:db8::10/64', nic: 'service0' }],
    ] as const
  ).map(([agent, parameters]) =>
    onInterface(`${agent} with ${Object.values(parameters).join(' ')} does not undo an ifdown`, {
      agent,
      parameters,
      steps: [sh(IFDOWN), 'start', 'stop'],
      exitCodes: [1, 0],
      reason: IS_DOWN,
      leaves: 'down',
    }),
  ),
  ...['192.0.2.10', '2001:db8::10'].map((ip) =>
    onInterface(`${ip} without an interface names the cause after an ifdown`, {
      parameters: { ip },
      steps: [sh(IFDOWN), 'start', 'stop'],
      exitCodes: [1, 0],
      reason: /no network on this host contains .* administratively down: .*service0/,
      leaves: 'down',
      handsOver: ip.includes(':') ? { '4.12': true } : true,
    }),
  ),
  onInterface('an address without an interface starts only when the interface of its network is up again', {
    parameters: { ip: '192.0.2.10' },
    steps: [sh(LINK_DOWN), 'start', sh('ip link set service0 up'), 'start'],
    exitCodes: [1, 0],
    reason: IS_DOWN,
    leaves: 'up 192.0.2.1/24 192.0.2.10/24',
  }),
  onInterface('an interface that was deleted is no configuration error', {
    parameters: ON,
    steps: [sh('ip link delete service0'), ...FAILED_START],
    exitCodes: [1, 7, 0],
    reason: /this host has no interface service0/,
  }),
  onInterface('an interface without a carrier is not down', {
    parameters: ON,
    steps: [sh('nsenter --net=$PEER ip link set peer0 down'), 'start'],
    exitCodes: [0],
    leaves: 'up 192.0.2.1/24 192.0.2.10/24 2001:db8::1/64',
  }),
  onInterface('an interface in another network namespace is judged there', {
    parameters: { ...ON, nic: 'inner0', network_namespace: 'inner' },
    steps: [
      sh(`ip netns add inner; ${IN_NAMESPACE} link add inner0 type veth peer name inner1`),
      'start',
      sh(`${IN_NAMESPACE} link set inner0 up; ip netns exec inner sh -c '${WITHOUT_PROMOTION}'`),
      'start',
      sh(`${IN_NAMESPACE} address add 192.0.2.1/24 dev inner0`),
      'stop',
      sh('ip netns delete inner'),
    ],
    exitCodes: [1, 0, 0],
    reason: /the interface inner0 is administratively down/,
    look: `${IN_NAMESPACE} -oneline address show | grep -oE '192.0.2.[0-9]+/24' || true`,
    leaves: '192.0.2.1/24',
  }),
  ...[{}, { nic: 'service0' }, { cidr_netmask: '24' }].map((more) =>
    onInterface(`an address with ${JSON.stringify(more)} is found and removed on an interface that is down`, {
      parameters: { ip: '192.0.2.10', ...more },
      steps: ['start', sh(LINK_DOWN), 'monitor', 'stop', 'monitor'],
      exitCodes: [0, 1, 0, 7],
      reason: /service0 still has the address/,
      leaves: 'down 192.0.2.1/24',
      handsOver: true,
    }),
  ),
  onInterface('an IPv6 address that the kernel keeps is removed from an interface that is down', {
    parameters: { ip: '2001:DB8:0::10' },
    steps: [sh('echo 1 >/proc/sys/net/ipv6/conf/service0/keep_addr_on_down'), 'start', sh(LINK_DOWN), 'stop'],
    exitCodes: [0, 0],
    leaves: 'down 192.0.2.1/24 2001:db8::1/64',
    handsOver: { '4.12': true },
  }),
  onInterface('a stop leaves the copy of its address on the loopback interface', {
    parameters: { ip: '192.0.2.10' },
    steps: [
      'start',
      sh(`ip address add 192.0.2.10/32 dev lo; ${LINK_DOWN}`),
      'stop',
      sh('ip address flush dev lo to 192.0.2.10'),
    ],
    exitCodes: [0, 0],
    leaves: 'down 192.0.2.10/32 192.0.2.1/24',
    handsOver: true,
  }),
  onInterface("the stop of a primary address keeps the host's address and default route", {
    parameters: ON,
    steps: [...AS_PRIMARY, 'stop'],
    exitCodes: [0, 0],
    look: `${INTERFACES}; ip route show default`,
    leaves: 'up 192.0.2.1/24 default via 192.0.2.77 dev service0',
  }),
  onInterface('the stop of a secondary address changes no setting', {
    parameters: ON,
    steps: [sh(WITHOUT_PROMOTION), 'start', 'stop'],
    exitCodes: [0, 0],
    look: 'sort -u /proc/sys/net/ipv4/conf/*/promote_secondaries',
    leaves: '0',
  }),
  onInterface('a stop succeeds with a warning if promote_secondaries cannot be set', {
    parameters: ON,
    steps: [...AS_PRIMARY, sh('mount --bind -o ro /proc/sys /proc/sys'), 'stop', sh('umount /proc/sys')],
    exitCodes: [0, 0],
    reason: /promote_secondaries could not be enabled on service0/,
    leaves: 'up',
  }),
];

const MOUNTS = 'cut -d" " -f5 /proc/self/mountinfo | grep "^$FIXTURE/" || true';
const mount = (title: string, rest: Omit<Behaviour, 'title' | 'agent' | 'look'>): Behaviour => ({
  title,
  agent: 'Filesystem',
  look: MOUNTS,
  ...rest,
});
const BIND = { device: '$FIXTURE/source', directory: '$FIXTURE/target', fstype: 'none', options: 'bind' };
const MEMORY = { device: 'tmpfs', directory: '$FIXTURE/target', fstype: 'tmpfs', options: 'size=1m' };
const OWN_SOURCE = sh('mount -t tmpfs source $FIXTURE/source');
const SLEEPER = 'sleep 600 >/dev/null 2>&1 &';
/** Starts a process in a new mount namespace, where it first runs `command`. */
const inOtherNamespace = (propagation: 'private' | 'slave', command = 'true'): Step =>
  sh(`unshare --mount --propagation ${propagation} sh -ec '${command}; touch $FIXTURE/ready; exec sleep 600' >/dev/null 2>&1 &
    until rm $FIXTURE/ready; do sleep 0.02; done`);

/** Starts a process in the mount that survives SIGTERM, and writes a line for each. */
const COUNTS_SIGNALS = sh(`rm -f $FIXTURE/signals; cd $FIXTURE/target
  perl -e '$SIG{TERM} = sub { syswrite LOG, "\\n" }; open LOG, ">", shift; sleep 1 for 1..600' $FIXTURE/signals >/dev/null 2>&1 &
  until [ -e $FIXTURE/signals ]; do sleep 0.02; done`);

const MOUNT_ROWS: readonly Behaviour[] = [
  mount('a bind mount', { parameters: BIND, ...FULL_LIFECYCLE, isShared: true }),
  mount('a tmpfs', { parameters: MEMORY, ...LIFECYCLE }),
  mount('a mount point that must be created', {
    parameters: { ...BIND, directory: '$FIXTURE/made/later' },
    ...LIFECYCLE,
  }),
  mount('a mount point behind a symbolic link', { parameters: { ...BIND, directory: '$FIXTURE/link' }, ...LIFECYCLE }),
  mount('no device', { parameters: { directory: '$FIXTURE/target' }, steps: FAILED_START, exitCodes: [6, 6, 6] }),
  mount('a directory that does not exist', {
    parameters: { ...BIND, device: '$FIXTURE/nothing' },
    steps: FAILED_START,
    exitCodes: [1, 7, 0],
    reason: /special device .*nothing does not exist/,
  }),
  mount('a disk that does not exist', {
    parameters: { device: '/dev/nothing', directory: '$FIXTURE/target', fstype: 'ext4' },
    steps: FAILED_START,
    exitCodes: [5, 7, 0],
    handsOver: true,
  }),
  mount('a mount point that is a file', {
    parameters: { ...BIND, directory: '$FIXTURE/file' },
    steps: FAILED_START,
    exitCodes: [5, 7, 0],
    handsOver: true,
  }),
  mount('any mount at the directory counts as the resource', {
    parameters: BIND,
    steps: [sh('mount -t tmpfs other $FIXTURE/target'), 'monitor', 'start', 'stop', 'monitor'],
    exitCodes: [0, 0, 0, 7],
  }),
  mount('a mount that was removed outside the cluster', {
    parameters: BIND,
    steps: ['start', sh('umount $FIXTURE/target'), 'monitor', 'stop'],
    exitCodes: [0, 7, 0],
  }),
  mount('something else is mounted below it', {
    parameters: BIND,
    steps: [
      'start',
      sh('mkdir -p $FIXTURE/target/below; mount -t tmpfs below $FIXTURE/target/below'),
      'stop',
      'monitor',
    ],
    exitCodes: [0, 0, 7],
    handsOver: true,
  }),
  mount('a start would hide a mount below the mount point', {
    parameters: BIND,
    steps: [sh('mkdir -p $FIXTURE/target/below; mount -t tmpfs below $FIXTURE/target/below'), ...FAILED_START],
    exitCodes: [6, 7, 0],
    handsOver: true,
  }),
  mount('another file system is mounted over it', {
    parameters: BIND,
    // The script signals every user of the source's file system, so the source must not share one with the test.
    steps: [OWN_SOURCE, 'start', sh('mount -t tmpfs over $FIXTURE/target'), 'stop', 'monitor'],
    exitCodes: [0, 0, 7],
    handsOver: true,
  }),
  mount('a process uses the mount and is killed', {
    parameters: MEMORY,
    steps: ['start', sh(`cd $FIXTURE/target; ${SLEEPER}`), 'stop', 'monitor'],
    exitCodes: [0, 0, 7],
    handsOver: true,
  }),
  mount('a process that ignores SIGTERM is killed after a few signals', {
    parameters: MEMORY,
    steps: ['start', COUNTS_SIGNALS, 'stop', sh('[ $(wc -l <$FIXTURE/signals) -le 4 ]')],
    exitCodes: [0, 0],
    handsOver: true,
  }),
  mount('a bind mount is in use, and other users of its file system survive', {
    parameters: BIND,
    steps: [
      OWN_SOURCE,
      sh(`cd $FIXTURE/source; ${SLEEPER}`),
      'start',
      sh('cd $FIXTURE/target; sleep 601 >/dev/null 2>&1 &'),
      'stop',
      sh('pgrep -f "^sleep 600"'),
    ],
    exitCodes: [0, 0],
    handsOver: true,
    isBuiltInOnly: true,
  }),
  mount('a copy of a bind mount in another namespace does not fail the stop', {
    parameters: BIND,
    steps: ['start', inOtherNamespace('private'), 'stop', 'monitor'],
    exitCodes: [0, 0, 7],
  }),
];

/**
 * `$DISK` is a block device with an ext4 file system labeled `$LABEL`. Its image file is on the file system `$STORE`.
 */
const DISK = { device: '$DISK', directory: '$FIXTURE/target', fstype: 'ext4' };
const BIND_ELSEWHERE = sh('mkdir -p $FIXTURE/target/export; mount --bind $FIXTURE/target/export $FIXTURE/source');
const UNMOUNT_LAZILY = sh(`cd $FIXTURE/target; ${SLEEPER} umount --lazy $FIXTURE/target`);
const FAILING_STOP: Step = { action: 'stop', timeoutMs: 2000 };
const END_SLEEPERS = sh('pkill -f "^sleep 600"');
const SECOND = { ...DISK, directory: '$FIXTURE/source' };

const DISK_ROWS: readonly Behaviour[] = [
  mount('a disk', { parameters: DISK, ...FULL_LIFECYCLE, isShared: true }),
  mount('another file system is mounted instead of the disk', {
    parameters: DISK,
    steps: [sh('mount -t tmpfs other $FIXTURE/target'), 'monitor', 'start', 'stop'],
    exitCodes: [0, 0, 0],
    exitCodesIn: { '4.16': [7, 6, 0] },
    handsOver: true,
  }),
  mount('another file system is mounted over the disk', {
    parameters: DISK,
    steps: ['start', sh('mount -t tmpfs over $FIXTURE/target'), 'stop', sh('! grep $DISK /proc/self/mountinfo')],
    exitCodes: [0, 0],
    handsOver: true,
  }),
  mount('a directory of the disk is bind-mounted elsewhere', {
    parameters: DISK,
    steps: ['start', BIND_ELSEWHERE, 'stop', sh('! grep $DISK /proc/self/mountinfo')],
    exitCodes: [0, 0],
    handsOver: true,
  }),
  mount('something else is mounted inside a bind mount of the disk', {
    parameters: DISK,
    steps: [
      'start',
      BIND_ELSEWHERE,
      sh(
        'mkdir -p $FIXTURE/source/inner; mount --make-private $FIXTURE/source; mount -t tmpfs inner $FIXTURE/source/inner',
      ),
      'stop',
      sh('! grep -e $DISK -e $FIXTURE/source /proc/self/mountinfo'),
    ],
    exitCodes: [0, 0],
    handsOver: true,
  }),
  mount('only a bind mount is left, across a manager restart', {
    parameters: DISK,
    steps: ['start', BIND_ELSEWHERE, sh('umount $FIXTURE/target'), 'restart the manager', 'monitor', 'stop', 'monitor'],
    exitCodes: [0, 1, 0, 7],
  }),
  mount('only a bind mount is left, and the path of the device has vanished', {
    parameters: { ...DISK, device: '$DISK.renamed' },
    steps: [
      sh('cp -a $DISK $DISK.renamed'),
      'start',
      BIND_ELSEWHERE,
      sh('umount $FIXTURE/target; rm $DISK.renamed'),
      'monitor',
      'stop',
      sh('! grep $DISK /proc/self/mountinfo'),
    ],
    exitCodes: [0, 1, 0],
  }),
  mount('a process only listens on a socket on the disk', {
    parameters: DISK,
    steps: [
      'start',
      sh(`rm -f $FIXTURE/target/socket; "$NODE" -e "net.createServer().listen('$FIXTURE/target/socket')" >/dev/null 2>&1 &
        until [ -S $FIXTURE/target/socket ]; do sleep 0.02; done`),
      'stop',
    ],
    exitCodes: [0, 0],
    handsOver: true,
  }),
  mount('a process of another namespace has its own directory of the same name, and survives', {
    parameters: DISK,
    steps: [
      'start',
      inOtherNamespace('private', 'umount $FIXTURE/target; mount -t tmpfs own $FIXTURE/target; cd $FIXTURE/target'),
      sh('cd $FIXTURE/target; sleep 601 >/dev/null 2>&1 &'),
      'stop',
      sh('pgrep -f "^sleep 600"'),
    ],
    exitCodes: [0, 0],
    handsOver: true,
  }),
  mount('a service with PrivateTmp has a propagated copy', {
    parameters: { ...DISK, directory: '$FIXTURE/source/data' },
    steps: [sh('mount -t tmpfs --make-shared root $FIXTURE/source'), 'start', inOtherNamespace('slave'), 'stop'],
    exitCodes: [0, 0],
  }),
  mount('the host has mounted the disk elsewhere, and the resource never ran', {
    parameters: DISK,
    steps: [sh('mount $DISK $FIXTURE/source'), 'monitor', 'stop', sh('mountpoint $FIXTURE/source')],
    exitCodes: [7, 0],
  }),
  mount('a program has opened the disk exclusively, and the resource cannot start', {
    parameters: DISK,
    steps: [
      sh(`"$NODE" -e "fs.openSync('$DISK', fs.constants.O_EXCL); fs.writeFileSync('$FIXTURE/ready', ''); setInterval(Date, 1e6)" >/dev/null 2>&1 &
        until rm $FIXTURE/ready; do sleep 0.02; done`),
      ...FAILED_START,
    ],
    exitCodes: [1, 7, 0],
  }),
  mount('the device node disappears', {
    parameters: DISK,
    steps: ['start', sh('mv $DISK $DISK.gone'), 'stop', 'monitor', sh('mv $DISK.gone $DISK')],
    exitCodes: [0, 0, 7],
  }),
  mount('two resources share the disk, and one of them stops', {
    parameters: DISK,
    steps: [
      'start',
      { action: 'start', otherResource: SECOND },
      'stop',
      'monitor',
      { action: 'monitor', otherResource: SECOND },
      { action: 'stop', otherResource: SECOND },
    ],
    exitCodes: [0, 0, 0, 7, 0, 0],
    isBuiltInOnly: true,
  }),
];

const LAZY_ROWS: readonly Behaviour[] = ['$DISK.link', '-L $LABEL'].map((device) =>
  mount(`the disk ${device} is unmounted lazily`, {
    parameters: { ...DISK, device },
    steps: ['start', UNMOUNT_LAZILY, 'monitor', FAILING_STOP, END_SLEEPERS, 'stop', 'monitor'],
    exitCodes: [0, 1, 1, 0, 7],
    holder: 'sleep',
  }),
);

/**
 * Starts a job on the disk ten times a second, from a program that does not use the disk itself. The jobs ignore SIGTERM, and
 * never end. `$FIXTURE/target/work` does not exist once the disk is unmounted.
 */
const dispatcher = (directory = '$FIXTURE/target/work'): Step =>
  sh(`mkdir -p ${directory}; rm -f ${directory}/ready
    "$NODE" -e "setInterval(() => child_process.spawn('sh', ['-c', 'trap : TERM; cd ${directory} && : >ready && exec env --ignore-signal=TERM sleep 601']), 100)" >/dev/null 2>&1 &
    until [ -e ${directory}/ready ]; do sleep 0.02; done`);
/** Restarts a server whose only use of the disk is its Unix socket. */
const SOCKET_SERVER = sh(`rm -f $FIXTURE/ready; cd /
  "$NODE" -e "const serve = () => child_process.spawn('perl', ['-MIO::Socket::UNIX', '-e', process.argv[1], '$FIXTURE']).on('exit', serve); serve()" \\
    '$SIG{TERM} = "IGNORE"; $socket = IO::Socket::UNIX->new(Local => "$ARGV[0]/target/$$", Listen => 1); open($ready, ">$ARGV[0]/ready"); $0 = "sleep 601"; sleep 601' >/dev/null 2>&1 &
  until [ -e $FIXTURE/ready ]; do sleep 0.02; done`);
const END_DISPATCHER = sh('pkill -f "^$NODE -e"; true');
/** Saves a file by its absolute path a second after SIGTERM. */
const SAVES_LATE = sh(`rm -f $FIXTURE/target/saved $FIXTURE/target/begun
  (cd $FIXTURE/target; exec "$NODE" -e "process.on('SIGTERM', () => setTimeout(() => { fs.writeFileSync('$FIXTURE/target/saved', ''); process.exit(); }, 1000)); fs.writeFileSync('begun', ''); setInterval(Date, 1e6)") >/dev/null 2>&1 &
  until [ -e $FIXTURE/target/begun ]; do sleep 0.02; done`);
const SHORT_STOP: Step = { action: 'stop', timeoutMs: 12_000 };
const busyDisk = (title: string, rest: Omit<Behaviour, 'title' | 'agent' | 'look'>): Behaviour =>
  mount(title, { handsOver: true, isBuiltInOnly: true, ...rest });

const BUSY_DISK_ROWS: readonly Behaviour[] = [
  mount('a program keeps starting jobs on the disk, and a present user saves its file', {
    parameters: DISK,
    steps: [
      'start',
      SAVES_LATE,
      dispatcher(),
      'stop',
      'monitor',
      END_DISPATCHER,
      'start',
      sh('[ -e $FIXTURE/target/saved ]'),
      'stop',
    ],
    exitCodes: [0, 0, 7, 0, 0],
    handsOver: true,
  }),
  busyDisk('a program keeps starting jobs on the disk, and the stop is not fast', {
    parameters: { ...DISK, fast_stop: 'no', force_unmount: 'safe' },
    steps: ['start', dispatcher(), { action: 'stop', timeoutMs: 40_000 }, 'monitor'],
    exitCodes: [0, 0, 7],
  }),
  busyDisk('a program keeps starting jobs on a bind mount of the disk', {
    parameters: DISK,
    steps: ['start', BIND_ELSEWHERE, dispatcher('$FIXTURE/source/work'), 'stop', 'monitor'],
    exitCodes: [0, 0, 7],
  }),
  busyDisk('a program keeps restarting a server that has its socket on the disk', {
    parameters: DISK,
    steps: ['start', SOCKET_SERVER, 'stop', 'monitor'],
    exitCodes: [0, 0, 7],
  }),
  busyDisk('a server has its socket in the directory underneath the disk, and survives', {
    parameters: DISK,
    steps: [
      sh(`cd /; "$NODE" --title=underneath -e "net.createServer().listen('$FIXTURE/target/below')" >/dev/null 2>&1 &
        until [ -S $FIXTURE/target/below ]; do sleep 0.02; done`),
      'start',
      dispatcher(),
      'stop',
      sh('pkill -f ^underneath && rm -f $FIXTURE/target/below'),
    ],
    exitCodes: [0, 0],
  }),
  busyDisk('the kernel holds the detached disk, and a new manager finishes the stop', {
    parameters: DISK,
    steps: [
      'start',
      sh('truncate --size 64K $FIXTURE/target/image; losetup --find --show $FIXTURE/target/image >$FIXTURE/loop'),
      dispatcher(),
      SHORT_STOP,
      'restart the manager',
      'monitor',
      END_DISPATCHER,
      sh('losetup --detach $(cat $FIXTURE/loop)'),
      'stop',
      'start',
      'monitor',
      'stop',
    ],
    exitCodes: [0, 1, 1, 0, 0, 0, 0],
  }),
  ...(
    [
      ['its users must not be killed', { ...DISK, force_unmount: 'false' }, []],
      ['it has no device', MEMORY, []],
      // The script would unmount the other resource's mount if that were idle.
      [
        'another resource shares it',
        DISK,
        [{ action: 'start', otherResource: SECOND }, dispatcher('$FIXTURE/source/other')],
      ],
      [
        'they use a mount below it',
        DISK,
        [sh('mkdir -p $FIXTURE/target/work; mount -t tmpfs below $FIXTURE/target/work')],
      ],
    ] as const
  ).map(([because, parameters, steps]) =>
    busyDisk(`a file system with new jobs stays mounted if ${because}`, {
      parameters: { force_unmount: 'safe', ...parameters },
      steps: ['start', ...steps, dispatcher(), { action: 'stop', timeoutMs: 4000 }, sh('mountpoint $FIXTURE/target')],
      exitCodes: steps.some((step) => typeof step === 'object' && 'action' in step) ? [0, 0, 1] : [0, 1],
    }),
  ),
];

const HIDDEN_DISK_ROWS: readonly Behaviour[] = [
  {
    // On a busy machine the script may time out before it unmounts, so the mount tables are not compared.
    title: 'another namespace has a copy of the mount',
    agent: 'Filesystem',
    parameters: DISK,
    steps: ['start', inOtherNamespace('private'), FAILING_STOP, END_SLEEPERS, 'stop'],
    exitCodes: [0, 1, 0],
  },
  mount('only another namespace has the disk mounted, and the resource never ran', {
    parameters: DISK,
    steps: [inOtherNamespace('private', 'mount $DISK $FIXTURE/source'), FAILING_STOP, END_SLEEPERS, 'stop'],
    exitCodes: [1, 0],
    holder: 'sleep',
  }),
  mount('another namespace has a copy of a mount that is gone here', {
    parameters: DISK,
    steps: ['start', inOtherNamespace('private'), sh('umount $FIXTURE/target'), FAILING_STOP, END_SLEEPERS, 'stop'],
    exitCodes: [0, 1, 0],
    holder: 'sleep',
    isBuiltInOnly: true,
  }),
  mount('a process that must not be killed has a file open', {
    parameters: { ...DISK, force_unmount: 'false' },
    steps: ['start', sh(`exec 3>$FIXTURE/target/open; ${SLEEPER}`), FAILING_STOP, END_SLEEPERS, 'stop'],
    exitCodes: [0, 1, 0],
    holder: 'sleep',
    handsOver: true,
    isBuiltInOnly: true,
  }),
];

const STALLED_DISK_ROWS: readonly Behaviour[] = [
  mount('a killed mount waits for a stalled disk and completes later', {
    parameters: DISK,
    steps: [
      sh('fsfreeze --freeze $STORE'),
      // Cancel the start while `mount` is blocked on the frozen disk. The kernel lists the ext4 journal in /proc just
      // before the mount writes the superblock.
      { action: 'start', cancelIf: 'ls /proc/fs/jbd2 | grep "^$(basename $LOOP)-"' },
      'monitor',
      { action: 'stop', timeoutMs: 300 },
      'restart the manager',
      'monitor',
      sh('(sleep 1; fsfreeze --unfreeze $STORE) >/dev/null 2>&1 &'),
      'stop',
      sh('! pgrep -x mount && ! grep $DISK /proc/self/mountinfo'),
    ],
    exitCodes: [1, 1, 1, 1, 0],
  }),
];

/** Mounts a FUSE file system whose server never responds. */
const hang = (directory: string): Step =>
  sh(`exec 3<>/dev/fuse; mount -i -t fuse -o fd=3,rootmode=40000,user_id=0,group_id=0 hung ${directory}; ${SLEEPER}`);
/** The timeout is long enough for the built-in agent to stop waiting and fall back to the script. */
const HUNG_MONITOR: Step = { action: 'monitor', timeoutMs: 2500 };

const HUNG_ROWS: readonly Behaviour[] = [
  mount('the mount hangs', {
    parameters: BIND,
    steps: [hang('$FIXTURE/target'), HUNG_MONITOR, END_SLEEPERS, 'stop'],
    exitCodes: [1, 0],
    handsOver: true,
  }),
  {
    title: 'the configuration is on a hung file system for more operations than libuv has threads',
    agent: 'nginx',
    parameters: { configfile: '$FIXTURE/target/nginx.conf' },
    steps: [
      hang('$FIXTURE/target'),
      HUNG_MONITOR,
      ...Array.from({ length: 4 }, (): Step => ({ action: 'monitor', timeoutMs: 200 })),
      { action: 'monitor', otherResource: { configfile: '$FIXTURE/nginx.conf' } },
    ],
    exitCodes: [1, 1, 1, 1, 1, 7],
    handsOver: true,
  },
];

const server = (title: string, rest: Omit<Behaviour, 'title' | 'agent'>): Behaviour => ({
  title,
  agent: 'nginx',
  ...rest,
});
const SITE = { configfile: '$FIXTURE/nginx.conf' };

const SERVER_ROWS: readonly Behaviour[] = [
  server('a web server', { parameters: SITE, ...FULL_LIFECYCLE, isShared: true }),
  server('a pid file set in an included file', {
    parameters: { configfile: '$FIXTURE/including.conf' },
    ...LIFECYCLE,
  }),
  server('a server started outside the cluster whose pid file is missing', {
    parameters: SITE,
    steps: [sh('/usr/sbin/nginx -c $FIXTURE/nginx.conf; until rm $FIXTURE/nginx.pid; do sleep 0.02; done'), 'stop'],
    exitCodes: [0],
    look: 'pgrep -c -f "^nginx: master .* $FIXTURE/nginx.conf" || true',
  }),
  // A master process changes its title only after it has written the pid file. A single process never changes it.
  server('a server without a pid file that has not changed its process title', {
    parameters: SITE,
    steps: [
      sh(
        '/usr/sbin/nginx -c $FIXTURE/nginx.conf -g "master_process off;"; until rm $FIXTURE/nginx.pid; do sleep 0.02; done',
      ),
      'stop',
    ],
    exitCodes: [0],
    look: 'pgrep -c -f "^/usr/sbin/nginx -c $FIXTURE/nginx.conf" || true',
  }),
  server('a broken configuration', {
    parameters: { configfile: '$FIXTURE/broken.conf' },
    steps: FAILED_START,
    exitCodes: [5, 7, 0],
  }),
  server('no configuration', {
    parameters: { configfile: '$FIXTURE/none.conf' },
    steps: FAILED_START,
    exitCodes: [6, 7, 0],
    handsOver: true,
  }),
  server('a FIFO as the configuration', {
    parameters: { configfile: '$FIXTURE/fifo' },
    steps: [sh('mkfifo $FIXTURE/fifo'), ...FAILED_START, sh('rm $FIXTURE/fifo')],
    exitCodes: [6, 7, 0],
    handsOver: true,
  }),
  ...['mkfifo', 'ln -s /dev/zero'].map((make) =>
    server(`a pid file made by ${make}`, {
      parameters: SITE,
      steps: [
        sh(`rm -f $FIXTURE/nginx.pid; ${make} $FIXTURE/nginx.pid`),
        'monitor',
        'stop',
        sh('rm $FIXTURE/nginx.pid'),
      ],
      exitCodes: [7, 0],
    }),
  ),
  server('a server started outside the cluster in the middle of a binary upgrade', {
    parameters: SITE,
    steps: [
      sh(`/usr/sbin/nginx -c $FIXTURE/nginx.conf; until pgrep -P "$(cat $FIXTURE/nginx.pid)"; do sleep 0.02; done
        kill -USR2 $(cat $FIXTURE/nginx.pid); until [ -s $FIXTURE/nginx.pid.oldbin -a -s $FIXTURE/nginx.pid ]; do sleep 0.02; done`),
      'stop',
    ],
    exitCodes: [0],
    look: 'pgrep -c -f "^nginx: master .* $FIXTURE/nginx.conf" || true',
  }),
  server('a binary upgrade has renamed the pid file', {
    parameters: SITE,
    steps: ['start', sh('mv $FIXTURE/nginx.pid $FIXTURE/nginx.pid.oldbin'), 'monitor', 'stop', 'monitor'],
    exitCodes: [0, 0, 0, 7],
    isBuiltInOnly: true,
  }),
  server('a port that is in use', {
    parameters: SITE,
    steps: [sh('/usr/sbin/nginx -c $FIXTURE/other.conf'), ...FAILED_START, sh('kill $(cat $FIXTURE/other.pid)')],
    exitCodes: [1, 7, 0],
  }),
  server('a server that was killed', {
    parameters: SITE,
    steps: [
      'start',
      sh(`until pgrep -P $(cat $FIXTURE/nginx.pid); do sleep 0.02; done
        pids="$(cat $FIXTURE/nginx.pid) $(pgrep -P $(cat $FIXTURE/nginx.pid))"; kill -9 $pids
        for pid in $pids; do while kill -0 $pid; do sleep 0.02; done; done || true`),
      'monitor',
      'start',
      'stop',
    ],
    exitCodes: [0, 7, 0, 0],
  }),
];

/**
 * The scenario groups, which run in parallel, each in its own namespaces. `needs` is a device that requires real root
 * privileges.
 */
export const BEHAVIOURS: Readonly<Record<string, { readonly rows: readonly Behaviour[]; readonly needs?: string }>> = {
  addresses: { rows: ADDRESS_ROWS },
  interfaces: { rows: INTERFACE_ROWS },
  mounts: { rows: MOUNT_ROWS },
  'web servers': { rows: SERVER_ROWS },
  disks: { rows: DISK_ROWS, needs: LOOP_CONTROL },
  'busy disks': { rows: BUSY_DISK_ROWS, needs: LOOP_CONTROL },
  'lazily unmounted disks': { rows: LAZY_ROWS, needs: LOOP_CONTROL },
  'disks in other namespaces': { rows: HIDDEN_DISK_ROWS, needs: LOOP_CONTROL },
  'stalled disks': { rows: STALLED_DISK_ROWS, needs: LOOP_CONTROL },
  'hung file systems': { rows: HUNG_ROWS, needs: '/dev/fuse' },
};

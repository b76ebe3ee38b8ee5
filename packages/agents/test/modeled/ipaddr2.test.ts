/** Tables for the built-in IPaddr2 agent, in every state of the network and with every program failing. */
import { expect, test } from 'vitest';
import { ipaddr2Agent } from '../../src/builtin/ipaddr2-agent.ts';
import { FAILS, type HostModel, runOn } from './modeled-host.ts';

type Row = [string, Record<string, string>, HostModel, string | RegExp, readonly string[]];

const [IP, IP6, GATEWAY] = ['192.0.2.10', '2001:db8::10', '192.0.2.1'];
const DIGITS6 = '20010db8000000000000000000000010';
const network = (name: string): string => `${name} 000200C0 00000000 0001 0 0 0 00FFFFFF\n`;
const routes = (text: string): HostModel => ({ kernel: { '/proc/net/route': text } });
const eth0 = (file: string, text: string): HostModel => ({ kernel: { [`/sys/class/net/eth0/${file}`]: `${text}\n` } });
const arp = (...entries: string[]): HostModel => ({ kernel: { '/proc/net/arp': entries.join('\n') } });
const entry = (address: string, mac: string, flags = '0x2', on = 'eth0'): string =>
  ` ${address}  0x1  ${flags}  ${mac}  *  ${on}`;
const inet6 = (digits: string, length: string, name: string): HostModel => ({
  kernel: { '/proc/net/if_inet6': `\n ${digits} 02 ${length} 00 80  ${name}\n` },
});

const HEALTHY = {
  ...routes(network('eth0')).kernel,
  '/proc/net/ipv6_route': `${DIGITS6.replace(/10$/, '00')} 40 0 00 ${'0'.repeat(32)} 0 0 0 00000001 eth0\n`,
  ...{ ...eth0('type', '1').kernel, ...eth0('flags', '0x1003').kernel, ...eth0('operstate', 'up').kernel },
};
const ANNOUNCERS = { '/usr/lib/heartbeat/send_arp': 'file', '/usr/libexec/heartbeat/send_ua': 'file' };
const ASSIGNED = { addresses: { eth0: ['192.0.2.5/24', `${IP}/24`] } };
const WITH_GATEWAY = routes(`eth0 00000000 010200C0 0003 0 0 0 00000000\n${network('eth0')}`);

const check =
  (action: string) =>
  async (...[_, parameters, host, outcome, log]: Row) => {
    const model = { files: ANNOUNCERS, ...host, kernel: { ...HEALTHY, ...host.kernel } };
    const expected = typeof outcome === 'string' ? outcome : expect.stringMatching(outcome);
    expect(await runOn(model, ipaddr2Agent, action, { ip: IP, ...parameters })).toEqual({ outcome: expected, log });
  };

const [LOOK, ADD] = [`udp4 ${IP}`, `ip address add ${IP}/24 dev eth0`];
const announce = (times = '-i 200 -r 5'): string =>
  `background: /usr/lib/heartbeat/send_arp ${times} -p /run/resource-agents/send_arp-${IP} eth0 ${IP} auto not_used not_used`;
const STARTS = [LOOK, ADD, announce()];
const [FLUSH6, SHOW6] = ['flush', 'show'].map((verb) => `ip -6 neighbour ${verb} to ${IP6} dev eth0`) as [
  string,
  string,
];
const LOOK6 = [FLUSH6, `udp6 ${IP6}`, SHOW6];
const ADD6 = `ip address add ${IP6}/64 dev eth0`;
const ANNOUNCE6 = `background: /usr/libexec/heartbeat/send_ua -i 200 -c 5 ${IP6} 64 eth0`;
const SHOW = 'ip -oneline -4 address show dev eth0';
const OPTIONS = { broadcast: '192.0.2.255', iflabel: 'web', preferred_lft: '0', noprefixroute: 'Yes' };
const answering = (...entries: string[]): HostModel => ({ reactions: { [LOOK]: arp(...entries) } });
const HOLDER = answering(entry(GATEWAY, 'bb'), entry(IP, 'cc', '0x2', 'eth1'), entry(IP, 'aa'));
const CONFLICT = `another host (aa) already uses the address ${IP} on eth0`;

test.each<Row>([
  ['a free address', {}, {}, '0', STARTS],
  ['its interface', { nic: 'eth0' }, routes(network('eth1') + network('eth0')), '0', STARTS],
  ['its prefix length', { cidr_netmask: '25' }, {}, '0', STARTS.with(1, ADD.replace('/24', '/25'))],
  ['both and no route', { nic: 'eth0', cidr_netmask: '24' }, routes(''), '0', STARTS],
  ['two equal routes', {}, routes(network('eth0').repeat(2)), '0', STARTS],
  [
    'all options',
    { ...OPTIONS, arp_interval: '9', arp_count: '2' },
    {},
    '0',
    [LOOK, `${ADD} broadcast 192.0.2.255 label eth0:web noprefixroute`, announce('-i 9 -r 2')],
  ],
  ['values that only contain "on"', { noprefixroute: 'non', run_arping: 'one' }, HOLDER, '0', STARTS.slice(1)],
  ['an assigned address', {}, ASSIGNED, '0', []],
  ['no announcer', {}, { files: {} }, /^0 the address was not announced/, [LOOK, ADD]],
  ['a failing ip', {}, { reactions: { [ADD]: FAILS } }, 'script: it failed', [LOOK, ADD]],
  ['an unknown interface', { nic: 'eth9' }, {}, /^script: .*no interface eth9/, []],
  ['no route', {}, routes(''), /^script: no network/, []],
  ['ambiguous routes', {}, routes(network('eth0').repeat(2) + network('eth1')), /^script: several networks/, []],
  ['InfiniBand', {}, eth0('type', '32'), /^script: .*InfiniBand/, []],
  ['a duplicate', {}, HOLDER, `0 ${CONFLICT}`, STARTS],
  ['a duplicate and run_arping', { run_arping: 'true' }, HOLDER, `1 ${CONFLICT}`, [LOOK]],
  ['no duplicate and run_arping', { run_arping: 'true' }, answering(entry(IP, '00', '0x0')), '0', STARTS],
  [
    'a duplicate beside a gateway',
    {},
    { ...HOLDER, ...WITH_GATEWAY },
    `0 ${CONFLICT}`,
    STARTS.toSpliced(1, 0, `udp4 ${GATEWAY}`),
  ],
  [
    'proxy ARP',
    {},
    { ...answering(entry(IP, 'bb'), entry(GATEWAY, 'bb')), ...WITH_GATEWAY },
    '0',
    STARTS.toSpliced(1, 0, `udp4 ${GATEWAY}`),
  ],
  [
    'a cached neighbor',
    {},
    { ...arp(entry(IP, 'aa')), reactions: { 'ip neighbour': arp() } },
    '0',
    [`ip neighbour delete ${IP} dev eth0`, ...STARTS],
  ],
  ['IPv6', { ip: IP6, ...OPTIONS }, {}, '0', [...LOOK6, `${ADD6} preferred_lft 0 nodad noprefixroute`, ANNOUNCE6]],
  ['IPv6 and nodad', { ip: IP6, nodad: '1' }, {}, '0', [`${ADD6} nodad`, ANNOUNCE6]],
  [
    'an IPv6 duplicate',
    { ip: IP6 },
    { reactions: { [SHOW6]: { stdout: `${IP6} lladdr aa:bb REACHABLE` } } },
    /^1 another host \(aa:bb\)/,
    LOOK6,
  ],
])('a start with %s', check('start'));

const LABELED = { nic: 'eth0', iflabel: 'web' };
const shown = (stdout: string): HostModel => ({ ...eth0('operstate', 'down'), reactions: { [SHOW]: { stdout } } });

test.each<Row>([
  ['an assigned address', {}, ASSIGNED, '0', []],
  ['no address', {}, { addresses: { eth0: [`${IP}/32`] } }, '7', []],
  ['no address on an interface without a state', {}, eth0('operstate', 'unknown'), '7', []],
  ['no route', {}, { ...ASSIGNED, ...routes('') }, '7', []],
  ['an unknown interface', { nic: 'eth9', cidr_netmask: '24' }, {}, '7', []],
  ['the address on another interface', {}, { addresses: { eth1: [`${IP}/24`] } }, /^script: .*assigned to eth1/, []],
  ['its label', LABELED, { addresses: { 'eth0:web': ASSIGNED.addresses.eth0 } }, '0', []],
  [
    'another address under its label',
    LABELED,
    { addresses: { ...ASSIGNED.addresses, 'eth0:web': ['192.0.2.5/24'] } },
    /^script: .*label/,
    [],
  ],
  ['the address but no carrier', {}, shown(`2: eth0  inet ${IP}/24 scope global`), '0', [SHOW]],
  ['neither the address nor a carrier', {}, shown(`2: eth0  inet ${IP}/245`), '7', [SHOW]],
  ['an IPv6 address', { ip: IP6 }, inet6(DIGITS6, '40', 'eth0'), '0', []],
  ['another IPv6 address', { ip: IP6 }, inet6('f'.repeat(32), '40', 'eth0'), '7', []],
  ['another IPv6 prefix length', { ip: IP6 }, inet6(DIGITS6, '80', 'eth0'), '7', []],
  ['the IPv6 address on another interface', { ip: IP6 }, inet6(DIGITS6, '40', 'eth1'), '7', []],
])('a monitor with %s', check('monitor'));

const [KILL, DELETE] = ['kill background', `ip address delete ${IP}/24 dev eth0`];

test.each<Row>([
  ['an assigned address', {}, { ...ASSIGNED, group: [77] }, '0', ['SIGKILL 77', KILL, DELETE]],
  ['no address', {}, {}, '0', [KILL]],
  ['a failing ip', {}, { ...ASSIGNED, reactions: { [DELETE]: FAILS } }, '1 it failed', [KILL, DELETE]],
  ['no route', {}, routes(''), /^script: no network/, [KILL]],
])('a stop with %s', check('stop'));

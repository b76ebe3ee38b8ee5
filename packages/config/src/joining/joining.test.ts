import { describe, expect, it } from 'vitest';
import { isInNetwork } from '../model/ip-address.ts';
import { readConfiguration } from '../read-configuration.ts';
import { type HostInterface, selectLinkInterfaces } from './host-interfaces.ts';
import { initialDocument } from './initial-document.ts';
import { withJoiningNode, withReplacedHost } from './newcomer.ts';

function card(name: string, address: string | null, more: Partial<HostInterface> = {}): HostInterface {
  const [ip = '', prefix = '24'] = (address ?? '').split('/');
  return {
    name,
    kind: null,
    isLoopback: false,
    isConnected: true,
    partOf: null,
    hasDefaultRoute: false,
    addresses: address === null ? [] : [{ address: ip, prefix: Number(prefix), isLasting: true }],
    ...more,
  };
}

const chosen = (...interfaces: readonly HostInterface[]): readonly string[] =>
  selectLinkInterfaces(interfaces).fit.map(({ address }) => address);

describe('selecting interfaces for links', () => {
  it('picks one per network, with the default route last', () => {
    const wayOut = card('enp2s0', '192.168.2.121', { hasDefaultRoute: true });
    expect(chosen(wayOut, card('enp0s25', '10.0.1.1'), card('enx00', '10.77.1.1/30'))).toEqual([
      '10.0.1.1',
      '10.77.1.1',
      '192.168.2.121',
    ]);
  });

  it('takes the first network with room for clients for the LAN if there is no default route, and says so', () => {
    const [cable, lan] = [card('eth0', '10.77.1.1/30'), card('eth1', '192.168.2.121')];
    const { fit } = selectLinkInterfaces([card('bmc0', '10.0.9.101'), cable, lan, card('eth2', '10.0.1.1')]);
    expect(fit.map(({ interfaceName, otherUse }) => [interfaceName, otherUse])).toEqual([
      ['eth0', undefined],
      ['eth2', undefined],
      ['eth1', expect.stringContaining('client LAN')],
      ['bmc0', expect.stringContaining('BMCs')],
    ]);
  });

  it.each([
    ['is a loopback interface', [card('lo', '127.0.0.1/8', { isLoopback: true })]],
    ['is down or has no carrier', [card('eth1', '10.0.0.1', { isConnected: false })]],
    ['has no permanent address', [card('eth1', null)]],
    [
      'has no permanent address',
      [card('eth1', null, { addresses: [{ address: 'fe80::1', prefix: 64, isLasting: false }] })],
    ],
    ['is wireless and too unreliable for a cluster link', [card('wlp3s0', '10.0.0.1')]],
    ['is a tunnel and would fail with the underlying network', [card('wg0', '10.0.0.1', { kind: 'wireguard' })]],
    ['is a host-internal bridge', [card('docker0', '172.17.0.1/16', { kind: 'bridge' })]],
    [
      'is a host-internal bridge',
      [card('virbr0', '192.168.122.1', { kind: 'bridge' }), card('vnet0', null, { kind: 'tun', partOf: 'virbr0' })],
    ],
  ])('skips an interface that %s', (reason, interfaces) => {
    const { fit, unfit } = selectLinkInterfaces(interfaces);
    expect(fit).toEqual([]);
    expect(unfit[0]).toEqual({ interfaceName: interfaces[0]?.name, reason: `the interface ${reason}` });
  });

  it.each([
    ['eth0', ['10.0.9.1']],
    ['bmc0', []],
    ['vlan-ipmi', []],
  ])('puts the BMC network on %s last, given the BMCs %j', (name, bmcs) => {
    const interfaces = [card(name, '10.0.9.101'), card('eth1', '192.168.2.121', { hasDefaultRoute: true })];
    expect(selectLinkInterfaces(interfaces, bmcs).fit.map(({ interfaceName }) => interfaceName)).toEqual([
      'eth1',
      name,
    ]);
  });

  it('picks a bridge with a physical port, but not the port itself', () => {
    const bridge = card('br0', '10.0.0.1', { kind: 'bridge' });
    const { fit, unfit } = selectLinkInterfaces([card('eth0', null, { partOf: 'br0' }), bridge]);
    expect(fit.map(({ interfaceName }) => interfaceName)).toEqual(['br0']);
    expect(unfit).toEqual([{ interfaceName: 'eth0', reason: 'the interface is a member of br0' }]);
  });

  it('picks only one interface per subnet, and at most eight in total', () => {
    const same = selectLinkInterfaces([card('eth0', '10.0.0.1'), card('eth1', '10.0.0.2')]);
    expect(same.unfit).toEqual([
      { interfaceName: 'eth1', reason: 'the interface is on the same network as eth0, so it adds no redundancy' },
    ]);
    expect(chosen(...Array.from({ length: 9 }, (_, index) => card(`eth${index}`, `10.0.${index}.1`)))).toHaveLength(8);
  });

  it('prefers an IPv4 address', () => {
    const addresses = ['2001:db8::1', '10.0.0.1'].map((address) => ({ address, prefix: 24, isLasting: true }));
    expect(chosen(card('eth0', null, { addresses }))).toEqual(['10.0.0.1']);
    expect(chosen(card('eth0', '2001:db8::1/64'))).toEqual(['2001:db8::1']);
  });
});

it.each([
  ['10.0.0.9', '10.0.0.1/24', true],
  ['10.0.1.9', '10.0.0.1/24', false],
  ['10.0.1.9', '10.0.0.1/23', true],
  ['10.0.0.2', '10.0.0.1/32', false],
  ['2001:db8::9', '2001:db8:0::1/64', true],
  ['2001:db8:1::9', '2001:db8::1/48', false],
  ['10.0.0.9', '2001:db8::1/1', false],
  ['nonsense', '10.0.0.1/8', false],
])('determines whether %s is in the subnet %s', (address, network, is) => {
  const [other = '', prefix] = network.split('/');
  expect(isInNetwork(address, { address: other, prefix: Number(prefix) })).toBe(is);
});

const initial = initialDocument({
  cluster: 'web',
  isUnfenced: true,
  timing: 'vm',
  node: 'alpha',
  links: [card('eth0', '10.0.0.1'), card('eth1', '10.1.0.1'), card('eth2', '2001:db8::1/64')].map((each) => ({
    interfaceName: each.name,
    address: each.addresses[0]?.address ?? '',
    prefix: 24,
  })),
});

it('writes the chosen timing into the first configuration', () => {
  expect(readConfiguration(initial, 'a test')).toMatchObject({ configuration: { timing: { profile: 'vm' } } });
});

function nodesOf(document: string): readonly (readonly [string, number, readonly string[]])[] {
  const read = readConfiguration(document, 'a test');
  if (!read.ok) throw new Error(read.errors.map(({ rendered }) => rendered).join('\n'));
  return read.configuration.nodes.map(({ name, id, links }) => [name, id, links]);
}

describe('adding a node to a configuration', () => {
  const beta = { name: 'beta', addresses: ['192.168.9.2/24', '10.1.0.2/24', '10.0.0.2/24'] };
  const two = withJoiningNode([initial], beta);

  it('starts from a valid initial file and keeps its comments', () => {
    expect(nodesOf(initial)).toEqual([['alpha', 1, ['10.0.0.1', '10.1.0.1', '2001:db8::1']]]);
    const comments = initial.split('\n').filter((line) => line.includes('#'));
    expect(two.split('\n').filter((line) => line.includes('#'))).toEqual(comments);
  });

  it('keeps only the shared links when the second node joins', () => {
    expect(nodesOf(two)).toEqual([
      ['alpha', 1, ['10.0.0.1', '10.1.0.1']],
      ['beta', 2, ['10.0.0.2', '10.1.0.2']],
    ]);
  });

  it('requires a third node to have every existing link', () => {
    expect(() => withJoiningNode([two], { name: 'gamma', addresses: ['10.0.0.3/24'] })).toThrow(
      'gamma has no address in the network of link 1 (alpha: 10.1.0.1, beta: 10.1.0.2)',
    );
    const gamma = { name: 'gamma', addresses: ['10.0.0.3/24', '10.1.0.3/24'] };
    expect(nodesOf(withJoiningNode([two], gamma))[2]).toEqual(['gamma', 3, ['10.0.0.3', '10.1.0.3']]);
  });

  it('refuses a 17th node, but lets the 16th repeat its join', () => {
    const host = (id: number) => ({ name: `node-${id}`, addresses: [`10.0.0.${id}/24`] });
    let full = initial;
    for (let id = 2; id <= 16; id++) full = withJoiningNode([full], host(id));
    expect(nodesOf(withJoiningNode([full], host(16)))).toHaveLength(16);
    expect(() => withJoiningNode([full], host(17))).toThrow('at most 16 nodes');
  });

  it('does not reuse the ID of a removed node', () => {
    expect(nodesOf(withJoiningNode([initial, two, initial], { ...beta, name: 'new' }))[1]?.[1]).toBe(3);
  });

  it('removes two-node when a third node joins', () => {
    const said = `${two}quorum: { two-node: true }\n`;
    const gamma = { name: 'gamma', addresses: ['10.0.0.3/24', '10.1.0.3/24'] };
    expect(nodesOf(withJoiningNode([said], gamma))).toHaveLength(3);
  });

  it('is idempotent, and updates the addresses if they have changed', () => {
    expect(withJoiningNode([two, initial], beta)).toBe(two);
    const moved = withJoiningNode([two, initial], { ...beta, addresses: ['10.0.0.7/24', '10.1.0.7/24'] });
    expect(nodesOf(moved)[1]).toEqual(['beta', 2, ['10.0.0.7', '10.1.0.7']]);
  });

  it('accepts explicit link addresses only if each link has a valid one', () => {
    const far = { name: 'beta', addresses: [], links: ['10.8.0.2', '10.9.0.2', '2001:db8:1::2'] };
    expect(nodesOf(withJoiningNode([initial], far))[1]).toEqual(['beta', 2, far.links]);
    for (const links of [['10.8.0.2'], ['10.8.0.2', '10.9.0.2', '] }, gamma: { id: 9']]) {
      expect(() => withJoiningNode([initial], { ...far, links })).toThrow('valid address for each of the 3 links');
    }
    expect(() => withJoiningNode([initial], { ...far, name: 'a b' })).toThrow('is not a valid node name');
  });
});

describe('replacing the host of a node', () => {
  const document = `cluster: web
nodes:
  alpha: { id: 1, links: [10.0.0.1, 10.1.0.1] }
  beta: { id: 2, links: [10.0.0.2, 10.9.0.2], attributes: { rack: b } }
`;
  const replaced = (...addresses: string[]): string => withReplacedHost(document, 'beta', { name: 'new', addresses });

  it('changes only its link addresses', () => {
    expect(replaced('10.1.0.7/24', '10.0.0.7/24')).toBe(document.replace('10.0.0.2, 10.9.0.2', '10.0.0.7, 10.1.0.7'));
  });

  it('keeps the addresses that the new host has, also on a routed link', () => {
    expect(replaced('10.0.0.7/24', '10.0.0.2/24', '10.9.0.2/24')).toBe(document);
  });

  it('never drops a link', () => {
    expect(() => replaced('10.0.0.7/24')).toThrow('new has no address in the network of link 1');
  });
});

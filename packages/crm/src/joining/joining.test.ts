import { describe, expect, it } from 'vitest';
import { isInNetwork } from '../configuration/ip-address.ts';
import { readConfiguration } from '../configuration/read-configuration.ts';
import { foundingDocument } from './founding-document.ts';
import { fitNetworks, type HostInterface } from './host-interfaces.ts';
import { withNewcomer } from './newcomer.ts';

function card(name: string, address: string | null, more: Partial<HostInterface> = {}): HostInterface {
  const [ip = '', prefix = '24'] = (address ?? '').split('/');
  return {
    name,
    kind: null,
    isLoopback: false,
    isConnected: true,
    partOf: null,
    isWayOut: false,
    addresses: address === null ? [] : [{ address: ip, prefix: Number(prefix), isLasting: true }],
    ...more,
  };
}

const chosen = (...interfaces: readonly HostInterface[]): readonly string[] =>
  fitNetworks(interfaces).fit.map(({ address }) => address);

describe('the networks that are fit for links', () => {
  it('are those of different cables, the way out last', () => {
    const wayOut = card('enp2s0', '192.168.2.121', { isWayOut: true });
    expect(chosen(wayOut, card('enp0s25', '12.0.1.1'), card('enx00', '10.77.1.1/30'))).toEqual([
      '12.0.1.1',
      '10.77.1.1',
      '192.168.2.121',
    ]);
  });

  it.each([
    ['leads nowhere else', [card('lo', '127.0.0.1/8', { isLoopback: true })]],
    ['has no connection', [card('eth1', '10.0.0.1', { isConnected: false })]],
    ['has no address that lasts', [card('eth1', null)]],
    [
      'has no address that lasts',
      [card('eth1', null, { addresses: [{ address: 'fe80::1', prefix: 64, isLasting: false }] })],
    ],
    ['is wireless, and loses what a link cannot do without', [card('wlp3s0', '10.0.0.1')]],
    ['goes over another network, and fails with it', [card('wg0', '10.0.0.1', { kind: 'wireguard' })]],
    ['ends within this host', [card('docker0', '172.17.0.1/16', { kind: 'bridge' })]],
    [
      'ends within this host',
      [card('virbr0', '192.168.122.1', { kind: 'bridge' }), card('vnet0', null, { kind: 'tun', partOf: 'virbr0' })],
    ],
  ])('are not one that %s', (reason, interfaces) => {
    const { fit, unfit } = fitNetworks(interfaces);
    expect(fit).toEqual([]);
    expect(unfit[0]).toEqual({ interfaceName: interfaces[0]?.name, reason });
  });

  it('are those of bridges with a cable, and not those of their ports', () => {
    const bridge = card('br0', '10.0.0.1', { kind: 'bridge' });
    const { fit, unfit } = fitNetworks([card('eth0', null, { partOf: 'br0' }), bridge]);
    expect(fit.map(({ interfaceName }) => interfaceName)).toEqual(['br0']);
    expect(unfit).toEqual([{ interfaceName: 'eth0', reason: 'is a part of br0' }]);
  });

  it('are one where two interfaces are in the same, and eight at most', () => {
    const same = fitNetworks([card('eth0', '10.0.0.1'), card('eth1', '10.0.0.2')]);
    expect(same.unfit).toEqual([{ interfaceName: 'eth1', reason: 'is in the network of eth0, and fails with it' }]);
    expect(chosen(...Array.from({ length: 9 }, (_, index) => card(`eth${index}`, `10.0.${index}.1`)))).toHaveLength(8);
  });

  it('take an address of IPv4 where there is one', () => {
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
])('whether %s is in the network of %s', (address, network, is) => {
  const [other = '', prefix] = network.split('/');
  expect(isInNetwork(address, { address: other, prefix: Number(prefix) })).toBe(is);
});

const founding = foundingDocument({
  cluster: 'web',
  node: 'alpha',
  links: [card('eth0', '10.0.0.1'), card('eth1', '10.1.0.1'), card('eth2', '2001:db8::1/64')].map((each) => ({
    interfaceName: each.name,
    address: each.addresses[0]?.address ?? '',
    prefix: 24,
  })),
});

function nodesOf(document: string): readonly (readonly [string, number, readonly string[]])[] {
  const read = readConfiguration(document, 'a test');
  if (!read.ok) throw new Error(read.errors.map(({ rendered }) => rendered).join('\n'));
  return read.configuration.nodes.map(({ name, id, links }) => [name, id, links]);
}

describe('a configuration with a newcomer', () => {
  const beta = { name: 'beta', addresses: ['192.168.9.2/24', '10.1.0.2/24', '10.0.0.2/24'] };
  const two = withNewcomer([founding], beta);

  it('is valid from the founding on, and keeps its comments', () => {
    expect(nodesOf(founding)).toEqual([['alpha', 1, ['10.0.0.1', '10.1.0.1', '2001:db8::1']]]);
    const comments = founding.split('\n').filter((line) => line.includes('#'));
    expect(two.split('\n').filter((line) => line.includes('#'))).toEqual(comments);
  });

  it('has the links that one node alone and the new one can both use', () => {
    expect(nodesOf(two)).toEqual([
      ['alpha', 1, ['10.0.0.1', '10.1.0.1']],
      ['beta', 2, ['10.0.0.2', '10.1.0.2']],
    ]);
  });

  it('leaves two nodes every link that they have', () => {
    expect(() => withNewcomer([two], { name: 'gamma', addresses: ['10.0.0.3/24'] })).toThrow(
      'gamma has no address in the network of link 1 (alpha: 10.1.0.1, beta: 10.1.0.2)',
    );
    const gamma = { name: 'gamma', addresses: ['10.0.0.3/24', '10.1.0.3/24'] };
    expect(nodesOf(withNewcomer([two], gamma))[2]).toEqual(['gamma', 3, ['10.0.0.3', '10.1.0.3']]);
  });

  it('gives nobody the number of a node that was removed', () => {
    expect(nodesOf(withNewcomer([founding, two, founding], { ...beta, name: 'new' }))[1]?.[1]).toBe(3);
  });

  it('has two-node no more where a third one comes', () => {
    const said = `${two}quorum: { two-node: true }\n`;
    const gamma = { name: 'gamma', addresses: ['10.0.0.3/24', '10.1.0.3/24'] };
    expect(nodesOf(withNewcomer([said], gamma))).toHaveLength(3);
  });

  it('is the same when the newcomer asks again, and follows its other addresses', () => {
    expect(withNewcomer([two, founding], beta)).toBe(two);
    const moved = withNewcomer([two, founding], { ...beta, addresses: ['10.0.0.7/24', '10.1.0.7/24'] });
    expect(nodesOf(moved)[1]).toEqual(['beta', 2, ['10.0.0.7', '10.1.0.7']]);
  });

  it('takes the links that a person has chosen, one for each, and nothing that is no address', () => {
    const far = { name: 'beta', addresses: [], links: ['10.8.0.2', '10.9.0.2', '2001:db8:1::2'] };
    expect(nodesOf(withNewcomer([founding], far))[1]).toEqual(['beta', 2, far.links]);
    for (const links of [['10.8.0.2'], ['10.8.0.2', '10.9.0.2', '] }, gamma: { id: 9']]) {
      expect(() => withNewcomer([founding], { ...far, links })).toThrow('addresses for 3 links');
    }
    expect(() => withNewcomer([founding], { ...far, name: 'a b' })).toThrow('cannot be the name of a node');
  });
});

import { expect, it } from 'vitest';
import { toDocument } from '../document/to-document.ts';
import { readConfiguration } from '../read-configuration.ts';
import { consoleUrlOf, listenAddresses } from './listen-addresses.ts';

const OWN = ['127.0.0.1', '10.0.0.1', '192.168.2.1', '192.168.2.235', 'fd00::1'];

const read = (listener: string) =>
  readConfiguration(
    `cluster: nyx
nodes: { alpha: { id: 1, links: [10.0.0.1] } }
fencing: unfenced
listener: { ${listener} }
resources:
  here: { agent: ocf:heartbeat:IPaddr2, parameters: { ip: 192.168.2.235 } }
  elsewhere: { agent: ocf:heartbeat:IPaddr2, parameters: { ip: 192.168.2.236 } }
`,
    'nyx.yaml',
    {},
  );

it.each([
  ['addresses: all', ['::'], []],
  ['addresses: none', [], []],
  ['exclude-floating: true', ['10.0.0.1', '192.168.2.1', 'fd00::1', '127.0.0.1'], []],
  ['addresses: [192.168.2.0/24]', ['192.168.2.1', '192.168.2.235'], []],
  ['addresses: [192.168.2.0/24], exclude-floating: true', ['192.168.2.1'], []],
  ['addresses: [10.0.0.1, 10.0.0.2, "FD00:0::1"]', ['10.0.0.1', 'fd00::1'], []],
  ['addresses: [127.0.0.1, 10.9.0.0/16]', ['127.0.0.1'], ['10.9.0.0/16']],
  ['addresses: [192.168.2.236]', [], []],
])('selects the addresses for "%s", also after the configuration was written out', (listener, hosts, missing) => {
  const first = read(listener);
  const second = readConfiguration(JSON.stringify(first.ok && toDocument(first.configuration)), 'nyx.yaml', {});
  for (const reading of [first, second])
    expect(reading.ok && listenAddresses(reading.configuration, () => OWN)).toEqual({ hosts, missing });
});

it.each(['alpha', '10.0.0.0/33', '10.0.0.0/', '0.0.0.0', '10.0.0.0/8/8'])('refuses the address %s', (entry) => {
  expect(read(`addresses: [${entry}]`)).toMatchObject({ errors: [{ code: 'NYX_CONFIG_ADDRESS' }] });
});

it.each([
  ['addresses: all', 'https://alpha:2224/'],
  ['addresses: [192.168.2.235, "fd00::1"]', 'https://[fd00::1]:2224/'],
  ['addresses: [127.0.0.1]', null],
  ['addresses: none', null],
])('links to a console that is neither local nor floating for "%s"', (listener, url) => {
  const reading = read(listener);
  expect(reading.ok && consoleUrlOf(reading.configuration, { node: 'alpha', port: 2224 }, () => OWN)).toBe(url);
});

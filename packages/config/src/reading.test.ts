/** Tests parsed values, defaults, node-local settings, and which settings must match between nodes. */
import { describe, expect, test } from 'vitest';
import {
  agentsNamed,
  type ClusterConfiguration,
  placedPrimitives,
  readConfiguration,
  readNewConfiguration,
  settingsOfNode,
} from './index.ts';

const SMALL =
  'cluster: nyx\nnodes: { one.example.org: { id: 1, links: [10.0.0.1] }, two: { id: 2, links: [10.0.0.2] } }\n';
const document = (rest = ''): string => `${SMALL}fencing: unfenced\n${rest}`;

function configurationOf(text: string | Uint8Array): ClusterConfiguration {
  const result = readConfiguration(text, 'nyx.yaml');
  if (!result.ok) throw new Error(result.errors.map(({ rendered }) => rendered).join('\n'));
  return result.configuration;
}

test('a time zone that this release does not know is refused in a new configuration, but not in a committed one', () => {
  const text = document('time-zone: Asia/Tokio\n');
  expect(configurationOf(text).timeZone).toBe('Asia/Tokio');
  const read = readNewConfiguration(text, 'nyx.yaml');
  expect(read.ok ? '' : read.errors.map(({ message }) => message).join()).toContain(
    '`time-zone` cannot be `Asia/Tokio`',
  );
});

describe('votes and link policy', () => {
  const three = (first: string): string =>
    `cluster: a\nnodes: { one: { id: 1, links: [10.0.0.1]${first} }, two: { id: 2, links: [10.0.0.2] }, three: { id: 3, links: [10.0.0.3] } }\nfencing: unfenced\n`;

  test('default to one vote per node and passive', () => {
    const read = configurationOf(three(''));
    expect([read.nodes.map(({ votes }) => votes), read.linkPolicy]).toEqual([[1, 1, 1], 'passive']);
    const written = configurationOf(`${three(', votes: 3')}link-policy: round-robin\n`);
    expect([written.nodes.map(({ votes }) => votes), written.linkPolicy]).toEqual([[3, 1, 1], 'round-robin']);
  });

  test('two nodes with unequal votes use majority quorum and cannot set two-node', () => {
    const unequal = document().replace('10.0.0.1]', '10.0.0.1], votes: 2');
    expect(configurationOf(unequal).quorum).toEqual({ twoNode: false, waitForAll: false });
    const refused = readConfiguration(`${unequal}quorum: { two-node: true }\n`, 'nyx.yaml');
    expect(refused.ok ? [] : refused.errors.map(({ code }) => code)).toEqual(['NYX_CONFIG_TWO_NODE']);
  });

  test('a configuration in which no node has a vote is rejected', () => {
    const none = three(', votes: 0').replaceAll(/(10\.0\.0\.[23])\]/g, '$1], votes: 0');
    const refused = readConfiguration(none, 'nyx.yaml');
    expect(refused.ok ? [] : refused.errors.map(({ code }) => code)).toEqual(['NYX_CONFIG_NO_VOTES']);
  });
});

describe('a watchdog', () => {
  const three =
    'cluster: a\nnodes: { a: { id: 1, links: [10.0.0.1] }, b: { id: 2, links: [10.0.0.2] }, c: { id: 3, links: [10.0.0.3] } }\n';

  test('is disabled unless configured, and has a default device and timeout', () => {
    expect(configurationOf(document()).watchdog).toBeNull();
    expect(configurationOf(document('watchdog: {}')).watchdog).toEqual({
      device: '/dev/watchdog',
      timeoutMs: 10_000,
      selfFencing: false,
    });
  });

  test('can be the only fencing method with majority quorum', () => {
    const result = readConfiguration(`${three}watchdog: { self-fencing: true }\n`, 'nyx.yaml');
    expect(result).toMatchObject({ ok: true, warnings: [] });
  });

  test('cannot be used for self-fencing in two-node mode', () => {
    const result = readConfiguration(document('watchdog: { self-fencing: true }'), 'nyx.yaml');
    expect(result).toMatchObject({ ok: false, errors: [{ code: 'NYX_CONFIG_SELF_FENCING' }] });
    const majority = document('quorum: { two-node: false }\nwatchdog: { self-fencing: true }');
    expect(readConfiguration(majority, 'nyx.yaml').ok).toBe(true);
  });
});

describe('a minimal configuration', () => {
  test('gets the defaults', () => {
    expect(configurationOf(document())).toMatchObject({
      keyFile: '/etc/nyx/cluster.key',
      timing: { profile: 'default', values: {} },
      quorum: { twoNode: true, waitForAll: true },
      fencing: { enabled: false, devices: [] },
      resources: [],
      defaults: { stickiness: 100, migrationThreshold: 3, failureTimeoutMs: 'default', operationTimeoutMs: null },
    });
  });

  test.each([
    ['one node', 'cluster: a\nnodes: { one: { id: 1, links: [10.0.0.1] } }\n', false],
    [
      'three nodes',
      'cluster: a\nnodes: { a: { id: 1, links: [10.0.0.1] }, b: { id: 2, links: [10.0.0.2] }, c: { id: 3, links: [10.0.0.3] } }\nfencing: {}\n',
      false,
    ],
    ['two nodes', document(), true],
    ['two nodes with majority quorum', document('quorum: { two-node: false }'), false],
  ])('enables two-node mode by default only with two nodes: %s', (_, text, twoNode) => {
    expect(configurationOf(text).quorum.twoNode).toBe(twoNode);
  });

  test('may have a byte order mark and CRLF line endings', () => {
    const bytes = new TextEncoder().encode(`\uFEFF${document().replaceAll('\n', '\r\n')}`);
    expect(configurationOf(bytes)).toEqual(configurationOf(document()));
  });

  test.each([
    ['resource', document('resources: { constructor: { agent: "ocf:heartbeat:Dummy" } }')],
    ['group member', document('resources: { web: { group: { valueOf: { agent: "ocf:heartbeat:Dummy" } } } }')],
    ['node', document().replace('two:', 'constructor:')],
  ])('may not name a %s after a property that every object has', (_, text) => {
    expect(() => configurationOf(text)).toThrow('NYX_CONFIG_NAME');
  });

  test('may have empty sections', () => {
    expect(configurationOf(document('resources:\nconstraints:\nalerts:\ndefaults:\n')).resources).toEqual([]);
  });
});

describe('parameters', () => {
  test.each([
    ['0755', '0755'],
    ['yes', 'yes'],
    ['1e3', '1e3'],
    ['1.10', '1.10'],
    ['"quoted # text"', 'quoted # text'],
    ["'it''s'", "it's"],
    ['""', ''],
    ['a b', 'a b'],
    ['|\n    two\n    lines\n', 'two\nlines\n'],
  ])('%s is passed to the agent verbatim', (written, passedOn) => {
    const text = document(`resources:\n r:\n  agent: ocf:heartbeat:nginx\n  parameters:\n   p: ${written}`);
    const [placed] = placedPrimitives(configurationOf(text));
    expect(placed?.primitive.parameters).toEqual({ p: passedOn });
  });
});

describe('node-local settings', () => {
  const configuration = configurationOf(document());

  test('are null for a host that is not a configured node', () => {
    expect(settingsOfNode(configuration, 'three')).toBeNull();
  });

  test.each([
    ['a node ID, which the ring checks itself', document().replace('id: 2', 'id: 3'), []],
    ['the cluster name', document().replace('cluster: ', 'cluster: other-'), ['cluster']],
    ['the timing, which may differ between nodes', document('timing: fast\n'), []],
    ['a resource', document('resources: { r: { agent: ocf:heartbeat:nginx } }\n'), []],
  ])('shared settings reflect only restart-only changes: %s', (_, text, differing) => {
    const ours = settingsOfNode(configuration, 'two')?.shared ?? {};
    const theirs = settingsOfNode(configurationOf(text), 'two')?.shared ?? {};
    expect(Object.keys(ours).filter((name) => ours[name] !== theirs[name])).toEqual(differing);
  });
});

test('lists each agent once, even in a configuration with errors', () => {
  const text = `${SMALL}fencing: { f: { agent: fence_x } }\nresources: { a: { agent: ocf:x:A, colour: 1 }, g: { group: { b: { agent: ocf:x:A } } } }\n`;
  expect(agentsNamed(text)).toEqual(['fence_x', 'ocf:x:A']);
  expect(agentsNamed('{')).toEqual([]);
});

test.each([
  ['defaults: { without-quorum: freeze }', 'under `options`'],
  ['options: { stickiness: 1 }', 'under `defaults`'],
  ['key: /etc/nyx/other.key', '`key-file`'],
  ['ports: { api: 443 }', 'under `listener`'],
  ['clients: { web: "http://web/" }', 'under the top-level resource'],
])('the error for the misplaced key in %s names its place', (text, place) => {
  expect(readConfiguration(document(text), 'nyx.yaml')).toMatchObject({
    errors: [{ code: 'NYX_CONFIG_UNKNOWN_KEY', remedy: expect.stringContaining(place) }],
  });
});

test('at most 10 resources have a client probe', () => {
  const probed = (length: number) =>
    document(
      `resources:\n${Array.from({ length }, (_, id) => `  r${id}: { agent: lsb:r${id}, clients: "http://web/" }\n`).join('')}`,
    );
  expect(configurationOf(probed(10)).clients).toHaveLength(10);
  expect(readConfiguration(probed(11), 'nyx.yaml')).toMatchObject({ errors: [{ code: 'NYX_CONFIG_TOO_LARGE' }] });
});

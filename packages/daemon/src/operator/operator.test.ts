/** Tests key rotation and link changes on real rings under load. No message may be lost. */
import { copyFileSync, mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { LocalSettings } from '@nyx/config';
import { nodeId, nodeName, silentLog } from '@nyx/foundation';
import {
  generateKey,
  type RunningRing,
  readKeyFile,
  replaceKeyFile,
  startRing,
  TIMING_PROFILES,
} from '@nyx/membership';
import { connectRing, type RingClient } from '@nyx/membership/client';
import { afterEach, expect, test, vi } from 'vitest';
import { Operator } from './operator.ts';
import type { LocalFiles } from './reload.ts';

vi.setConfig({ testTimeout: 60_000 });
const TIMING = { ...TIMING_PROFILES.default, suspicionTimeoutMs: 1500, tokenTimeoutMs: 3000, consensusTimeoutMs: 3600 };
const COUNT = 3;
const DEADLINE_MS = 20_000;

interface Member {
  readonly ring: RunningRing;
  readonly operator: Operator;
  readonly client: RingClient;
  readonly keyFile: string;
  files: LocalFiles;
}

const directory = mkdtempSync(join(tmpdir(), 'nyx-operator-'));
const members: Member[] = [];
let fixture = 0;

const address = (index: number, link: number): string =>
  `127.${1 + (process.pid % 200)}.${200 + 8 * fixture + link}.${index + 1}`;

function settingsOf(index: number, links: readonly number[], keyFile: string): LocalSettings {
  const nodes = Array.from({ length: COUNT }, (_, each) => ({
    id: nodeId(each + 1),
    name: nodeName(`node-${each + 1}`),
    links: links.map((link) => address(each, link)),
    votes: 1,
    attributes: {},
    capacity: {},
    maintenance: false,
  }));
  return {
    cluster: 'operated',
    self: nodeName(`node-${index + 1}`),
    nodes,
    keyFile,
    linkPolicy: 'passive',
    multicast: null,
    ports: { ring: 5405, api: 2224 },
    timing: { profile: 'default', values: {} },
    quorum: { twoNode: false, waitForAll: false },
    watchdog: null,
    shared: {},
    isObserving: false,
  };
}

async function startMember(index: number): Promise<Member> {
  const at = join(directory, `${fixture}-${index}`);
  const keyFile = join(directory, `${fixture}-${index}.key`);
  const settings = settingsOf(index, [0, 1], keyFile);
  const files = { settings, keys: await readKeyFile(keyFile) };
  const operator = new Operator({ files, read: async () => member.files, log: silentLog });
  const ring = await startRing({
    cluster: settings.cluster,
    self: settings.self,
    nodes: settings.nodes.map(({ id, name, links }) => ({ id, name, addresses: links })),
    port: 25_405,
    keys: files.keys,
    timing: TIMING,
    quorum: settings.quorum,
    stateDirectory: join(at, 'state'),
    runDirectory: join(at, 'run'),
    log: silentLog,
    realtime: { active: false, reason: 'a test' },
    manager: () => ({ state: 'down', restarts: 0, reason: 'no manager in this test' }),
    operator: operator.actions,
  });
  operator.attach(ring);
  const client = await connectRing({ socketPath: ring.socketPath });
  const member: Member = { ring, operator, client, keyFile, files };
  members.push(member);
  return member;
}

async function startAll(): Promise<void> {
  fixture += 1;
  const first = join(directory, `${fixture}-0.key`);
  await replaceKeyFile(first, [generateKey()]);
  for (let index = 1; index < COUNT; index += 1) {
    copyFileSync(first, join(directory, `${fixture}-${index}.key`));
  }
  for (let index = 0; index < COUNT; index += 1) await startMember(index);
  const takePart = (): number =>
    members[0]?.ring.status().groups.find(({ group }) => group === 'nyx.keys')?.members.length ?? 0;
  await vi.waitUntil(() => takePart() === COUNT, { timeout: DEADLINE_MS });
}

/**
 * Multicasts from every node until `stop` is called, and checks that each node receives every sender's messages in
 * order.
 */
function load(): { stop(): Promise<void> } {
  let isOver = false;
  const sent = members.map(() => 0);
  const running = members.map(async ({ client }, index) => {
    const group = await client.join('load');
    const send = (): Promise<unknown> => {
      sent[index] = (sent[index] ?? 0) + 1;
      return group.multicast(Buffer.from(`${index} ${sent[index]}`));
    };
    const received = new Map<number, number>();
    const reading = (async () => {
      for await (const event of group.events) {
        if (event.type !== 'message') continue;
        const [from = 0, number = 0] = Buffer.from(event.payload).toString().split(' ').map(Number);
        // Each sender numbers its messages, so a gap or a duplicate fails here.
        expect(number).toBe((received.get(from) ?? number - 1) + 1);
        received.set(from, number);
        if (isOver && from === index && number === sent[index]) return;
      }
    })();
    while (!isOver) {
      await send();
      await new Promise((resolve) => setImmediate(resolve));
    }
    await send();
    await reading;
  });
  return {
    async stop() {
      await vi.waitUntil(() => sent.every((count) => count > 10), { timeout: DEADLINE_MS });
      isOver = true;
      await Promise.all(running);
    },
  };
}

afterEach(async () => {
  for (const { operator, client, ring } of members.splice(0)) {
    operator.close();
    client.close();
    await ring.close();
  }
  if (fixture >= 3) rmSync(directory, { recursive: true, force: true });
});

test('rotates the key on all nodes without losing a message or forming a new ring', async () => {
  await startAll();
  const rings = (): readonly number[] => members.map(({ ring }) => ring.status().membership.configuration.ring.seq);
  const former = members.map(({ keyFile }) => readFileSync(keyFile, 'utf8'));
  const before = rings();
  const running = load();
  // Retry: the request is rejected until this node's own group client has seen all other nodes join.
  const reported = await vi.waitFor(() => members[1]?.client.rotateKey(), { timeout: DEADLINE_MS });
  expect(reported).toEqual([
    expect.stringContaining('All nodes now use a new cluster key'),
    expect.stringContaining('nyxctl certificate show'),
  ]);
  expect(await members[2]?.client.rotateKey()).toHaveLength(2);
  await running.stop();
  expect(rings()).toEqual(before);
  const after = members.map(({ keyFile }) => readFileSync(keyFile, 'utf8'));
  expect(new Set(after).size).toBe(1);
  expect(after[0]?.trimEnd().split('\n')).toHaveLength(2);
  expect(after[0]).not.toBe(former[0]);
  for (const { keyFile } of members) expect(statSync(keyFile).mode & 0o777).toBe(0o600);
});

test('adds and removes links node by node without losing a message', async () => {
  await startAll();
  const before = members[0]?.ring.status().membership.configuration.ring.seq;
  const running = load();
  for (const links of [
    [0, 1, 2],
    [0, 2],
  ]) {
    for (const [index, member] of members.entries()) {
      member.files = { ...member.files, settings: settingsOf(index, links, member.keyFile) };
      expect(await member.client.reloadFiles()).toEqual([expect.stringContaining('The links have changed')]);
    }
    const states = () => members.flatMap(({ ring }) => ring.status().links.map(({ state }) => state));
    await vi.waitUntil(() => states().length === COUNT * (COUNT - 1) * links.length && !states().includes('down'), {
      timeout: DEADLINE_MS,
    });
  }
  await running.stop();
  expect(members[0]?.ring.status().membership.configuration.ring.seq).toBe(before);
  expect(await members[0]?.client.reloadFiles()).toEqual([]);
});

test('refuses restarts and reloads that would separate the node, and key rotation while a node is offline', async () => {
  await startAll();
  const [one, , three] = members;
  if (!one || !three) throw new Error('three were started');
  const { settings } = one.files;
  one.files = { ...one.files, settings: { ...settings, timing: { profile: 'fast', values: {} } } };
  await expect(one.client.reloadFiles()).rejects.toMatchObject({
    code: 'NYX_HOST_RESTART_NEEDED',
    message: expect.stringContaining('timing'),
  });
  await one.client.checkRestart();
  const running = { ...one.files, settings };
  const renumbered = settings.nodes.map((node) => (node.id === 2 ? { ...node, id: nodeId(7) } : node));
  const timing = { profile: 'default', values: { suspicionTimeoutMs: 200 } } as const;
  for (const [files, reason, reload] of [
    [{ ...running, settings: { ...settings, timing } }, 'Invalid timing', 'NYX_HOST_RESTART_NEEDED'],
    [{ ...running, keys: [generateKey()] }, 'does not contain the cluster key', 'NYX_HOST_RELOAD_UNSAFE'],
    [{ ...running, settings: { ...settings, nodes: renumbered } }, 'other nodes', 'NYX_HOST_RELOAD_UNSAFE'],
    [
      { ...running, settings: { ...settings, ports: { ring: 5600, api: 2224 } } },
      'ring-port',
      'NYX_HOST_RESTART_NEEDED',
    ],
  ] as const) {
    one.files = files;
    const refused = { code: 'NYX_HOST_RESTART_UNSAFE', message: expect.stringContaining(reason) };
    await expect(one.client.checkRestart()).rejects.toMatchObject(refused);
    await expect(one.client.reloadFiles()).rejects.toMatchObject({ code: reload });
  }
  await three.ring.close();
  await vi.waitUntil(() => one.ring.status().membership.absent.length === 1, { timeout: DEADLINE_MS });
  await vi.waitUntil(() => one.ring.status().groups.every(({ members: joined }) => joined.length === 2), {
    timeout: DEADLINE_MS,
  });
  // Retry until the error names node 3. Until this node's process group client learns that node 3 is gone, the key
  // rotation starts and fails with a different error.
  let refusal: unknown = null;
  const isNamed = async (): Promise<boolean> => {
    refusal = await one.client.rotateKey().catch((error: unknown) => error);
    return refusal instanceof Error && refusal.message.includes('node-3 cannot take part');
  };
  await vi.waitUntil(isNamed, { timeout: DEADLINE_MS });
  expect(refusal).toMatchObject({ code: 'NYX_RING_KEY_NOT_REPLACED' });
});

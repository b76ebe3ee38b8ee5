/** Checks the guarantees about secrets in `docs/internals/checkers.md`. */
import { execSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { chmodSync, mkdirSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { NODES, type Node, SecretsBed } from './secrets-bed.ts';

vi.setConfig({ testTimeout: 60_000, hookTimeout: 60_000 });

const POWER = { kind: 'fence-device', id: 'power', secret: 'bmc' } as const;
const everywhere = (value: string | null) => NODES.map(() => value);

let bed: SecretsBed;
beforeEach(async () => {
  bed = new SecretsBed();
  await bed.start(...NODES);
  expect(await bed.on('a').set('bmc', 'first')).toEqual({ changed: true, usedBy: [], missingOn: [] });
});
afterEach(() => bed.close());

/** `null` removes the secret. */
const change = (node: Node, value: string | null) =>
  value === null ? bed.on(node).remove('bmc') : bed.on(node).set('bmc', value);

async function expectEverywhere(value: string | null): Promise<void> {
  await bed.settle();
  expect(bed.values()).toEqual(everywhere(value));
  expect(NODES.flatMap(bed.problems)).toEqual([]);
}

it('an acknowledged value is on every disk, privately, and setting it again changes nothing', async () => {
  expect(bed.values()).toEqual(everywhere('first'));
  expect(NODES.flatMap(bed.problems)).toEqual([]);
  expect(statSync(bed.pathOf('c', 'secrets', 'bmc')).mode & 0o777).toBe(0o600);
  const listed = await bed.on('c').list();
  expect(listed).toEqual([{ name: 'bmc', changedAt: expect.stringMatching(/Z$/), usedBy: [], missingOn: [] }]);
  bed.stop(...NODES);
  await bed.start(...NODES);
  expect(await change('b', 'first')).toMatchObject({ changed: false, missingOn: [] });
  expect(await bed.on('c').list()).toEqual(listed);
});

it('no message, log line or versions file has a value or its digest', async () => {
  const value = 'correct horse battery staple';
  await change('b', value);
  const versions = NODES.map((node) => readFileSync(bed.pathOf(node, 'versions.json'), 'utf8'));
  const decoded = bed.seen.map((text) => Buffer.from(/"sealed":"([^"]*)/.exec(text)?.[1] ?? '', 'base64').toString());
  const digests = (['hex', 'base64'] as const).map((form) => createHash('sha256').update(value).digest(form));
  for (const form of [value, ...digests]) expect([...bed.seen, ...decoded, ...versions].join()).not.toContain(form);
});

describe.each<[string, (string | null)[]]>([
  ['a set', ['second']],
  ['two sets', ['second', 'third']],
  ['a removal', [null]],
  ['a removal and a set', [null, 'second']],
  ['a set and a removal', ['second', null]],
])('a node that missed %s', (_name, changes) => {
  const last = changes.at(-1) ?? null;
  async function miss(): Promise<void> {
    bed.stop('c');
    for (const value of changes) expect(await change('a', value)).toMatchObject({ changed: true, missingOn: ['c'] });
  }

  it('catches up from a node that did not take the request', async () => {
    await miss();
    bed.stop('a');
    await bed.start('c');
    expect(bed.values()).toEqual(everywhere(last));
  });

  it('brings nothing back after it has restarted alone', async () => {
    await miss();
    bed.stop('a', 'b');
    await bed.start('c', 'b', 'a');
    await expectEverywhere(last);
  });

  it('brings nothing back from a backup', async () => {
    await miss();
    bed.erase('c');
    bed.writeByHand('c', 'first');
    await bed.start('c');
    await expectEverywhere(last);
  });

  it('brings nothing back from an old image of its disk', async () => {
    const restore = bed.image('c');
    for (const value of changes) await change('c', value);
    bed.stop('c');
    restore();
    await bed.start('c');
    await expectEverywhere(last);
  });
});

it('a returning node fetches the value without a request', async () => {
  bed.stop('c');
  await change('a', 'second');
  vi.spyOn(bed, 'settle').mockResolvedValueOnce();
  await bed.start('c');
  await expect.poll(() => bed.values(), { timeout: 30_000 }).toEqual(everywhere('second'));
});

it.each(['is new', 'has damaged versions'])('a host that %s gets all secrets, also the unused ones', async (kind) => {
  bed.stop('c');
  for (let index = 0; index < 33; index++) await bed.on('a').set(`s${index}`, `value ${index}`);
  if (kind === 'is new') bed.erase('c');
  else writeFileSync(bed.pathOf('c', 'versions.json'), '{"format":1,"secr');
  await bed.start('c');
  await expectEverywhere('first');
  expect(bed.values('s9')).toEqual(everywhere('value 9'));
});

describe.each<[Node, Node]>([
  ['a', 'c'],
  ['c', 'a'],
])('after a partition with changes on %s and then on %s', (earlier, later) => {
  it.each([
    ['second', 'third'],
    ['second', null],
    [null, 'third'],
    // The later side sees no difference, but the request must still count.
    ['second', 'first'],
  ])('the later change wins, with a warning until it is repeated: %s, %s', async (lost, kept) => {
    await bed.partition('c');
    await change(earlier, 'more changes do not count');
    await change(earlier, lost);
    await bed.on(earlier).set('other', 'kept');
    await change(later, kept);
    await bed.partition();
    expect(bed.values()).toEqual(everywhere(kept));
    for (const node of NODES)
      expect(bed.problems(node)).toEqual([expect.stringContaining('could not reach each other')]);
    expect(await change('b', kept)).toMatchObject({ changed: true });
    await expectEverywhere(kept);
    expect(bed.values('other')).toEqual(everywhere('kept'));
  });
});

it('a node whose clock is behind still replaces the versions that it knows', async () => {
  bed.clockOffsetMs.b = -86_400_000;
  await change('b', 'second');
  await expectEverywhere('second');
});

it('concurrent changes end with one value', async () => {
  await Promise.all(NODES.map((node) => change(node, `from ${node}`)));
  await bed.settle();
  expect(bed.values()[0]).toMatch(/^from/);
  expect(new Set(bed.values()).size).toBe(1);
});

it('a removed node that is still in the ring neither gets nor changes a secret', async () => {
  bed.removed.add('c');
  await change('a', 'second');
  await bed.settle();
  expect(bed.values()).toEqual(['second', 'second', 'first']);
  await change('c', 'injected');
  await bed.settle();
  expect(bed.values()).toEqual(['second', 'second', 'injected']);
});

describe('if the only node with the value dies before the others have it', () => {
  beforeEach(async () => {
    bed.onMessage = (sender, text) => text.includes('"isAnnouncement":true') && bed.stop(sender);
    expect(await change('a', 'second')).toMatchObject({ missingOn: ['b', 'c'] });
    bed.onMessage = () => {};
    await bed.settle();
  });

  it('they warn, also after a restart, and fence with the older value', async () => {
    bed.stop('b', 'c');
    await bed.start('b', 'c');
    expect(bed.problems('b')).toEqual([expect.stringMatching(/missing on b,.*No online node has the value/)]);
    expect(await bed.on('b').read('bmc')).toBe('first');
    expect(bed.seen).toContainEqual(expect.stringMatching(/^b .*warn.*using a secret whose current version/));
    await bed.start('a');
    await expectEverywhere('second');
  });

  it('a node that is alone can set it again, and that value lasts', async () => {
    bed.stop('c');
    await change('b', 'third');
    expect(bed.problems('b')).toEqual([]);
    await bed.start('a', 'c');
    await expectEverywhere('third');
  });
});

it('a value that is on its way is never reported as missing, even by a node that returns', async () => {
  bed.stop('c');
  await change('a', 'second');
  await bed.start('c');
  await expectEverywhere('second');
  expect(bed.everReported).toEqual([]);
});

it('a node that cannot store the value is named, and gets it once it can', async () => {
  const obstacle = bed.pathOf('c', 'secrets', 'bmc.new');
  mkdirSync(obstacle);
  await expect(change('c', 'refused')).rejects.toMatchObject({ code: 'NYX_HOST_SECRET_NOT_STORED' });
  await expectEverywhere('first');
  expect(await change('a', 'second')).toMatchObject({ missingOn: ['c'] });
  expect(NODES.flatMap(bed.problems)).toEqual([expect.stringMatching(/missing on c,.*log of c/)]);
  expect(bed.reported.get('c')).toMatchObject([{ nodes: ['c'] }]);
  rmSync(obstacle, { recursive: true });
  await bed.on('c').check();
  expect(bed.values()).toEqual(everywhere('second'));
  await expectEverywhere('second');
});

describe('a removal', () => {
  it('is refused while the secret is in use, or while that is unknown', async () => {
    bed.uses.a = [POWER];
    bed.uses.b = null;
    await expect(change('a', null)).rejects.toMatchObject({ code: 'NYX_HOST_SECRET_IN_USE', message: /power/ });
    await expect(change('b', null)).rejects.toMatchObject({ code: 'NYX_CLUSTER_NOT_READY' });
    expect(await change('a', 'second')).toMatchObject({ usedBy: [{ kind: 'fence-device', id: 'power' }] });
  });

  it('on a node with an older configuration leaves the file to the nodes that use it, with a warning', async () => {
    bed.uses.a = [POWER];
    await change('c', null);
    expect(await bed.on('a').read('bmc')).toBe('first');
    expect(bed.problems('a')).toEqual([expect.stringContaining('was removed, but is still in use')]);
    bed.uses.a = [];
    await bed.on('a').check();
    await expectEverywhere(null);
  });

  it('can be repeated, and records nothing for an unknown name', async () => {
    await change('a', null);
    for (const name of ['bmc', 'typo']) expect(await bed.on('b').remove(name)).toMatchObject({ changed: false });
    expect(await bed.on('c').list()).toEqual([]);
    expect(bed.seen.join()).not.toContain('typo');
  });
});

describe('a file that was written by hand', () => {
  it('is used on its node alone, with a warning, until the next set', async () => {
    bed.writeByHand('b', 'edited');
    utimesSync(bed.pathOf('b', 'secrets', 'bmc'), 1, 1);
    await bed.on('b').check();
    bed.stop('c');
    bed.erase('c');
    await bed.start('c');
    expect(bed.values()).toEqual(['first', 'edited', 'first']);
    expect(bed.problems('b')).toEqual([expect.stringContaining('by hand on b')]);
    expect(await change('a', 'first')).toMatchObject({ changed: true });
    await expectEverywhere('first');
  });

  it('after a removal stays, is listed, and can be removed', async () => {
    await change('a', null);
    bed.writeByHand('b', 'local');
    await bed.settle();
    expect(await bed.on('a').list()).toEqual([{ name: 'bmc', changedAt: null, usedBy: [], missingOn: ['a', 'c'] }]);
    expect(NODES.flatMap(bed.problems)).toEqual([]);
    expect(await change('a', null)).toMatchObject({ changed: true });
    await expectEverywhere(null);
  });
});

it('refuses the name of a temporary file', async () => {
  await expect(bed.on('a').set('bmc.new', 'x')).rejects.toMatchObject({ code: 'NYX_HOST_SECRET_NOT_STORED' });
});

describe('a file that is not private', () => {
  async function codesAfter(mode: number): Promise<string[] | undefined> {
    chmodSync(bed.pathOf('a', 'secrets', 'bmc'), mode);
    await bed.on('a').check();
    return bed.reported.get('a')?.map(({ code }) => code);
  }

  it('is reported and keeps working if others can read it, until the advised command has run', async () => {
    await bed.on('a').set('chat', 'second');
    chmodSync(bed.pathOf('a', 'secrets', 'chat'), 0o604);
    expect(await codesAfter(0o640)).toEqual(['NYX_HOST_SECRET_EXPOSED']);
    expect(await bed.on('a').read('bmc')).toBe('first');
    const [problem = ''] = bed.problems('a');
    expect(problem).toContain('on a: bmc and chat');
    execSync(problem.split('`')[1] ?? '');
    await bed.on('a').check();
    await expectEverywhere('first');
  });

  it('is reported, refused and sent to no node if others can write it, until the secret is set again', async () => {
    expect(await codesAfter(0o620)).toEqual(['NYX_HOST_SECRET_WRITABLE']);
    await expect(bed.on('a').read('bmc')).rejects.toMatchObject({ code: 'NYX_HOST_SECRET_WRITABLE' });
    bed.stop('b', 'c');
    bed.erase('b');
    await bed.start('b');
    expect(bed.values()[1]).toBeNull();
    await bed.start('c');
    await change('a', 'first');
    await expectEverywhere('first');
    expect(await bed.on('a').read('bmc')).toBe('first');
  });
});

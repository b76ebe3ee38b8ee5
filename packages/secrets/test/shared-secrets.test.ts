/** Checks the guarantees about secrets in `docs/internals/checkers.md`. */
import { execSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  chmodSync,
  lchownSync,
  linkSync,
  mkdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { NODES, type Node, SecretsFixture } from './secrets-fixture.ts';

vi.setConfig({ testTimeout: 60_000, hookTimeout: 60_000 });

const POWER = { kind: 'fence-device', id: 'power', secret: 'bmc' } as const;
const everywhere = (value: string | null) => NODES.map(() => value);

let fixture: SecretsFixture;
beforeEach(async () => {
  fixture = new SecretsFixture();
  await fixture.start(...NODES);
  expect(await fixture.on('a').set('bmc', 'first')).toEqual({ changed: true, usedBy: [], missingOn: [] });
});
afterEach(() => fixture.close());

/** `null` removes the secret. */
const change = (node: Node, value: string | null) =>
  value === null ? fixture.on(node).remove('bmc') : fixture.on(node).set('bmc', value);

async function expectEverywhere(value: string | null): Promise<void> {
  await fixture.settle();
  expect(fixture.values()).toEqual(everywhere(value));
  expect(NODES.flatMap(fixture.problems)).toEqual([]);
}

it('an acknowledged value is on every disk, privately, and setting it again changes nothing', async () => {
  expect(fixture.values()).toEqual(everywhere('first'));
  expect(NODES.flatMap(fixture.problems)).toEqual([]);
  expect(statSync(fixture.pathOf('c', 'secrets', 'bmc')).mode & 0o777).toBe(0o600);
  const listed = await fixture.on('c').list();
  expect(listed).toEqual([{ name: 'bmc', changedAt: expect.stringMatching(/Z$/), usedBy: [], missingOn: [] }]);
  fixture.stop(...NODES);
  await fixture.start(...NODES);
  expect(await change('b', 'first')).toMatchObject({ changed: false, missingOn: [] });
  expect(await fixture.on('c').list()).toEqual(listed);
});

it('no message, log line or versions file has a value or its digest', async () => {
  const value = 'correct horse battery staple';
  await change('b', value);
  const versions = NODES.map((node) => readFileSync(fixture.pathOf(node, 'versions.json'), 'utf8'));
  const decoded = fixture.seen.map((text) =>
    Buffer.from(/"sealed":"([^"]*)/.exec(text)?.[1] ?? '', 'base64').toString(),
  );
  const digests = (['hex', 'base64'] as const).map((form) => createHash('sha256').update(value).digest(form));
  for (const form of [value, ...digests]) expect([...fixture.seen, ...decoded, ...versions].join()).not.toContain(form);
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
    fixture.stop('c');
    for (const value of changes) expect(await change('a', value)).toMatchObject({ changed: true, missingOn: ['c'] });
  }

  it('catches up from a node that did not take the request', async () => {
    await miss();
    fixture.stop('a');
    await fixture.start('c');
    expect(fixture.values()).toEqual(everywhere(last));
  });

  it('brings nothing back after it has restarted alone', async () => {
    await miss();
    fixture.stop('a', 'b');
    await fixture.start('c', 'b', 'a');
    await expectEverywhere(last);
  });

  it('brings nothing back from a backup', async () => {
    await miss();
    fixture.erase('c');
    fixture.writeByHand('c', 'first');
    await fixture.start('c');
    await expectEverywhere(last);
  });

  it('brings nothing back from an old image of its disk', async () => {
    const restore = fixture.image('c');
    for (const value of changes) await change('c', value);
    fixture.stop('c');
    restore();
    await fixture.start('c');
    await expectEverywhere(last);
  });
});

it('a returning node fetches the value without a request', async () => {
  fixture.stop('c');
  await change('a', 'second');
  vi.spyOn(fixture, 'settle').mockResolvedValueOnce();
  await fixture.start('c');
  await expect.poll(() => fixture.values(), { timeout: 30_000 }).toEqual(everywhere('second'));
});

it.each(['is new', 'has damaged versions'])('a host that %s gets all secrets, also the unused ones', async (kind) => {
  fixture.stop('c');
  for (let index = 0; index < 33; index++) await fixture.on('a').set(`s${index}`, `value ${index}`);
  if (kind === 'is new') fixture.erase('c');
  else writeFileSync(fixture.pathOf('c', 'versions.json'), '{"format":1,"secr');
  await fixture.start('c');
  await expectEverywhere('first');
  expect(fixture.values('s9')).toEqual(everywhere('value 9'));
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
    await fixture.partition('c');
    await change(earlier, 'more changes do not count');
    await change(earlier, lost);
    await fixture.on(earlier).set('other', 'kept');
    await change(later, kept);
    await fixture.partition();
    expect(fixture.values()).toEqual(everywhere(kept));
    for (const node of NODES)
      expect(fixture.problems(node)).toEqual([expect.stringContaining('could not reach each other')]);
    expect(await change('b', kept)).toMatchObject({ changed: true });
    await expectEverywhere(kept);
    expect(fixture.values('other')).toEqual(everywhere('kept'));
  });
});

it('a node whose clock is behind still replaces the versions that it knows', async () => {
  fixture.clockOffsetMs.b = -86_400_000;
  await change('b', 'second');
  await expectEverywhere('second');
});

it('concurrent changes end with one value', async () => {
  await Promise.all(NODES.map((node) => change(node, `from ${node}`)));
  await fixture.settle();
  expect(fixture.values()[0]).toMatch(/^from/);
  expect(new Set(fixture.values()).size).toBe(1);
});

it('a removed node that is still in the ring neither gets nor changes a secret', async () => {
  fixture.removed.add('c');
  await change('a', 'second');
  await fixture.settle();
  expect(fixture.values()).toEqual(['second', 'second', 'first']);
  await change('c', 'injected');
  await fixture.settle();
  expect(fixture.values()).toEqual(['second', 'second', 'injected']);
});

describe('if the only node with the value dies before the others have it', () => {
  beforeEach(async () => {
    fixture.onMessage = (sender, text) => text.includes('"isAnnouncement":true') && fixture.stop(sender);
    expect(await change('a', 'second')).toMatchObject({ missingOn: ['b', 'c'] });
    fixture.onMessage = () => {};
    await fixture.settle();
  });

  it('they warn, also after a restart, and fence with the older value', async () => {
    fixture.stop('b', 'c');
    await fixture.start('b', 'c');
    expect(fixture.problems('b')).toEqual([expect.stringMatching(/missing on b,.*No online node has the value/)]);
    expect(await fixture.on('b').read('bmc')).toBe('first');
    expect(fixture.seen).toContainEqual(expect.stringMatching(/^b .*warn.*using a secret whose current version/));
    await fixture.start('a');
    await expectEverywhere('second');
  });

  it('a node that is alone can set it again, and that value lasts', async () => {
    fixture.stop('c');
    await change('b', 'third');
    expect(fixture.problems('b')).toEqual([]);
    await fixture.start('a', 'c');
    await expectEverywhere('third');
  });
});

it('a value that is on its way is never reported as missing, even by a node that returns', async () => {
  fixture.stop('c');
  await change('a', 'second');
  await fixture.start('c');
  await expectEverywhere('second');
  expect(fixture.everReported).toEqual([]);
});

it('a node that cannot store the value is named, and gets it once it can', async () => {
  const obstacle = fixture.pathOf('c', 'secrets', 'bmc.new');
  mkdirSync(obstacle);
  await expect(change('c', 'refused')).rejects.toMatchObject({ code: 'NYX_HOST_SECRET_NOT_STORED' });
  await expectEverywhere('first');
  expect(await change('a', 'second')).toMatchObject({ missingOn: ['c'] });
  expect(NODES.flatMap(fixture.problems)).toEqual([expect.stringMatching(/missing on c,.*log of c/)]);
  expect(fixture.reported.get('c')).toMatchObject([{ nodes: ['c'] }]);
  rmSync(obstacle, { recursive: true });
  await fixture.on('c').check();
  expect(fixture.values()).toEqual(everywhere('second'));
  await expectEverywhere('second');
});

describe('a removal', () => {
  it('is refused while the secret is in use, or while that is unknown', async () => {
    fixture.uses.a = [POWER];
    fixture.uses.b = null;
    await expect(change('a', null)).rejects.toMatchObject({ code: 'NYX_HOST_SECRET_IN_USE', message: /power/ });
    await expect(change('b', null)).rejects.toMatchObject({ code: 'NYX_CLUSTER_NOT_READY' });
    expect(await change('a', 'second')).toMatchObject({ usedBy: [{ kind: 'fence-device', id: 'power' }] });
  });

  it('on a node with an older configuration leaves the file to the nodes that use it, with a warning', async () => {
    fixture.uses.a = [POWER];
    await change('c', null);
    expect(await fixture.on('a').read('bmc')).toBe('first');
    expect(fixture.problems('a')).toEqual([expect.stringContaining('was removed, but is still in use')]);
    fixture.uses.a = [];
    await fixture.on('a').check();
    await expectEverywhere(null);
  });

  it('can be repeated, and records nothing for an unknown name', async () => {
    await change('a', null);
    for (const name of ['bmc', 'typo']) expect(await fixture.on('b').remove(name)).toMatchObject({ changed: false });
    expect(await fixture.on('c').list()).toEqual([]);
    expect(fixture.seen.join()).not.toContain('typo');
  });
});

it('a file that was deleted by hand is missing until the next set', async () => {
  rmSync(fixture.pathOf('b', 'secrets', 'bmc'));
  await fixture.on('b').check();
  expect(fixture.problems('b')).toEqual([expect.stringMatching(/bmc is missing on b.*nyxctl secret set bmc/)]);
  await change('a', 'first');
  await expectEverywhere('first');
});

describe('a file that was written by hand', () => {
  it('is used on its node alone, with a warning, until the next set', async () => {
    fixture.writeByHand('b', 'edited');
    utimesSync(fixture.pathOf('b', 'secrets', 'bmc'), 1, 1);
    await fixture.on('b').check();
    fixture.stop('c');
    fixture.erase('c');
    await fixture.start('c');
    expect(fixture.values()).toEqual(['first', 'edited', 'first']);
    expect(fixture.problems('b')).toEqual([expect.stringContaining('by hand on b')]);
    expect(await change('a', 'first')).toMatchObject({ changed: true });
    await expectEverywhere('first');
  });

  it('after a removal stays, is listed, and can be removed', async () => {
    await change('a', null);
    fixture.writeByHand('b', 'local');
    await fixture.settle();
    expect(await fixture.on('a').list()).toEqual([{ name: 'bmc', changedAt: null, usedBy: [], missingOn: ['a', 'c'] }]);
    expect(NODES.flatMap(fixture.problems)).toEqual([]);
    expect(await change('a', null)).toMatchObject({ changed: true });
    await expectEverywhere(null);
  });
});

it('refuses the name of a temporary file', async () => {
  await expect(fixture.on('a').set('bmc.new', 'x')).rejects.toMatchObject({ code: 'NYX_HOST_SECRET_NOT_STORED' });
});

describe('a file that is not private', () => {
  async function codesAfter(mode: number): Promise<string[] | undefined> {
    chmodSync(fixture.pathOf('a', 'secrets', 'bmc'), mode);
    await fixture.on('a').check();
    return fixture.reported.get('a')?.map(({ code }) => code);
  }

  it('is reported and keeps working if others can read it, until the advised command has run', async () => {
    await fixture.on('a').set('chat', 'second');
    chmodSync(fixture.pathOf('a', 'secrets', 'chat'), 0o604);
    expect(await codesAfter(0o640)).toEqual(['NYX_HOST_SECRET_EXPOSED']);
    expect(await fixture.on('a').read('bmc')).toBe('first');
    const [problem = ''] = fixture.problems('a');
    expect(problem).toContain('on a: bmc and chat');
    execSync(problem.split('`')[1] ?? '');
    await fixture.on('a').check();
    await expectEverywhere('first');
  });

  it('keeps working in a directory that others can write', async () => {
    chmodSync(fixture.pathOf('a', 'secrets'), 0o777);
    expect(await codesAfter(0o600)).toEqual([]);
    expect(await fixture.on('a').read('bmc')).toBe('first');
  });

  it.skipIf(process.geteuid?.() !== 0)("can be changed in another user's directory", async () => {
    lchownSync(fixture.pathOf('a', 'secrets'), 65_534, 65_534);
    await change('a', 'second');
    await expectEverywhere('second');
  });

  /** Replaces the secret with a link to a private file, in a directory that everyone can write. */
  function plant(link: (target: string, path: string) => void): string {
    const [target, path] = [fixture.pathOf('a', 'other'), fixture.pathOf('a', 'secrets', 'bmc')];
    chmodSync(fixture.pathOf('a', 'secrets'), 0o777);
    writeFileSync(target, 'planted', { mode: 0o600 });
    rmSync(path);
    link(target, path);
    return path;
  }

  it.each([
    ['symbolic link', symlinkSync],
    ['hard link', linkSync],
    ['directory', (_: string, path: string) => mkdirSync(path)],
  ])('is refused if others can have made it a %s, until the advice is followed', async (_, link) => {
    plant(link);
    await expect(fixture.on('a').read('bmc')).rejects.toMatchObject({ code: 'NYX_HOST_SECRET_WRITABLE' });
    await fixture.on('a').check();
    const problem = fixture.problems('a').find((each) => each.includes('may have linked'));
    execSync(problem?.split('`')[1] ?? 'false');
    await change('a', 'second');
    await expectEverywhere('second');
  });

  it.skipIf(process.geteuid?.() !== 0)(
    "stays refused as another user's link after the directory is repaired",
    async () => {
      lchownSync(plant(symlinkSync), 65_534, 65_534);
      chmodSync(fixture.pathOf('a', 'secrets'), 0o700);
      await expect(fixture.on('a').read('bmc')).rejects.toMatchObject({ code: 'NYX_HOST_SECRET_WRITABLE' });
    },
  );

  it('is only missing if others can have linked its directory elsewhere, so that no advice touches the files there', async () => {
    const [secrets, other] = [fixture.pathOf('a', 'secrets'), fixture.pathOf('a', 'other')];
    mkdirSync(other);
    for (const name of ['bmc', 'ledger']) writeFileSync(`${other}/${name}`, 'data');
    rmSync(secrets, { recursive: true });
    symlinkSync(other, secrets);
    chmodSync(fixture.pathOf('a'), 0o777);
    await fixture.on('a').check();
    expect(fixture.problems('a')).toEqual([expect.stringContaining('the secret bmc is missing')]);
  });

  it('is reported, refused and sent to no node if others can write it, until the secret is set again', async () => {
    expect(await codesAfter(0o620)).toEqual(['NYX_HOST_SECRET_WRITABLE']);
    await expect(fixture.on('a').read('bmc')).rejects.toMatchObject({ code: 'NYX_HOST_SECRET_WRITABLE' });
    fixture.stop('b', 'c');
    fixture.erase('b');
    await fixture.start('b');
    expect(fixture.values()[1]).toBeNull();
    await fixture.start('c');
    await change('a', 'first');
    await expectEverywhere('first');
    expect(await fixture.on('a').read('bmc')).toBe('first');
  });
});

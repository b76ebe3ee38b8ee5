/**
 * This build reads the files of every earlier release as that release did. If a test fails, undo the change or migrate the
 * format: see docs/internals/stored-formats.md. A recording never changes.
 */
import { randomBytes, randomInt } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { StatusView } from '@nyx/contract';
import { STABLE_METRICS } from '@nyx/foundation/stable-interfaces';
import { describe, expect, it } from 'vitest';
import { Passwords } from '../../packages/api/src/access/passwords.ts';
import { digestOfSecret } from '../../packages/api/src/storage/list-file.ts';
import { metricsOf } from '../../packages/api/test/promtool.ts';
import { retiredKeysFile } from '../../packages/cli/src/changes/key-retirement.ts';
import { nyxctlFixture } from '../../packages/cli/test/nyxctl-fixture.ts';
import { cachingEnvironment } from '../../packages/crm/src/environment.ts';
import { ManagerCore } from '../../packages/crm/src/manager-core.ts';
import { savedStateIn } from '../../packages/report/src/archive.ts';
import { configurationIn, contentOf, type Format, READERS, stateIn, textIn } from './readers.ts';
import { useRecording } from './recording-fixture.ts';
import { NODES, PASSWORD, recordedReleases } from './recordings.ts';

/**
 * The services of 1.0.0-rc.4 that have another name since 1.0.0-rc.5. The changelog gives the upgrade step. No later
 * release may have an entry.
 */
const RENAMED_SINCE_RC_4 = new Map(['database', 'postgresql', 'mariadb', 'redis'].map((name) => [`${name}-ip`, name]));

/** Returns the names and labels of the stable metrics. */
const seriesIn = (metrics: string): string[] =>
  metrics
    .split('\n')
    .map((line) => line.slice(0, line.lastIndexOf(' ')))
    .filter((series) => STABLE_METRICS.includes(series.replace(/\{.*/, '')));

/** Returns the status of a manager that has just started from the recorded state. Only the ring knows the links. */
async function statusOf(root: string): Promise<StatusView> {
  const { cluster, nodes: roster, ports } = configurationIn(root);
  const file = { path: 'nyx.yaml', digest: null, document: null };
  const core = new ManagerCore({
    self: {
      name: NODES[0],
      id: 1,
      boot: '',
      roster,
      file,
      shared: {},
      twoNode: true,
      waitForAll: true,
      ringPort: ports.ring,
    },
    cluster,
    startId: 'test',
    environment: cachingEnvironment(),
    recovered: await stateIn(root),
    checkpoint: { note: null, state: null, operations: [], clockShiftMs: 0 },
    divergedDirectory: root,
  });
  const status = core.status();
  const recorded: StatusView = JSON.parse(textIn(root, 'status.json'));
  return {
    ...status,
    nodes: status.nodes.map((node, index) => ({ ...node, links: recorded.nodes[index]?.links ?? [] })),
  };
}

it('has the recordings of all releases', () => {
  expect(recordedReleases()).toEqual(['1.0.0-rc.4', '1.0.0-rc.5']);
});

describe.each(recordedReleases())('the files of %s', (release) => {
  const recording = useRecording(release);
  const nameOf = (service: string): string => (release === '1.0.0-rc.4' && RENAMED_SINCE_RC_4.get(service)) || service;
  const valuesIn = (root: string) => JSON.parse(textIn(root, 'values.json'));

  it.each((Object.keys(READERS) as Format[]).filter((format) => format !== 'the names of the services'))(
    'keep %s',
    async (format) => {
      const root = recording();
      expect(await contentOf(format, root)).toEqual(valuesIn(root)[format]);
    },
  );

  it('keep the names of the services', async () => {
    const root = recording();
    const recorded = Object.entries<string[]>(valuesIn(root)['the names of the services']);
    expect(await contentOf('the names of the services', root)).toEqual(
      Object.fromEntries(recorded.map(([file, services]) => [file, services.map(nameOf)])),
    );
  });

  it('keep the names and labels of the stable metrics', async () => {
    const root = recording();
    const recorded = seriesIn(textIn(root, 'metrics.txt')).map((series) =>
      series.replace(/(?<=service=")[^"]+/, nameOf),
    );
    expect(recorded).toContain('nyx_service_down{service="database"}');
    const current = new Set(seriesIn(await metricsOf(await statusOf(root))));
    expect(recorded.filter((series) => !current.has(series))).toEqual([]);
  });

  it('keep the passwords and tokens valid', async () => {
    const root = recording();
    const { users, grants } = (await stateIn(root)).committed;
    const alice = users.find(({ name }) => name === 'alice');
    expect(
      await new Passwords({ bytes: randomBytes, below: randomInt }).matches(PASSWORD, alice?.passwordDigest ?? null),
    ).toBe(true);
    const sha256 = digestOfSecret(textIn(root, 'token').trim());
    expect(grants?.tokens).toContainEqual(expect.objectContaining({ name: 'prometheus', sha256 }));
  });

  it('keep the key of a restored host retired', () => {
    const root = recording();
    const { path, text } = retiredKeysFile(textIn(root, 'restored/etc/nyx/cluster.key'));
    expect(textIn(root, join('restored', path))).toBe(text);
  });

  it('answer why from a support bundle', async ({ onTestFinished }) => {
    const [root, fixture] = [recording(), nyxctlFixture()];
    onTestFinished(() => fixture.remove());
    const report = ['--report', join(root, 'report.tar.gz'), '--json'];
    /** The wording and the scores may change. */
    const outcomeOf = (answer: string) =>
      JSON.parse(answer).members.map(
        ({ resource, currentRole, currentNodes, nextRole, nextNode, managed }: Record<string, unknown>) => ({
          resource,
          currentRole,
          currentNodes,
          nextRole,
          nextNode,
          managed,
        }),
      );
    for (const question of readdirSync(join(root, 'why'))) {
      const { code, stdout, stderr } = await fixture.ask('why', ...question.split(' '), ...report);
      expect({ code, stderr }, question).toEqual({ code: 0, stderr: '' });
      expect(outcomeOf(stdout), question).toEqual(outcomeOf(textIn(root, `why/${question}`)));
    }
    expect((await fixture.ask('why', 'idle', ...report)).stdout).toContain('not needed until April');
  });

  it('have the latest configuration in a support bundle', async () => {
    const { document } = await savedStateIn(readFileSync(join(recording(), 'report.tar.gz')), 'report.tar.gz');
    expect(document).toMatch(/locate: idle/);
  });
});

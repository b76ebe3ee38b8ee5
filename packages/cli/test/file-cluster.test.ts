/** Tests that `--cib` answers for the imported configuration, and that `what-if set` on a file uses the configuration's schema. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readConfiguration } from '@nyx/config';
import { Redactor } from '@nyx/config/redactor';
import { assumedModel } from '@nyx/crm/planning';
import { type OverrideModel, settle } from '@nyx/scheduler';
import { afterAll, describe, expect, it } from 'vitest';
import { savedState } from '../../report/src/saved-state.ts';
import { runHere } from './nyxctl-fixture.ts';
import { meta, primitive, type SmallCluster, smallCluster } from './questions/small-cluster.ts';
import { CIB, CONFIGURATION } from './sample-clusters.ts';

const directory = mkdtempSync(join(tmpdir(), 'nyx-files-'));
afterAll(() => rmSync(directory, { recursive: true }));

function ask(option: string, text: string, ...argv: string[]) {
  const path = join(directory, 'input');
  writeFileSync(path, text);
  return runHere(...argv, option, path);
}

/** Returns the saved state of a cluster that has settled with `document`. */
function report(document: string, overrides: readonly OverrideModel[] = []): string {
  const read = readConfiguration(document, 'test');
  if (!read.ok) throw new Error(read.errors[0]?.rendered);
  return savedState({ model: settle(assumedModel(read.configuration, 0, overrides)).model, document }, new Redactor());
}

const changesOf = async (option: string, text: string, ...assumptions: string[]): Promise<readonly string[]> =>
  JSON.parse((await ask(option, text, 'what-if', ...assumptions, '--json')).stdout).changes;

describe.each([
  ['--cib', CIB],
  ['--report', report(CONFIGURATION)],
])('what-if set with %s', (option, text) => {
  it('takes the settings of nyx.yaml, and keeps the state in the file', async () => {
    expect(await changesOf(option, text, 'set service stickiness=must')).toEqual([]);
    expect(await changesOf(option, text, 'set web target-role=Stopped')).toEqual(['stop web on east']);
    expect(await changesOf(option, text, 'set web parameters.fake=1')).toEqual(['restart web on east']);
    expect(await changesOf(option, text, 'set cluster maintenance=true', 'node east standby')).toEqual([]);
  });

  it.each([
    ['set web stickiness=plenty', 'the assumed configuration is not valid'],
    ['set web resource-stickiness=5', 'web has no setting or parameter "resource-stickiness"'],
    ['set cluster options.without-quorum=halt', 'the assumed configuration is not valid'],
    ['set cluster priority-fencing-delay=10s', 'what-if cannot set "priority-fencing-delay"'],
  ])('refuses %s', async (assumption, words) => {
    expect(await ask(option, text, 'what-if', assumption)).toMatchObject({
      stdout: '',
      stderr: expect.stringContaining(words),
    });
  });
});

it('lets an assumed setting replace the command that has stopped a group in a report', async () => {
  const stop = { kind: 'stop', node: null, resource: 'service', at: '', by: 'root', reason: '' } as const;
  const changes = await changesOf('--report', report(CONFIGURATION, [stop]), 'set service target-role=Started');
  expect(changes).toEqual(['start disk on east', 'start web on east']);
});

describe('--cib', () => {
  const web = primitive('web');
  const cib = (parts: Partial<SmallCluster>): string =>
    smallCluster({ nodes: { alpha: {}, beta: {} }, resources: web, runs: { web: ['alpha'] }, ...parts });
  const group = `<group id="g">${web}</group>`;

  it.each<[string, Partial<SmallCluster>]>([
    ['option shutdown-lock', { options: { 'shutdown-lock': 'true' } }],
    ['option stop-orphan-resources', { options: { 'stop-orphan-resources': 'false' } }],
    ['option node-pending-timeout', { options: { 'node-pending-timeout': '2h' } }],
    ['meta allow-unhealthy-nodes', { defaults: { 'allow-unhealthy-nodes': 'true' } }],
    ['meta migration-threshold', { defaults: { 'migration-threshold': '0' } }],
    ['meta retry', { defaults: { retry: 'false' } }],
    ['"collocated=false" is ignored', { resources: group, defaults: { collocated: 'false' } }],
    ['"ordered=false" is ignored', { resources: group, defaults: { ordered: 'false' } }],
    ['<bundle> shop', { resources: `${web}<bundle id="shop"><podman image="shop"/></bundle>` }],
    ['wbe does not exist', { constraints: '<rsc_location id="l" rsc="wbe" node="beta" score="-INFINITY"/>' }],
  ])('answers, and names what the import leaves out: %s', async (words, parts) => {
    expect(await ask('--cib', cib(parts), 'why', 'web')).toMatchObject({
      code: 0,
      stderr: expect.stringContaining(words),
    });
  });

  it("keeps DRBD's temporary ban, which is not part of the configuration", async () => {
    const text = cib({
      nodes: { alpha: { state: 'left' }, beta: { attributes: { 'master-db': '100' } } },
      resources: `<clone id="db-clone">${meta('db-clone', { promotable: 'true' })}${primitive('db')}</clone>`,
      runs: { db: ['beta'] },
      constraints: `<rsc_location id="drbd-fence-by-handler-r0" rsc="db-clone"><rule id="r" role="Promoted" score="-INFINITY">
        <expression id="e" attribute="#uname" operation="ne" value="alpha"/></rule></rsc_location>`,
    });
    expect((await ask('--cib', text, 'why', 'db-clone', 'beta', '--role', 'promoted')).stdout).toContain(
      'db will not be promoted on beta',
    );
  });

  it('refuses a CIB whose import is not a valid configuration', async () => {
    const nodes = Object.fromEntries(Array.from({ length: 17 }, (_, index) => [`n${index}`, {}]));
    expect(await ask('--cib', cib({ nodes }), 'what-if')).toMatchObject({
      stdout: '',
      stderr: expect.stringContaining('the imported configuration'),
    });
  });
});

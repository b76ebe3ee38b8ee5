/** Tests the import's comparison of placements with the real `crm_simulate`, and with one that is missing or broken. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { compareFailures, importCluster } from '@nyx/import';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { crmSimulate, type SimulatorOptions } from '../src/pacemaker/crm-simulate.ts';
import { shortImportLines } from '../src/screens/import-lines.ts';
import { plainStyles } from '../src/terminal/terminal.ts';
import { type NyxctlFixture, nyxctlFixture } from './nyxctl-fixture.ts';

const COROSYNC = readFileSync(join(import.meta.dirname, 'import', 'corosync.conf'), 'utf8');
const SAME = 'Nyx places every resource on the same node as Pacemaker';
/** 10:00 in Tokyo. */
const NOW_MS = Date.parse('2030-01-31T01:00Z');
const TOKYO_MS = 9 * 3_600_000;

let fixture: NyxctlFixture;
beforeEach(() => {
  fixture = nyxctlFixture();
});
afterEach(() => fixture.remove());

const dummy = (id: string, content = ''): string =>
  `<primitive id="${id}" class="ocf" provider="heartbeat" type="Dummy">${content}</primitive>`;
const pair = (set: string, name: string, value: string): string =>
  `<${set} id="${set}"><nvpair id="${name}" name="${name}" value="${value}"/></${set}>`;
const APP = dummy('app', pair('instance_attributes', 'password', 'geheim'));
const online = (id: number, name: string): string =>
  `<node_state id="${id}" uname="${name}" in_ccm="true" crmd="online" join="member" expected="member"/>`;
const banWhile = (expression: string): string =>
  `<rsc_location id="l" rsc="app"><rule id="r" score="-INFINITY">${expression}</rule></rsc_location>`;
const OFFICE_HOURS = banWhile(
  '<date_expression id="d" operation="date_spec"><date_spec id="s" hours="9-16"/></date_expression>',
);

interface Scene extends Partial<SimulatorOptions> {
  readonly resources?: string;
  readonly constraints?: string;
  readonly status?: string;
  readonly corosync?: string;
  /** The zone that the import is given. Pacemaker always runs in Tokyo. */
  readonly zone?: string;
}

async function reportOf(scene: Scene): Promise<string> {
  const {
    resources = APP,
    constraints = '',
    status = '',
    corosync = COROSYNC,
    zone = 'Asia/Tokyo',
    ...options
  } = scene;
  const cib = `<cib have-quorum="0" validate-with="pacemaker-3.0" epoch="1" num_updates="0" admin_epoch="0"><configuration>
    <crm_config>${pair('cluster_property_set', 'stonith-enabled', 'false')}</crm_config>
    <nodes><node id="1" uname="alpha"/><node id="2" uname="beta_2"/></nodes>
    <resources>${resources}</resources><constraints>${constraints}</constraints></configuration><status>${status}</status></cib>`;
  const files = { cib, corosync: corosync.replace('name: beta', 'name: beta_2') };
  const timeZone = { name: zone, assumed: false };
  const imported = importCluster({ ...files, beside: false, nowMs: NOW_MS, timeZone });
  const simulate = crmSimulate({ nowMs: NOW_MS, utcOffsetMs: TOKYO_MS, ...options });
  const failures = imported.compared && (await compareFailures(imported.compared, simulate));
  return shortImportLines({ imported, failures, directory: 'new' }, plainStyles).join('\n');
}

function programThat(script: string): string {
  const program = join(fixture.directory, 'crm_simulate');
  writeFileSync(program, `#!/bin/sh\n${script}\n`, { mode: 0o700 });
  return program;
}

describe.skipIf(!existsSync('/usr/sbin/crm_simulate'))('with crm_simulate', () => {
  it.each<[string, Scene]>([
    ['office hours', { constraints: OFFICE_HOURS }],
    ['a running cluster without quorum', { status: online(1, 'alpha') + online(2, 'beta_2') }],
    ['a local date', { constraints: banWhile('<date_expression id="d" operation="gt" start="2030-01-31 09:30:00"/>') }],
    [
      'a clone, and a preference for a renamed node',
      {
        resources: `${APP}<clone id="all">${dummy('each')}</clone>`,
        constraints: '<rsc_location id="l" rsc="app" node="beta_2" score="10"/>',
      },
    ],
  ])('finds the same placement for %s', async (_, scene) => {
    expect(await reportOf(scene)).toContain(`In 3 simulated cases, ${SAME}`);
  });

  it('compares all cases if a node event cuts the output short, as in Pacemaker 3.0.0', async () => {
    const program = programThat(`case "$*" in
      *--node-*) /usr/sbin/crm_simulate "$@" >/dev/null && echo '<pacemaker-result><modifications/></pacemaker-result>' ;;
      *) exec /usr/sbin/crm_simulate "$@" ;;
    esac`);
    expect(await reportOf({ program })).toMatch(new RegExp(`In 3 simulated cases.*${SAME}`));
  });

  it('finds a rule that Nyx reads differently', async () => {
    const report = await reportOf({ constraints: OFFICE_HOURS, zone: 'UTC' });
    expect(report).toContain('now: app: alpha with Nyx, nowhere with Pacemaker');
    expect(report).toContain('without alpha: app: beta-2 with Nyx, nowhere with Pacemaker');
  });

  it('does not report the same placement if the import is blocked', async () => {
    const report = await reportOf({ corosync: COROSYNC.replace('two_node: 1', 'device {\nmodel: net\n}') });
    expect(report).toContain('The import is blocked');
    expect(report).not.toMatch(/simulated cases|not compared/);
  });

  it('names the cause if the CIB comes from a newer Pacemaker', async () => {
    const program = programThat(
      `sed 's/<cib /&crm_feature_set="9.0.0" /' >newer.xml; exec /usr/sbin/crm_simulate "$@" <newer.xml`,
    );
    expect(await reportOf({ program })).toContain('newer Pacemaker');
  });

  it('compares nothing if Pacemaker rejects the CIB', async () => {
    const report = await reportOf({ resources: APP.replace('<primitive', '<primitive color="red"') });
    expect(report).toContain('Placement was not compared with Pacemaker\n  crm_simulate failed');
  });
});

it.each<[string, () => Scene]>([
  ['is not installed', () => ({ program: join(fixture.directory, 'missing') })],
  ['did not finish within 0.1 s', () => ({ program: programThat('exec sleep 600'), limitMs: 100 })],
  ['failed (3)', () => ({ program: programThat('cat >&2; exit 3') })],
])('claims nothing, and shows no password, if crm_simulate %s', async (problem, scene) => {
  const report = await reportOf(scene());
  expect(report).toContain('Placement was not compared with Pacemaker');
  expect(report).toContain(problem);
  expect(report).not.toMatch(new RegExp(`${SAME}|geheim`));
});

it('ends with the risks, and the first is that fencing is disabled', async () => {
  expect(await reportOf({ program: join(fixture.directory, 'missing') })).toMatch(
    /\nRisks\n {2}Fencing is disabled.*(\n {2}.*)+$/,
  );
});

it('gives crm_simulate no password in its arguments, and a private directory that is removed afterward', async () => {
  const seen = join(fixture.directory, 'seen');
  await reportOf({ program: programThat(`{ stat -c '%n %a' "$CIB_shadow_dir" "$PWD"; echo "$@"; env; } >${seen}`) });
  const text = readFileSync(seen, 'utf8');
  const [, directory = ''] = /^(\S+) 700\n\1 700\n/.exec(text) ?? [];
  expect(directory).toContain('nyx-import-');
  expect(existsSync(directory)).toBe(false);
  expect(text).not.toContain('geheim');
});

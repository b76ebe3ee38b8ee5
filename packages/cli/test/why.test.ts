/** Tests the output and errors of `why`, `why-not` and `what-if`, on files and on a live cluster. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { statuses } from '@nyx/api/testing';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type NyxctlFixture, nyxctlFixture, runHere, timeless } from './nyxctl-fixture.ts';
import { CIB, CIB_NOTE, CONFIGURATION } from './sample-clusters.ts';

const PREFERRED = '<rsc_location id="prefer-west" rsc="service" node="west" score="50"/>';
const FAILED = `<lrm_rsc_op id="web_monitor_10000" operation="monitor" interval="10000" call-id="3" rc-code="7"
  op-status="0" transition-key="1:1:0:a"/></lrm_resource><lrm_resource id="power"`;

let fixture: NyxctlFixture;
const files = { plain: '', preferring: '', failed: '', fenced: '', draft: '' };
beforeAll(() => {
  fixture = nyxctlFixture();
  const write = (name: string, text: string): string => {
    const path = join(fixture.directory, name);
    writeFileSync(path, text);
    return path;
  };
  files.plain = write('cib.xml', CIB);
  files.preferring = write('preferring.xml', CIB.replace('<constraints/>', `<constraints>${PREFERRED}</constraints>`));
  files.failed = write('failed.xml', CIB.replace('</lrm_resource><lrm_resource id="power"', FAILED));
  files.fenced = write('fenced.xml', CIB.replace('in_ccm="true" crmd="online"', 'in_ccm="false" crmd="offline"'));
  files.draft = write('draft.yaml', CONFIGURATION);
});
afterAll(() => fixture.remove());

describe('on a file', () => {
  it.each([
    ['why-move', () => ['why', 'service', '--cib', files.preferring]],
    ['why-stay', () => ['why', 'service', '--cib', files.plain]],
    ['why-recover', () => ['why', 'web', '--actions', '--cib', files.failed]],
    ['why-fenced', () => ['why', 'service', '--cib', files.fenced]],
    ['why-draft', () => ['why', 'service', '--config', files.draft]],
    ['why-not', () => ['why', 'service', 'west', '--cib', files.plain]],
    ['why-not-member', () => ['why', 'web', 'west', '--cib', files.plain]],
    ['why-not-there', () => ['why', 'service', 'east', '--cib', files.plain]],
    ['what-if-lost', () => ['what-if', 'node', 'east', 'lost', '--cib', files.plain]],
    ['what-if-removed', () => ['what-if', 'remove constraint prefer-west', '--cib', files.preferring]],
    ['what-if-both', () => ['what-if', 'node east standby and node west standby', '--cib', files.plain]],
    ['what-if-no-quorum', () => ['what-if', 'quorum', 'lost', '--cib', files.plain]],
    ['what-if-nothing', () => ['what-if', 'set', 'web', 'priority=5', '--cib', files.plain]],
  ])('%s', async (name, argv) => {
    const { code, stdout, stderr } = await runHere(...argv());
    expect([code, stderr]).toEqual([0, name === 'why-draft' ? '' : CIB_NOTE]);
    await expect(timeless(stdout, fixture)).toMatchFileSnapshot(`golden/${name}.txt`);
  });

  it('prints the whole answer as JSON', async () => {
    const { stdout } = await runHere('why', 'service', '--cib', files.preferring, '--json');
    const { reasons, suggestion, members } = JSON.parse(stdout);
    expect(reasons[0]).toEqual({ sentence: 'constraint prefer-west prefers west for service (50)', depth: 0 });
    expect(suggestion).toMatchObject({ assumption: 'set service stickiness=51' });
    expect(members[0].candidates[0]).toMatchObject({ node: 'west', verdict: 'chosen', score: 50 });
  });
});

describe('a live cluster', () => {
  it('is queried through its API', async () => {
    await fixture.startApi();
    for (const [name, argv] of [
      ['why-live', ['why', 'res_ip']],
      ['why-not-live', ['why', 'res_ip', 'nyx-secondary']],
      ['what-if-live', ['what-if', 'node', 'nyx-primary', 'lost']],
    ] as const) {
      const { code, stdout, stderr } = await fixture.ask(...argv);
      expect([code, stderr]).toEqual([0, '']);
      await expect(timeless(stdout, fixture)).toMatchFileSnapshot(`golden/${name}.txt`);
    }
  });

  it('warns that a node that cannot be fenced would not fail over', async () => {
    const why = 'power-primary cannot power off nyx-primary';
    fixture.service.show({
      takeoverGaps: [{ node: 'nyx-primary', resources: ['nyx-service'], why, uncertain: false }],
    });
    const { stdout } = await fixture.ask('what-if', 'node', 'nyx-primary', 'lost');
    fixture.service.show({ takeoverGaps: [] });
    expect(stdout.replace(/\s+/g, ' ')).toContain(`nyx-service would not fail over: ${why}.`);
  });

  it.each([
    [false, 'but would not fail over now'],
    [true, 'and its failover is uncertain'],
  ])('follows the status about a failover: uncertain %s', async (uncertain, outlook) => {
    const gap = { node: 'nyx-primary', resources: ['nyx-service'], why: 'a reason', uncertain };
    fixture.service.show({ takeoverGaps: [gap] });
    const { stdout } = await fixture.ask('why', 'res_ip');
    fixture.service.show({ takeoverGaps: [] });
    expect(stdout).toContain(`res_ip runs on nyx-primary, ${outlook}: a reason.`);
  });

  it('reports when a resource moved, and the root cause', async () => {
    const lost = fixture.service.append('node-lost', 'nyx-secondary stopped answering');
    const fenced = fixture.service.append('fencing-succeeded', 'nyx-secondary was fenced', { cause: lost.seq });
    const data = { from: 'nyx-secondary', to: 'nyx-primary', originSeq: lost.seq };
    fixture.service.append('failover', 'res_ip runs on nyx-primary now', {
      resource: 'res_ip',
      cause: fenced.seq,
      data,
    });
    const { stdout } = await fixture.ask('why', 'res_ip');
    expect(stdout).toMatch(/Moved from nyx-secondary at .*:\snyx-secondary\sstopped\sanswering\./);
  });

  it('does not quote the previous failover during an outage', async () => {
    const { resources } = statuses.healthyStatus();
    fixture.service.show({ resources: resources.map((each) => ({ ...each, state: 'unknown' })) });
    const { stdout } = await fixture.ask('why', 'res_ip');
    fixture.service.show({ resources });
    expect(stdout).not.toContain('Moved from');
  });

  it('reports a later restart on the same node instead of the move', async () => {
    const { seq: cause } = fixture.service.append('quorum', 'a reboot');
    const start = { resource: 'res_ip', node: 'nyx-primary', cause, data: { operation: 'start', originSeq: cause } };
    fixture.service.append('operation-finished', 'start of res_ip on nyx-primary done', start);
    const { stdout } = await fixture.ask('why', 'res_ip');
    expect(stdout).toMatch(/res_ip was last started at .*: a reboot\./);
    expect(stdout).not.toContain('Moved from');
  });

  it('rejects unknown input and suggests a similar name', async () => {
    const unknown = await fixture.ask('why', 'res_pi');
    expect(unknown.code).toBe(4);
    expect(unknown.stderr).toContain('Did you mean "res_ip"?');
    const unclear = await fixture.ask('what-if', 'the', 'moon', 'falls');
    expect(unclear.code).toBe(4);
    expect(unclear.stderr).toContain('"the moon falls" is not a valid assumption');
  });
});

describe('invalid input is rejected with a clear message', () => {
  it.each([
    [['why', 'wbe'], 'Did you mean "web"?'],
    [['why', 'web', 'wst'], 'Did you mean "west"?'],
    [['why', 'web', 'west', '--role', 'king'], 'Use --role promoted'],
    [['what-if', 'node', 'east', 'lots'], 'Did you mean "lost"?'],
    [['what-if', 'remove', 'constraint', 'x'], 'none is configured'],
  ])('%j', async (argv, words) => {
    const { code, stdout, stderr } = await runHere(...argv, '--cib', files.plain);
    expect(code).not.toBe(0);
    expect(stdout).toBe('');
    expect(stderr).toContain(words);
  });
});

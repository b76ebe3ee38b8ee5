import { readFileSync, writeFileSync } from 'node:fs';
import { afterEach, describe, expect, it } from 'vitest';
import { GROUP, document as twoNodes } from '../core/two-nodes.ts';
import { ManagerFixture, reached } from './managers-on-rings.ts';

/** The simulated fence devices act at once. Without `power_timeout`, the first failover would wait 20 s for them. */
const document = (): string => twoNodes().replaceAll('targets:', 'parameters: { power_timeout: 1 }, targets:');

const fixtures: ManagerFixture[] = [];

afterEach(async () => {
  for (const fixture of fixtures.splice(0)) await fixture.close();
});

const settled = (fixture: ManagerFixture): boolean =>
  [...fixture.nodes.values()].every((node) => node.ring === null || node.manager?.status().settled === true);

async function started(): Promise<ManagerFixture> {
  const fixture = new ManagerFixture(['alpha', 'beta'], document());
  fixtures.push(fixture);
  await Promise.all([fixture.boot('alpha'), fixture.boot('beta')]);
  await reached(
    () => settled(fixture) && GROUP.every((resource) => fixture.placesOf(resource).length === 1),
    () => fixture.describe(),
  );
  return fixture;
}

const runsOn = (fixture: ManagerFixture, name: string): boolean =>
  GROUP.every((resource) => fixture.placesOf(resource).join() === name);

describe('managers on real rings', () => {
  it('create the cluster, run the group on one node, and fail it over after fencing a dead node', async () => {
    const fixture = await started();
    expect(runsOn(fixture, 'alpha')).toBe(true);
    await fixture.kill('alpha');
    await reached(
      () => runsOn(fixture, 'beta') && settled(fixture),
      () => fixture.describe(),
    );
    expect(fixture.fenced).toEqual(['alpha']);
    const lost = fixture
      .manager('beta')
      .eventsAfter(0)
      .findLast((entry) => entry.kind === 'node-lost');
    expect(lost?.data.silentMs).toBeGreaterThan(0);
    await fixture.boot('alpha');
    await reached(
      () =>
        fixture
          .manager('alpha')
          .status()
          .nodes.every((node) => node.state === 'online') && settled(fixture),
      () => fixture.describe(),
    );
    expect(runsOn(fixture, 'beta')).toBe(true);
  });

  it('a killed manager restarts and adopts the running resources without disturbing them', async () => {
    const fixture = await started();
    const before = fixture.node('alpha').executor.requests.length;
    await fixture.killManager('alpha');
    expect(before).toBeGreaterThan(0);
    await fixture.startManager('alpha');
    await reached(
      () => settled(fixture) && fixture.manager('alpha').status().manager.state === 'member',
      () => fixture.describe(),
    );
    expect(runsOn(fixture, 'alpha')).toBe(true);
    expect(fixture.node('alpha').executor.requests.map((request) => request.action)).not.toContain('start');
    expect(fixture.manager('beta').status().dc).toBe('beta');
  });

  it('any member accepts a command and reports which resources moved', async () => {
    const fixture = await started();
    const command = { type: 'standby' as const, nodes: ['alpha'], stopServices: false };
    const acceptance = await fixture.manager('beta').submit(command);
    expect(acceptance.version).toBe(2);
    const outcome = await fixture.manager('beta').settle(command, acceptance, 20_000);
    expect(outcome.settled).toBe(true);
    expect(outcome.moved.map((move) => `${move.resource} ${move.from} ${move.to}`)).toEqual(
      GROUP.map((resource) => `${resource} alpha beta`),
    );
    await expect(
      fixture.manager('alpha').submit({ type: 'fence', node: 'beta', confirm: 'alpha' }),
    ).rejects.toMatchObject({
      code: 'NYX_CLUSTER_CONFIRMATION',
    });
  });

  it('any member answers why, why-not and what-if queries without changing the cluster', async () => {
    const fixture = await started();
    const [resource = ''] = GROUP;
    await fixture.manager('alpha').submit({ type: 'standby', nodes: ['alpha'], stopServices: false });
    await reached(
      () => runsOn(fixture, 'beta') && settled(fixture),
      () => fixture.describe(),
    );
    const before = fixture.manager('beta').status().lastEvent;
    const { reasons, assigned } = await fixture.manager('beta').whyNot(resource, 'alpha', null, 'a test');
    expect(assigned).toBe(false);
    expect(reasons.map(({ sentence }) => sentence)).toEqual(['alpha is in standby']);
    expect((await fixture.manager('alpha').why(resource, 'a test')).sentence).toBe(
      `${resource} runs on beta, and cannot fail over to any other node`,
    );
    const { differences } = await fixture
      .manager('beta')
      .whatIf(['node alpha unstandby', 'node beta standby'], 'a test');
    expect(differences).toMatchObject([{ before: 'on beta', after: 'on alpha' }]);
    await expect(fixture.manager('beta').why('nothing', 'a test')).rejects.toMatchObject({
      code: 'NYX_CLUSTER_UNKNOWN_RESOURCE',
    });
    expect(fixture.manager('beta').status().lastEvent).toBe(before);
  });

  it('local files follow the current configuration, and an edited file causes a warning until it matches', async () => {
    const fixture = await started();
    const own = `${document()}\ndefaults: { stickiness: 3 }\n`;
    const commented = `# mine\n${document()}`;
    writeFileSync(fixture.fileOf('alpha'), own);
    writeFileSync(fixture.fileOf('beta'), commented);
    const changed = `${document()}\ndefaults: { stickiness: 7 }\n`;
    await fixture.manager('alpha').submit({ type: 'configure', document: changed, origin: 'a test' });
    const warned = (): readonly string[] =>
      ['alpha', 'beta'].filter((name) =>
        fixture
          .manager('alpha')
          .status()
          .verdict.problems.some(
            ({ code, summary }) => code === 'NYX_CLUSTER_FILE_DIFFERS' && summary.startsWith(fixture.fileOf(name)),
          ),
      );
    // Wait until only alpha, whose file has a real edit, has a warning. Beta's file is updated automatically and must
    // not cause one.
    await reached(
      () => warned().join() === 'alpha' && readFileSync(fixture.fileOf('beta'), 'utf8') === changed,
      () => fixture.describe(),
      50_000,
    );
    expect(readFileSync(`${fixture.fileOf('beta')}.before`, 'utf8')).toBe(commented);
    expect(readFileSync(fixture.fileOf('alpha'), 'utf8')).toBe(own);
    writeFileSync(fixture.fileOf('alpha'), `# the same\n${changed}`);
    await reached(
      () => warned().length === 0,
      () => fixture.describe(),
      50_000,
    );
  });

  it('a join changes nothing while the ring of a peer must restart first', async () => {
    const fixture = await started();
    const alpha = fixture.manager('alpha');
    const pending = { code: 'NYX_CLUSTER_SETTINGS_PENDING', remedy: 'Restart nyxd on beta.' } as const;
    fixture.manager('beta').reportProblems('test', [{ ...pending, message: 'timing is pending', nodes: ['beta'] }]);
    await reached(
      () => alpha.status().verdict.problems.some(({ code }) => code === pending.code),
      () => fixture.describe(),
    );
    const joining = alpha.admit(
      { name: 'gamma', addresses: ['10.1.0.3/24', '10.2.0.3/24'] },
      { by: 'root', reason: '' },
    );
    await expect(joining).rejects.toMatchObject({ ...pending, remedy: expect.stringContaining(pending.remedy) });
    expect(alpha.status().configuration.version).toBe(1);
  });

  it('a node that shuts down gracefully moves its service first and is not fenced', async () => {
    const fixture = await started();
    const { ended } = fixture.manager('alpha');
    await fixture.manager('alpha').submit({ type: 'leave', stopServices: false });
    expect((await ended).kind).toBe('left');
    const status = () => fixture.manager('beta').status();
    await reached(
      () => runsOn(fixture, 'beta') && status().settled && status().nodes[0]?.state === 'left',
      () => fixture.describe(),
    );
    expect(fixture.fenced).toEqual([]);
  });
});

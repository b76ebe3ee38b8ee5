/** Tests that the status names the cause that an operator must remove, and names it once. */
import { describe, expect, it } from 'vitest';
import { document } from './documents.ts';
import { Scene } from './scene.ts';

const NODES = ['node-1', 'node-2'];
const problemsOf = (scene: Scene) => scene.core('node-2').status().verdict.problems;

describe('a missing secret', () => {
  /** Reports what the store of the secrets would. */
  function setMissing(scene: Scene, nodes: readonly string[]): void {
    for (const node of NODES) {
      const host = scene.host(node);
      const isMissing = nodes.includes(node);
      const problem = {
        code: 'NYX_HOST_SECRET_MISSING',
        message: node,
        remedy: 'Set it.',
        nodes: [node],
        subject: 'key',
      };
      host.missingSecrets[isMissing ? 'add' : 'delete']('key');
      host.manager?.take({ type: 'problems', source: 'secrets', problems: isMissing ? [problem] : [] });
    }
  }

  const ONE_ALERT_AND_ITS_END = [
    expect.stringContaining('The secret key is missing'),
    expect.stringMatching(/^Resolved: The secret key is missing/),
  ];

  it('of the fence devices is one problem with one alert', () => {
    let works = true;
    const text = document().replaceAll('power_timeout: 3', 'power_timeout: 3, password: { secret: key }');
    const scene = Scene.started({ document: text, deviceWorks: () => works });
    works = false;
    setMissing(scene, NODES);
    scene.runFor(200_000);
    expect(problemsOf(scene)).toMatchObject([
      {
        state: 'no-redundancy',
        summary: 'The secret key is missing on node-1 and node-2.',
        cause: expect.stringMatching(/power-1 is not working.*no other node takes over.*power-2 is not working/),
        nextStep: { text: 'Set it.' },
      },
    ]);
    works = true;
    setMissing(scene, []);
    scene.runFor(3000);
    expect(problemsOf(scene)).toEqual([]);
    scene.runFor(200_000);
    expect(scene.alerts).toEqual(ONE_ALERT_AND_ITS_END);
  });

  it('is to be set only after the repair of a directory that others control', () => {
    const scene = Scene.started();
    const problem = { code: 'NYX_HOST_DIRECTORY_WRITABLE', message: 'linked', remedy: 'Remove it.', nodes: ['node-1'] };
    scene.host('node-1').manager?.take({ type: 'problems', source: 'directories', problems: [problem] });
    setMissing(scene, ['node-1']);
    scene.runFor(3000);
    expect(problemsOf(scene).map(({ nextStep }) => nextStep?.text)).toContain(
      'First solve this problem: linked. Set it.',
    );
  });

  it('does not hide the failure of a device that its node never uses', () => {
    const text = document().replaceAll('power_timeout: 3', 'power_timeout: 3, password: { secret: key }');
    const scene = Scene.started({ document: text, deviceWorks: (target) => target !== 'node-1' });
    setMissing(scene, ['node-1']);
    scene.runFor(10_000);
    expect(problemsOf(scene).map(({ code }) => code)).toEqual(['NYX_CLUSTER_FENCING_FAILS', 'NYX_HOST_SECRET_MISSING']);
  });

  it.each([[['node-1']], [['node-2']], [NODES]])('of a resource is one problem with one alert: on %s', (nodes) => {
    const text = document().replace(/(web: \{ agent: "[^"]+")/, '$1, parameters: { token: { secret: key } }');
    const scene = Scene.started({ document: text });
    setMissing(scene, nodes);
    scene.ask('node-2', { type: 'cleanup', resource: 'web', node: null });
    scene.runFor(200_000);
    expect(problemsOf(scene)).toMatchObject([
      { code: 'NYX_HOST_SECRET_MISSING', nodes, cause: expect.stringContaining('cannot launch') },
    ]);
    setMissing(scene, []);
    scene.runFor(100_000);
    expect(scene.alerts).toEqual(ONE_ALERT_AND_ITS_END);
  });
});

describe('a secret that two fence devices share', () => {
  const shared = document().replaceAll('power_timeout: 3', 'power_timeout: 3, password: { secret: key }');

  it('is named by the device that fails because a node refuses its file', () => {
    const scene = Scene.started({ document: shared, deviceWorks: () => false });
    const problem = {
      code: 'NYX_HOST_SECRET_WRITABLE',
      message: 'refused',
      remedy: 'Restrict it.',
      subject: 'chat key',
    };
    scene
      .host('node-1')
      .manager?.take({ type: 'problems', source: 'secrets', problems: [{ ...problem, nodes: ['node-1'] }] });
    scene.runFor(10_000);
    expect(problemsOf(scene).filter(({ code }) => code === 'NYX_CLUSTER_FENCING_FAILS')).toMatchObject([
      { nodes: ['node-1'], nextStep: { text: expect.stringMatching(/^Repair the fence device/) } },
      { nodes: ['node-2'], nextStep: { text: 'First solve this problem: refused.' } },
    ]);
  });

  it('is checked at once after a change, and is not to be changed while it works for one of them', () => {
    let broken: readonly string[] = [];
    const scene = Scene.started({ document: shared, deviceWorks: (target) => !broken.includes(target) });
    scene.runFor(10_000);
    const adviceAfterChange = (...unreachable: readonly string[]) => {
      broken = unreachable;
      for (const node of NODES) scene.host(node).manager?.take({ type: 'device-secret-changed' });
      scene.runFor(3000);
      return problemsOf(scene).map(({ nextStep }) => nextStep?.text);
    };
    expect(adviceAfterChange('node-1')).toEqual([
      expect.stringMatching(/Do not change the secret key, which works for power-2.*{ secret: power-1-password }/),
    ]);
    expect(adviceAfterChange(...NODES).join()).toMatch(/^Repair the fence device(?!.*Do not change)/);
  });

  it('is the only setting that a blocked failover offers to change', () => {
    const scene = Scene.started({ document: shared, deviceWorks: (target) => target !== 'node-1' });
    scene.runFor(10_000);
    scene.kill('node-1');
    scene.runFor(60_000);
    const advice = JSON.stringify(scene.core('node-2').status().verdict);
    expect(advice).toContain('nyxctl secret set key');
    expect(advice).toContain('also changes it for');
    expect(advice).not.toContain('fence-device set');
  });
});

describe('a ban that prevents a failover', () => {
  const banned = (avoid: string): string =>
    document(`constraints:\n  - { locate: service, avoid: ${avoid}, score: must }\n`);
  const BAN = 'service is banned from node-2, so it cannot fail over to that node.';

  it.each([
    ['node-2', 'nyxctl unban service node-2'],
    ['node != node-1', 'nyxctl config edit'],
  ])('is a problem while the service runs, and while it cannot start: avoid %s', (avoid, command) => {
    let exitCode = 0;
    const scene = Scene.started({
      document: banned(avoid),
      agent: ({ resource, operation }) => (resource === 'web' && operation === 'start' ? { exitCode } : null),
    });
    scene.runFor(5000);
    const nextStep = { text: expect.stringContaining(command) };
    expect(problemsOf(scene)).toMatchObject([{ nextStep }]);
    exitCode = 1;
    scene.crash('web');
    scene.runFor(20_000);
    expect(problemsOf(scene)).toMatchObject([{ state: 'down' }, { summary: BAN, nextStep }]);
  });

  it('is not blamed for the outage of another service', () => {
    const text = `${banned('node-2')}  - { locate: job, avoid: node-2, score: must }\n`;
    const scene = Scene.started({
      document: text.replace('resources:\n', '$&  job: { agent: ocf:heartbeat:Dummy }\n'),
    });
    scene.kill('node-1');
    scene.runFor(30_000);
    const outages = problemsOf(scene).filter(({ state }) => state === 'down');
    expect(outages).toHaveLength(2);
    for (const { services, nextStep } of outages) expect(nextStep?.text).toContain(`${services[0]} is banned`);
  });

  it('is named by the outage after the only allowed node was fenced', () => {
    const scene = Scene.started({ document: banned('node-2') });
    scene.kill('node-1');
    scene.runFor(30_000);
    expect(problemsOf(scene).map(({ summary }) => summary)).toContain(BAN);
    expect(problemsOf(scene)[0]?.nextStep?.text).toContain(BAN);
  });
});

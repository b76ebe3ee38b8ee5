/** Tests what the status and the alerts say about a database with a floating address, as in the recipes. */

import { describe, expect, it } from 'vitest';
import { queryHandlers } from '../../../crm/src/query-worker/query-handlers.ts';
import { document } from './documents.ts';
import { Scene } from './scene.ts';

const database = (agent: string): string =>
  document().replace(
    /^resources:[\s\S]*/m,
    `resources:
  data: { promotable: {}, primitive: { agent: ${agent} } }
  data-ip: { agent: ocf:heartbeat:IPaddr2, parameters: { ip: 192.0.2.7 } }
constraints: [{ colocate: data-ip, with: promoted data }, { order: [promote data, data-ip] },
  { locate: promoted data, prefer: node-1, score: 200 }, { locate: promoted data, prefer: node-2, score: 100 }]
`,
  );

/** Each operation that matches `failing` ends with `exitCode`. */
function started(failing: RegExp, exitCode: number, agent = 'ocf:nyx:pgsqlms') {
  const scene = Scene.started({
    document: database(agent),
    agent: ({ kind, resource }, node) =>
      failing.test(`${kind} ${resource} ${node}`) ? { exitCode, takesEffect: false } : null,
  });
  const status = () => scene.core('node-2').status();
  const step = () => status().verdict.problems.find(({ failure }) => failure)?.nextStep;
  return { scene, status, step };
}

describe('a replica that needs a new copy', () => {
  it('gets the rebuild as its step, in the status and in the alert, and why suggests no cleanup', () => {
    const { scene, step } = started(/start data node-2/, 90);
    const line = '/usr/lib/nyx/programs/rebuild-replica data';
    expect(step()).toMatchObject({ action: null, text: expect.stringContaining(line) });
    scene.runUntil(() => scene.alerts.some((text) => text.includes(line)), 600_000, 'the alert');
    const model = scene.core('node-2').schedulerModel() ?? expect.fail();
    const why = JSON.stringify(queryHandlers({}).why(model, 'data', database('ocf:nyx:pgsqlms')));
    expect(why).toContain('take the next step that the status shows');
    expect(why).not.toContain('"command":"cleanup');
  });

  it('is not offered the rebuild while there is no primary', () => {
    const { scene, status } = started(/start data node-2/, 90);
    scene.lose('node-1');
    const steps = JSON.stringify(status().verdict.problems);
    expect(steps).toContain('first let the other node become the primary');
    expect(steps).not.toContain('rebuild-replica');
  });

  it("is not assumed from the exit code of another provider's agent", () => {
    expect(started(/start data node-2/, 90, 'ocf:heartbeat:pgsqlms').step()?.action?.type).toBe('cleanup');
  });
});

it('a database without a known primary shows the data of each node, and how to choose', () => {
  const { scene, step } = started(/start data node/, 91);
  scene.write('node-1', { scope: 'transient', owner: 'node-1', name: 'data-data', value: 'timeline 2', delayMs: 0 });
  scene.settle();
  expect(step()?.text).toMatch(/node-1 has “timeline 2”\. node-2 has not described its data/);
  expect(step()?.text).toMatch(/--name data-chosen --update NODE.*nyxctl cleanup data$/);
});

it.each(['data', 'data-ip'])('the outage has the name of the database if %s cannot start', (resource) => {
  const { scene, status } = started(new RegExp(`start ${resource} node`), 1);
  expect(status().services).toMatchObject([{ id: 'data', state: 'down', addresses: ['192.0.2.7'] }]);
  expect(status().verdict.headline).toBe('data is down.');
  scene.runUntil(() => scene.alerts.length > 0, 600_000, 'an alert');
  expect(scene.alerts[0]).toMatch(/\bdata is down/);
});

it('the address of a database with a client probe is no service, also beside a backup job', () => {
  const text = database('ocf:nyx:pgsqlms')
    .replace('promotable: {},', '$& clients: "tcp://192.0.2.7:5432",')
    .replace('constraints: [', '  job: { agent: ocf:heartbeat:Dummy }\n$&{ colocate: job, with: promoted data }, ');
  const { services } = Scene.started({ document: text }).core('node-2').status();
  expect(services.map(({ id }) => id)).toEqual(['data', 'job']);
});

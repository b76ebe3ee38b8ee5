/** Tests which recorded stops add up to the time that a watchdog must leave. */
import { readConfiguration } from '@nyx/config';
import { expect, it } from 'vitest';
import { type OperationEvent, stopTimeOf } from '../src/core/stop-time.ts';

const HEAD = `cluster: nyx
nodes:
  alpha: { id: 1, links: [10.0.0.1] }
  beta: { id: 2, links: [10.0.0.2] }
witness: { backend: etcd, url: "https://10.0.0.9" }
watchdog: { self-fencing: true }
`;
const AGENT = 'agent: "ocf:heartbeat:Dummy"';
const [A, B, C] = ['a', 'b', 'c'].map((id) => `${id}: { ${AGENT} }`);
const run = (resource: string, operation: string, durationMs: number): OperationEvent => ({
  kind: 'operation-finished',
  resource,
  data: { operation, durationMs },
});
const EVENTS = [
  run('a', 'stop', 1000),
  run('a', 'stop', 10),
  run('a', 'start', 9000),
  run('a', 'demote', 4),
  run('b', 'stop', 200),
  run('c', 'stop', 30),
];

it.each([
  ['independent resources stop in parallel', `${A}, ${B}`, '', { ms: 1000, slowest: 'a', unmeasured: [] }],
  ['the members of a group stop in sequence', `g: { group: { ${A}, ${B} } }, ${C}`, '', { ms: 1200, slowest: 'g' }],
  ['only the slowest dependent counts', `${A}, ${B}, ${C}`, '{ order: [a, b] }, { order: [a, c] }', { ms: 1200 }],
  [
    'a promotable resource is only demoted',
    `a: { promotable: {}, primitive: { ${AGENT} } }, ${B}`,
    '{ order: [promote a, b] }',
    { ms: 204 },
  ],
  ['a plain clone may keep running', `a: { clone: {}, primitive: { ${AGENT} } }, ${B}`, '', { ms: 200, slowest: 'b' }],
  ['a resource that never stopped is named', `${B}, d: { ${AGENT} }`, '', { ms: 200, unmeasured: ['d'] }],
])('%s', (_name, resources, constraints, expected) => {
  const reading = readConfiguration(`${HEAD}resources: { ${resources} }\nconstraints: [${constraints}]\n`, 'nyx.yaml');
  if (!reading.ok) throw new Error(JSON.stringify(reading.errors));
  expect(stopTimeOf(reading.configuration, EVENTS)).toMatchObject(expected);
});

import { expect, it } from 'vitest';
import { dummy, runningOn, stoppedOn, twoNodes } from '../../test/models.ts';
import { type ClusterModel, INFINITY, inject, type LocationConstraint, schedule } from '../index.ts';
import { noTakeoverWords, placementWords } from './placement-words.ts';

const [HERE, THERE] = ['nyx-primary', 'nyx-secondary'];

const cluster = (...locations: LocationConstraint[]): ClusterModel =>
  twoNodes({
    resources: [dummy('web')],
    resourceDefaults: {},
    constraints: { locations, colocations: [], orders: [] },
    history: [runningOn(HERE, 'web'), stoppedOn(THERE, 'web')],
  });

it('does not report the assumed failure of a node as a fact', () => {
  const condition = { kind: 'attribute', attribute: '#uname', comparison: 'ne', value: HERE } as const;
  const pinned = cluster({ id: '1', resource: 'web', rules: [{ id: '1', score: -INFINITY, condition }] });
  const model = inject(pinned, [{ kind: 'node', node: HERE, state: 'down' }]);
  expect(noTakeoverWords(model, schedule(model), 'web', HERE)).toBe(`constraint 1 allows web to run only on ${HERE}`);
});

it('separates a score from the number of its constraint', () => {
  const model = cluster({ id: '1', resource: 'web', node: HERE, score: 105 });
  expect(placementWords(model, schedule(model), 'web')).toBe(`${HERE} gets a score of 105 (constraint 1)`);
});

it('says why the cluster does not manage a resource', () => {
  const plain = cluster();
  const model = { ...plain, options: { ...plain.options, maintenanceMode: true } };
  expect(placementWords(model, schedule(model), 'web')).toMatch(
    /^the cluster will not start or stop it: .*maintenance/,
  );
});

it('states a cause once if it is the same on all nodes', () => {
  const failure = { kind: 'operation', resource: 'web', operation: 'start', intervalMs: 0, exitCode: 5 } as const;
  const model = inject(
    cluster(),
    [HERE, THERE].map((node) => ({ ...failure, node })),
  );
  expect(placementWords(model, schedule(model), 'web')).toBe(
    `web cannot run on ${HERE} and ${THERE}: a required program or configuration file is missing or invalid (start: exit code 5)`,
  );
});

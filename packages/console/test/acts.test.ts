import { completeProblem } from '@nyx/contract/problems';
import { expect, it } from 'vitest';
import { ACTS, isPermitted } from '../src/model/acts.ts';

it.each([
  ['link', ['operator', 'administrator']],
  ['security', ['administrator']],
] as const)('offers to acknowledge a %s problem to %j', (kind, roles) => {
  const act = ACTS.acknowledge(
    completeProblem({ kind, identity: [], summary: '', nextStep: null }, { names: new Set(), nodes: [], seenBy: '' }),
  );
  expect((['viewer', 'operator', 'administrator'] as const).filter((role) => isPermitted(act, role))).toEqual(roles);
});

it.each(['data', ''])(
  'gives up data only in the forced form of the cleanup of "%s", which must be typed',
  (resource) => {
    const { forced, ...plain } = ACTS.cleanup(resource);
    expect(JSON.stringify(plain)).not.toContain('acceptDataLoss');
    expect(forced).toMatchObject({
      weight: 'grave',
      request: { body: { acceptDataLoss: true } },
      planned: { acceptDataLoss: true },
    });
  },
);

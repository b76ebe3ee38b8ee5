/** Tests that the resource list shows a location only if it is known. */
import { statuses } from '@nyx/api/testing';
import type { ResourceStatus } from '@nyx/crm/contract';
import { expect, it } from 'vitest';
import { resourcesLines } from './resource-lines.ts';

const same = (text: string): string => text;
const plain = { dim: same, bold: same, good: same, warn: same, bad: same };

it('puts a clone that is left alone on no single node', () => {
  const { resources, ...status } = statuses.healthyStatus();
  const [first] = resources;
  const why = 'in maintenance by root. Nobody watches it; when that began it ran on nyx-primary and nyx-secondary';
  const clone = resources.slice(0, 1).map(
    (resource): ResourceStatus => ({
      ...resource,
      state: 'maintenance',
      group: null,
      node: 'nyx-secondary',
      activeOn: [],
      instances: [],
      why,
    }),
  );
  const [line = ''] = resourcesLines({ ...status, resources: clone }, 100, plain);
  expect(line).toContain(`${first?.id}  maintenance  `);
  expect(line).not.toContain('nyx-secondary');
});

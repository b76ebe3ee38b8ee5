/** Tests that the resource list shows a location only if it is known. */
import { statuses } from '@nyx/api/testing';
import type { ResourceStatus } from '@nyx/contract';
import { expect, it } from 'vitest';
import { resourcesLines } from './resource-lines.ts';

const same = (text: string): string => text;
const plain = { dim: same, bold: same, good: same, warn: same, bad: same };

it('does not show a single node for a clone in maintenance mode', () => {
  const { resources, ...status } = statuses.healthyStatus();
  const [first] = resources;
  const why = 'put in maintenance mode by root and not monitored; it was running on nyx-primary and nyx-secondary';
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
  const [line = ''] = resourcesLines({ ...status, resources: clone }, { columns: 100, styles: plain });
  expect(line).toContain(`${first?.id}  maintenance  `);
  expect(line).not.toContain('nyx-secondary');
});

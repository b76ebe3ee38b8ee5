import { readConfiguration, replicatedDisks } from '@nyx/config';
import { assert } from '@nyx/foundation';
import { expect, test } from 'vitest';
import { canSkipNotifications } from '../../src/member/replica-facts.ts';
import { document, settledState } from './two-nodes.ts';

test.each([
  ['the default settings', '', '', true],
  ['built-in agents turned off', 'built-in: false, ', '', false],
  ['a monitor for one role only', '', ', operations: { monitor: { interval: 10s, role: Promoted } }', false],
])('whether DRBD notifications can be skipped with %s', (_, meta, settings, expected) => {
  const primitive = `{ agent: ocf:linbit:drbd, parameters: { drbd_resource: r0 }${settings} }`;
  const read = readConfiguration(document(`  data: { promotable: {}, ${meta}primitive: ${primitive} }\n`), 'test');
  assert(read.ok, 'the test configuration is valid');
  const cluster = { state: settledState(), configuration: read.configuration };
  expect(replicatedDisks(read.configuration).map((disk) => canSkipNotifications(cluster, disk))).toEqual([expected]);
});

/** Replicated code takes the offset of the time zone from the message, and never from this node's time zone data. */
import { assert } from '@nyx/foundation';
import { expect, it } from 'vitest';
import { readDocument } from '../../src/environment.ts';
import { activityOf } from '../../src/replicated/model/activity.ts';
import { applyRuns, document, settledState, TWO_NODES } from './two-nodes.ts';

it.each([
  [9, true],
  [0, false],
])('with an offset of %i h, the setting for 09:00 in Tokyo applies at midnight UTC: %s', (hours, isBlocked) => {
  const settings = 'time-zone: Asia/Tokyo\ndefaults: { when: { hours 9: { multiple-active: block } } }\n';
  const reading = readDocument(document(settings), 'nyx.yaml');
  assert(reading.ok, 'the configuration is valid');
  const state = settledState();
  for (const { name } of TWO_NODES) applyRuns(state, { resource: 'disk', node: name }, [['monitor', 0, 0]]);
  const activity = activityOf(state, reading.configuration, { epochMs: 0, utcOffsetMs: hours * 3_600_000 });
  expect(activity.get('disk')?.instances[0]?.blocked).toBe(isBlocked);
});

/** Recorded message sequences give the recorded states, so that no change of replicated behavior goes unnoticed. */
import { ClusterCommand } from '@nyx/contract';
import { MESSAGE_SCHEMAS } from '@nyx/crm/core';
import { expect, test } from 'vitest';
import { type Recording, readRecordings, replay } from './recording.ts';

const RECORDINGS = readRecordings();

const ADVICE = `The same messages now give a different replicated state.

During a rolling upgrade, two releases apply the same messages. If their states differ, the cluster freezes.
- If the change is not intended, undo it. The cause is in crm/src/replicated, or in code that it calls.
- Until 1.0 is released, record again with: pnpm gen:replays
- After 1.0, the new behavior needs a feature level, and the recordings of released levels must keep passing.
  See docs/internals/crm/feature-levels.md.`;

/** Describes the first delivery after which the state is not the recorded one, or returns `null`. */
function firstDifference(recording: Recording): string | null {
  const digests = replay(recording);
  const index = digests.findIndex((digest, each) => digest !== recording.digests[each]);
  if (index < 0) return null;
  const delivery = JSON.stringify(recording.deliveries[index]).slice(0, 400);
  return `Expected ${recording.digests[index]}, but got ${digests[index]} after delivery ${index + 1}: ${delivery}`;
}

test.each(RECORDINGS)('$name gives the recorded states', (recording) => {
  const difference = firstDifference(recording);
  if (difference !== null) expect.fail(`${difference}\n\n${ADVICE}`);
});

const bodies = RECORDINGS.flatMap(({ deliveries }) =>
  deliveries.flatMap((delivery) => (delivery.type === 'message' ? [delivery.body] : [])),
);

/** Members send these only if Nyx has a bug, which the simulator reports as a violation. */
const NEVER_SENT: readonly string[] = ['fault', 'resync', 'unsent'];

test('the recordings contain every message and every command', () => {
  const recorded = new Set<string>(
    bodies.flatMap((body) => (body.type === 'command' ? [body.type, body.command.type] : [body.type])),
  );
  const types = [
    ...Object.keys(MESSAGE_SCHEMAS),
    ...ClusterCommand.anyOf.map(({ properties }) => properties.type.const),
  ];
  const missing = types.filter((type) => !recorded.has(type) && !NEVER_SENT.includes(type));
  expect(missing, 'Make a scene in rare-scenes.ts send these, and run: pnpm gen:replays').toEqual([]);
});

test('a message with another effect is noticed', () => {
  const [recording = expect.fail('there is no recording')] = RECORDINGS;
  const deliveries = recording.deliveries.map((each) =>
    each.type === 'message' && each.body.type === 'result' ? { ...each, body: { ...each.body, exitCode: 6 } } : each,
  );
  expect(firstDifference({ ...recording, deliveries })).toMatch(/after delivery \d+: .*"result"/);
});

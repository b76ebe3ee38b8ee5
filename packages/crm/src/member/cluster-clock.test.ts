/** Tests how a member's cluster time follows the state. */
import { expect, it } from 'vitest';
import { ClusterClock } from './cluster-clock.ts';

it.each([
  ['counts on while no message arrives', 1000, 61_000],
  ['loses no time to the delay of a message', 60_900, 61_000],
  ['catches up with a faster member', 70_000, 70_000],
  ['does not make the message of a slower member look old', 30_000, 30_500],
  ['follows a state that replaces its own', 0, 500],
])('the cluster time %s', (_, clusterMs, expectedMs) => {
  const clock = new ClusterClock();
  expect(clock.read({ clusterMs: 1000 }, 5000)).toBe(1000);
  expect(clock.read({ clusterMs }, 65_000)).toBe(expectedMs);
  expect(clock.read({ clusterMs }, 66_000)).toBe(expectedMs + 1000);
});

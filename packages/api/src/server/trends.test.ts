import type { LinkStatus } from '@nyx/contract';
import { expect, it } from 'vitest';
import { LinkTrends, withSample } from './trends.ts';

const link = (number: number, roundTripUs: number, state: LinkStatus['state'] = 'up') =>
  ({ peer: 'beta', link: number, roundTripUs, state }) as LinkStatus;

it('keeps one hour of counts of online nodes, started resources and failures', () => {
  const latest = { nodesOnline: 1, resourcesStarted: 3, failures: 0 };
  const hour = Array.from({ length: 360 }, (_, failures) => ({ nodesOnline: 2, resourcesStarted: 3, failures }));
  expect(withSample(hour, latest)).toEqual([...hour.slice(1), latest]);
});

it('keeps one hour of samples per link, with gaps while the link was down or did not exist', () => {
  const trends = new LinkTrends();
  trends.take([link(0, 100)]);
  trends.take([link(0, 110, 'down'), link(1, 500)]);
  expect(trends.all()).toEqual([
    { peer: 'beta', link: 0, roundTripUs: [100, null] },
    { peer: 'beta', link: 1, roundTripUs: [null, 500] },
  ]);
  for (let sample = 0; sample < 400; sample++) trends.take([link(1, sample)]);
  expect(trends.all()).toMatchObject([{ link: 1, roundTripUs: { length: 360 } }]);
  expect(trends.all()[0]?.roundTripUs.at(-1)).toBe(399);
});

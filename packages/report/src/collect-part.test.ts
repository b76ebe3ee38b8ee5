import { dirname, join } from 'node:path';
import { apiFixture } from '@nyx/api/testing';
import { expect, it, onTestFinished } from 'vitest';
import { collectPart } from './collect-part.ts';

it('has each event of an outage once, also after the event log has dropped its beginning', async () => {
  const fixture = apiFixture();
  onTestFinished(() => fixture.remove());
  const api = await fixture.start({ tls: null });
  const outcome = { downtimeMs: 1000, isEstimated: false };
  const periods = [{ ...outcome, service: 'shop', causeSeq: 1, startMs: 0, endMs: 1000 }];
  const parameters = { ...outcome, services: ['shop'], nodes: [], periods };
  fixture.service.append('node-lost', 'alpha is unreachable', { node: 'alpha' });
  fixture.service.append('link-down', 'something else');
  fixture.service.append('fencing-succeeded', 'alpha is off', { cause: 1 });
  fixture.service.append('service-back', 'shop is back', { cause: 1, resource: 'shop', parameters });
  await api.close();
  fixture.service.oldest = 4;
  await fixture.start({ tls: null });

  const absent = join(fixture.directory, 'absent');
  const runDirectory = dirname(fixture.socketPath);
  const { events } = await collectPart({
    paths: { configurationFile: absent, stateDirectory: absent, secretsDirectory: absent, runDirectory },
    range: { sinceMs: 0, untilMs: null },
    clockMs: 0,
    limitMs: 60_000,
    ring: null,
    examine: null,
  });
  expect(events.map(({ seq }) => seq)).toEqual([1, 3, 4]);
});

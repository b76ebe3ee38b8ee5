import { dirname, join } from 'node:path';
import { apiBed } from '@nyx/api/testing';
import { expect, it, onTestFinished } from 'vitest';
import { collectPart } from './collect-part.ts';

it('has each event of an outage once, also after the event log has dropped its beginning', async () => {
  const bed = apiBed();
  onTestFinished(() => bed.remove());
  const api = await bed.start({ tls: null });
  const outcome = { downtimeMs: 1000, isEstimated: false };
  const periods = [{ ...outcome, service: 'shop', causeSeq: 1, startMs: 0, endMs: 1000 }];
  const parameters = { ...outcome, services: ['shop'], nodes: [], periods };
  bed.service.append('node-lost', 'alpha is unreachable', { node: 'alpha' });
  bed.service.append('link-down', 'something else');
  bed.service.append('fencing-succeeded', 'alpha is off', { cause: 1 });
  bed.service.append('service-back', 'shop is back', { cause: 1, resource: 'shop', parameters });
  await api.close();
  bed.service.oldest = 4;
  await bed.start({ tls: null });

  const absent = join(bed.directory, 'absent');
  const runDirectory = dirname(bed.socketPath);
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

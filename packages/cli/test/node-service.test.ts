/** Tests the wait for a state of the node. */

import { createApiClient } from '@nyx/api/client';
import { NyxError } from '@nyx/foundation';
import { expect, it, onTestFinished, vi } from 'vitest';
import { untilStatus } from '../src/host/node-service.ts';
import { nyxctlFixture } from './nyxctl-fixture.ts';

it('keeps polling after a request has timed out', async () => {
  const fixture = nyxctlFixture();
  onTestFinished(() => fixture.remove());
  await fixture.startApi();
  const api = createApiClient({ socketPath: fixture.socketPath });
  vi.spyOn(api, 'status').mockRejectedValueOnce(new NyxError('NYX_API_TIMED_OUT', 'one request'));
  const context = { promptApi: () => api, signal: new AbortController().signal };
  const late = () => new NyxError('NYX_API_TIMED_OUT', 'the deadline');
  expect(await untilStatus(context, 60_000, () => true, late)).toMatchObject({ seenBy: 'nyx-primary' });
});

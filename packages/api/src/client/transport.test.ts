/** Tests the error for a remote connection that cannot be made. */
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { expect, it, onTestFinished, vi } from 'vitest';
import { createTransport } from './transport.ts';

it.each([5000, 120_000])(
  'a request with a timeout of %i ms stops connecting, and names the port',
  async (timeoutMs) => {
    const silent = createServer((socket) => socket.on('error', () => {}).resume());
    await once(silent.listen(0, '127.0.0.1'), 'listening');
    const { port } = silent.address() as AddressInfo;
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    onTestFinished(() => {
      vi.useRealTimers();
      silent.close();
    });
    const transport = createTransport({ url: `https://127.0.0.1:${port}`, token: '', fingerprint: '' });
    const request = transport.request({ method: 'POST', target: '/', body: undefined }, timeoutMs);
    vi.advanceTimersByTime(10_000);
    await expect(request).rejects.toMatchObject({
      code: 'NYX_API_UNREACHABLE',
      remedy: expect.stringContaining(`firewall blocks TCP port ${port}`),
    });
  },
);

/** A proxy that reports on request how many bytes its thread retains, buffers included. */
import { Session } from 'node:inspector/promises';
import { BroadcastChannel } from 'node:worker_threads';
import './proxy-program.ts';

const channel = new BroadcastChannel('memory of the proxy');
channel.onmessage = async () => {
  const inspector = new Session();
  inspector.connect();
  // Collect garbage twice: the second collection waits until the buffers found by the first one are freed.
  await inspector.post('HeapProfiler.collectGarbage');
  await inspector.post('HeapProfiler.collectGarbage');
  inspector.disconnect();
  const { heapUsed, external } = process.memoryUsage();
  channel.postMessage(heapUsed + external);
};
channel.unref();

/** A listener that reports on request how many bytes it retains, buffers included. */
import { Session } from 'node:inspector/promises';
import { createServer } from 'node:net';

createServer(async (socket) => {
  const inspector = new Session();
  inspector.connect();
  // Collect garbage twice: the second collection waits until the buffers found by the first one are freed.
  await inspector.post('HeapProfiler.collectGarbage');
  await inspector.post('HeapProfiler.collectGarbage');
  inspector.disconnect();
  const { heapUsed, external } = process.memoryUsage();
  socket.end(String(heapUsed + external));
}).listen('memory.sock');
await import('./listener-program.ts');

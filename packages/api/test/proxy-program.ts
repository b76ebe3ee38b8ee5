/** The proxy of an API that a test starts. */
import { serveProxy } from '../src/proxy/index.ts';

await serveProxy({ nowMs: () => performance.now() }, { epochMs: () => Date.now() });

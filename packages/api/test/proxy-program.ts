/** The entry point of the proxy thread in tests. */
import { serveProxy } from '../src/proxy/index.ts';

await serveProxy();

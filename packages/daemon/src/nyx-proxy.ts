/** The thread of the manager that takes what comes to the REST API over TLS. */
import { serveProxy } from '@nyx/api/proxy';
import { monotonicClock, wallClock } from './clocks.ts';

await serveProxy(monotonicClock, wallClock);

/** Worker thread of the manager that accepts TLS connections for the REST API. */
import { serveProxy } from '@nyx/api/proxy';

await serveProxy();

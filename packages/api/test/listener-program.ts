/** The entry point of the listener in tests, without the confinement that the daemon adds. */
import { parseArgs } from 'node:util';
import { Pages, serveListener } from '../src/listener/index.ts';

await serveListener('.', new Pages(String(parseArgs({ strict: false }).values.console)));
process.exit(0);

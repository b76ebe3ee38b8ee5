/** Entry point of the listener, the unprivileged process that accepts remote connections to the REST API. */

import { writeSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { keepMessagesAsData, toEnglish } from '@nyx/foundation';
import { errorText } from './kernel/availability.ts';
import { confine, executeRestricted } from './kernel/confinement.ts';

const { values } = parseArgs({
  options: {
    sockets: { type: 'string', default: '.' },
    console: { type: 'string', default: '' },
    uid: { type: 'string' },
    gid: { type: 'string' },
    parent: { type: 'string' },
    restricted: { type: 'boolean' },
  },
});
const confinement = {
  account: values.uid === undefined ? null : { uid: Number(values.uid), gid: Number(values.gid) },
  parentPid: values.parent === undefined ? null : Number(values.parent),
};

try {
  if (!values.restricted) await executeRestricted(confinement, '--restricted');
  const { Pages, serveListener } = await import('@nyx/api/listener');
  const pages = new Pages(values.console);
  await confine(confinement);
  keepMessagesAsData();
  await serveListener(values.sockets, pages);
  process.exit(0);
} catch (error) {
  writeSync(2, `${toEnglish(errorText(error))}\n`);
  process.exit(1);
}

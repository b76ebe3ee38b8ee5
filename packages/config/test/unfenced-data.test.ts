/** Tests the consent that replicated or shared data needs without fencing. */
import { expect, it } from 'vitest';
import { readConfiguration, readNewConfiguration } from '../src/index.ts';

const PEER = ', b: { id: 2, links: [10.0.0.2] }';
const documentOf = (resource: string): string =>
  `cluster: nyx\nnodes: { a: { id: 1, links: [10.0.0.1] }${PEER} }\nfencing: unfenced\nresources: { data: { agent: ${resource} } }\n`;
const mount = (parameters: string): string => `ocf:heartbeat:Filesystem, parameters: { ${parameters} }`;

function errorsOf(document: string): readonly string[] {
  const read = readNewConfiguration(document, 'nyx.yaml');
  return read.ok ? [] : read.errors.map(({ code }) => code);
}

it.each(['ocf:linbit:drbd', 'ocf:heartbeat:LVM-activate', 'ocf:heartbeat:pgsql', mount('fstype: ext4')])(
  '%s needs consent in a new configuration with several nodes',
  (resource) => {
    const document = documentOf(resource);
    expect(errorsOf(document)).toEqual(['NYX_CONFIG_UNFENCED_DATA']);
    expect(errorsOf(`${document}options: { accept-data-loss: true }`)).toEqual([]);
    expect(errorsOf(document.replace(PEER, ''))).toEqual([]);
    expect(readConfiguration(document, 'nyx.yaml').ok).toBe(true);
  },
);

it.each(['systemd:web', mount('fstype: tmpfs'), mount('fstype: nfs'), mount('fstype: ext4, options: ro')])(
  '%s needs no consent',
  (resource) => expect(errorsOf(documentOf(resource))).toEqual([]),
);

/** The commands for TLS certificates. */
import type { TableEntry } from './command.ts';

const commands = () => import('./commands/certificate.ts');

export const CERTIFICATE_ENTRIES: readonly TableEntry[] = [
  {
    words: 'certificate',
    kind: 'query',
    summary: "Print the cluster's CA certificate",
    load: async () => (await commands()).certificate,
  },
  {
    words: 'certificate install',
    kind: 'state',
    summary: "Install or renew this node's site certificate",
    load: async () => (await commands()).certificateInstall,
  },
  {
    words: 'certificate remove',
    kind: 'state',
    summary: "Remove this node's site certificate",
    load: async () => (await commands()).certificateRemove,
  },
];

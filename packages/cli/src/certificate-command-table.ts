/** The commands for TLS certificates. */
const commands = () => import('./commands/certificate.ts');

export const CERTIFICATE_ENTRIES = [
  {
    words: 'certificate',
    summary: "Print the cluster's CA certificate",
    load: async () => (await commands()).certificate,
  },
  {
    words: 'certificate install',
    summary: "Install or renew this node's site certificate",
    load: async () => (await commands()).certificateInstall,
  },
  {
    words: 'certificate remove',
    summary: "Remove this node's site certificate",
    load: async () => (await commands()).certificateRemove,
  },
];

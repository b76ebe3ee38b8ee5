/** The secrets of agents, alerts and the witness: their files on this node, and their replication (decision 0090). */
export {
  type HostDirectories,
  type HostFiles,
  isHostFiles,
  readHostFiles,
  restoreSecretVersions,
  versionsFileIn,
} from './io/host-files.ts';
export { secretsIn } from './io/secret-files.ts';
export { SharedSecrets } from './io/shared-secrets.ts';

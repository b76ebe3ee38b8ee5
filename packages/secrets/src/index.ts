/** The secrets of agents, alerts and the witness (decision 0090), and the other private files that travel between nodes. */
export {
  type HostDirectories,
  type HostFiles,
  isHostFiles,
  readHostFiles,
  restoreSecretVersions,
  versionsFileIn,
} from './io/host-files.ts';
export { SealedSurvey } from './io/sealed-survey.ts';
export { secretsIn } from './io/secret-files.ts';
export { SharedFiles } from './io/shared-files.ts';
export { SharedSecrets } from './io/shared-secrets.ts';

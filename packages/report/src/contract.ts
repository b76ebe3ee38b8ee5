/** The file names and messages that the daemons share with a report. The daemons load no other module of this package. */
import { join } from 'node:path';

/** The process group in which every nyxd waits for requests. */
export const REPORT_GROUP = 'nyx.report';
/** Starts a request, and gives its format version. JSON follows. */
export const REQUEST_PREFIX = 'collect 1 ';
/** The longest time that a collection may take. */
export const COLLECTION_MS_MAX = 600_000;

/** The message by which nyxd reports that it cannot answer `request`. */
export const failureMessage = (request: string, reason: string): string => `failed ${request} ${reason}`;

/** Returns the paths of the black box, and of the logs on a host without journald. Each record starts with its UTC time. */
export const recordFiles = (stateDirectory: string) => ({
  membership: join(stateDirectory, 'log', 'black-box-membership.log'),
  traffic: join(stateDirectory, 'log', 'black-box-traffic.log'),
  ring: join(stateDirectory, 'log', 'nyxd.log'),
  manager: join(stateDirectory, 'log', 'nyx-manager.log'),
});

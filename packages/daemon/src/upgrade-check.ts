/** Reads a node's files with the readers that a start of this version uses. It writes nothing, so another version may be running. */
import { existsSync } from 'node:fs';
import { documentText, readNewConfiguration } from '@nyx/config';
import { checkStoredState } from '@nyx/crm/stored-cluster';
import { resolveLinks } from '@nyx/doctor/this-host';
import { checkRingState, readKeyFile } from '@nyx/membership';
import type { DaemonOptions } from './command-line.ts';
import {
  isBootstrapped,
  managerStateIn,
  readFileBytes,
  ringStateIn,
  timingProblem,
  unusableConfiguration,
} from './local-configuration.ts';
import { refuseImplicitPortChange } from './ring-port.ts';

/** Throws the `NyxError` of the first file that this version cannot use. A host without a configuration passes. */
export async function checkNodeFiles(
  options: Pick<DaemonOptions, 'configurationFile' | 'stateDirectory' | 'runDirectory'>,
): Promise<void> {
  const { configurationFile: path, stateDirectory, runDirectory } = options;
  if (!existsSync(path)) return;
  const document = await resolveLinks(documentText(await readFileBytes(path), path), () => {});
  // A start tolerates some errors in the file, but a restart stops the resources unless `config check` accepts it.
  // A release may change a timing profile, which can then contradict a value in the file.
  const read = readNewConfiguration(document, path, { checkTiming: timingProblem, previous: document });
  if (!read.ok) throw unusableConfiguration(path, read.errors);
  checkRingState({ stateDirectory: ringStateIn(stateDirectory), runDirectory });
  if (!isBootstrapped(stateDirectory)) return;
  await refuseImplicitPortChange(options, read);
  await readKeyFile(read.configuration.keyFile);
  const checkState = () => checkStoredState(managerStateIn(stateDirectory));
  // The running manager may compact the log during the first read.
  await checkState().catch(checkState);
}

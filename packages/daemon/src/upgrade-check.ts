/** Reads a node's files with the readers that a start of this version uses. It writes nothing, so another version may be running. */
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { readConfiguration } from '@nyx/config';
import { checkStoredState } from '@nyx/crm/stored-cluster';
import { resolveLinks } from '@nyx/doctor/this-host';
import { checkRingState, readKeyFile } from '@nyx/membership';
import type { DaemonOptions } from './command-line.ts';
import { isBootstrapped, managerStateIn, ringStateIn, unusableConfiguration } from './local-configuration.ts';
import { refuseImplicitPortChange } from './ring-port.ts';

/** Throws the `NyxError` of the first file that this version cannot use. A host without a configuration passes. */
export async function checkNodeFiles(
  options: Pick<DaemonOptions, 'configurationFile' | 'stateDirectory' | 'runDirectory'>,
): Promise<void> {
  const { configurationFile: path, stateDirectory, runDirectory } = options;
  if (!existsSync(path)) return;
  // A start tolerates some errors in the file, but a restart with any of them stops the resources first.
  const read = readConfiguration(await resolveLinks(await readFile(path, 'utf8'), () => {}), path);
  if (!read.ok) throw unusableConfiguration(path, read.errors);
  checkRingState({ stateDirectory: ringStateIn(stateDirectory), runDirectory });
  if (!isBootstrapped(stateDirectory)) return;
  await refuseImplicitPortChange(options, read);
  await readKeyFile(read.configuration.keyFile);
  const checkState = () => checkStoredState(managerStateIn(stateDirectory));
  // The running manager may compact the log during the first read.
  await checkState().catch(checkState);
}

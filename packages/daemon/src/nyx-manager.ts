#!/usr/bin/env node
import { isNyxError, keepMessagesAsData, toEnglish } from '@nyx/foundation';
import { recordFiles } from '@nyx/report/contract';
import { readCommandLine } from './command-line.ts';
import { readLocalConfiguration, UNUSABLE_CONFIGURATION_STATUS } from './local-configuration.ts';
import { openLog } from './logging.ts';
import { runManager } from './manager-process.ts';
/** Entry point of the resource manager process. nyxd starts it with the same arguments and restarts it if it exits. */
import { STATE_UNREADABLE_STATUS } from './supervision/manager-child.ts';

async function main(words: readonly string[]): Promise<number> {
  keepMessagesAsData();
  const options = readCommandLine(words);
  const log = openLog({
    format: options.logFormat,
    level: options.logLevel,
    journal: process.env.JOURNAL_STREAM !== undefined,
    file: recordFiles(options.stateDirectory).manager,
  });
  try {
    const local = await readLocalConfiguration(options, log);
    return await runManager({ options, local, log: log.child({ node: local.settings.self, part: 'manager' }) });
  } catch (error) {
    log.recordFatal(`nyx-manager cannot start: ${String(error)}`);
    throw error;
  }
}

main(process.argv.slice(2)).then(
  (status) => process.exit(status),
  (error: unknown) => {
    if (!isNyxError(error)) throw error;
    process.stderr.write(toEnglish(`nyx-manager: ${error.message}\n${error.remedy} (${error.code})\n`));
    process.exit(
      error.code === 'NYX_CLUSTER_STATE_UNREADABLE' ? STATE_UNREADABLE_STATUS : UNUSABLE_CONFIGURATION_STATUS,
    );
  },
);

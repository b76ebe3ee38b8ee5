#!/usr/bin/env node
/**
 * Entry point of nyxd, the ring process. It starts the ring, supervises the manager, reports to systemd, and shuts down
 * gracefully on request. It makes no decisions about resources and never blocks on the manager.
 */
import { isNyxError, keepMessagesAsData, toEnglish } from '@nyx/foundation';
import { readKeyFile } from '@nyx/membership';
import { recordFiles } from '@nyx/report/contract';
import { DAEMON_USAGE, readCommandLine } from './command-line.ts';
import { readLocalConfiguration, UNUSABLE_CONFIGURATION_STATUS } from './local-configuration.ts';
import { openLog } from './logging.ts';
import type { LocalFiles } from './operator/reload.ts';
import { establishIdentity } from './own-identity.ts';
import { runRing } from './ring-process.ts';

const USAGE_STATUS = 2;

async function main(words: readonly string[]): Promise<number> {
  if (words[0] === 'witness') {
    const { runWitnessMode } = await import('./witness-mode.ts');
    await runWitnessMode(words.slice(1));
    return 0;
  }
  const options = readCommandLine(words);
  if (options.help) {
    process.stdout.write(DAEMON_USAGE);
    return 0;
  }
  // Linux adds this suffix if an upgrade replaces Node.js while it starts. No manager could ever be started from that path.
  process.execPath = process.execPath.replace(/ \(deleted\)$/u, '');
  keepMessagesAsData();
  const log = openLog({
    format: options.logFormat,
    level: options.logLevel,
    journal: process.env.JOURNAL_STREAM !== undefined,
    file: recordFiles(options.stateDirectory).ring,
  });
  const withKeys = async (settings: LocalFiles['settings']): Promise<LocalFiles> => ({
    settings,
    keys: await readKeyFile(settings.keyFile),
  });
  const read = async (): Promise<LocalFiles> =>
    withKeys((await readLocalConfiguration(options, log, { inspectsFiles: false })).settings);
  try {
    const files = await withKeys(await establishIdentity(options, log));
    return await runRing({
      options,
      ...files,
      read,
      commandLine: words,
      log: log.child({ node: files.settings.self }),
    });
  } catch (error) {
    log.recordFatal(`nyxd cannot start: ${String(error)}`);
    throw error;
  }
}

main(process.argv.slice(2)).then(
  (status) => process.exit(status),
  (error: unknown) => {
    if (!isNyxError(error)) throw error;
    process.stderr.write(toEnglish(`nyxd: ${error.message}\n${error.remedy} (${error.code})\n`));
    process.exit(error.code === 'NYX_HOST_WRONG_OPTION' ? USAGE_STATUS : UNUSABLE_CONFIGURATION_STATUS);
  },
);

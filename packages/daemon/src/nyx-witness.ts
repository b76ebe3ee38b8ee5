#!/usr/bin/env node
/** Entry point of nyx-witness, the only program of the package of the same name. It loads no code of a cluster node. */
import { isNyxError, toEnglish } from '@nyx/foundation';
import { runWitnessMode } from './witness-mode.ts';

runWitnessMode(process.argv.slice(2)).then(
  () => process.exit(0),
  (error: unknown) => {
    if (!isNyxError(error)) throw error;
    process.stderr.write(toEnglish(`nyx-witness: ${error.message}\n${error.remedy} (${error.code})\n`));
    process.exit(error.code === 'NYX_HOST_WRONG_OPTION' ? 2 : 1);
  },
);

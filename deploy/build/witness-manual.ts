/** Generates the man page of `nyx-witness` from its `--help`: `node deploy/build/witness-manual.ts MAN_DIRECTORY`. */
import { WITNESS_USAGE } from '../../packages/daemon/src/witness-mode.ts';
import { bold, usageSections, writeManual } from './roff.ts';

writeManual(process.argv[2], 'nyx-witness.8', 'witness server for two-node Nyx clusters', [
  ...usageSections(WITNESS_USAGE),
  '.SH SERVICE',
  `To start the server now and at every boot, run ${bold('systemctl enable --now nyx-witness')}.`,
  'Run it on a third machine, never on a node of a cluster that uses it.',
  'Never restore its records from a backup or a snapshot.',
]);

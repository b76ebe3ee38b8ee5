/** The `witness` section of the command table. */
import type { TableSection } from './command.ts';

const commands = () => import('./commands/witness.ts');

export const WITNESS_SECTION: TableSection = {
  heading: 'Manage the witness of a two-node cluster',
  entries: [
    {
      words: 'witness add',
      kind: 'state',
      summary: 'Add a witness, and arm the watchdogs',
      load: async () => (await import('./commands/witness-add.ts')).witnessAdd,
    },
    {
      words: 'witness status',
      kind: 'query',
      summary: 'Show the state of the witness and the watchdogs',
      load: async () => (await commands()).showWitness,
    },
    {
      words: 'witness disarm',
      kind: 'state',
      summary: 'Suspend the witness for planned network work',
      load: async () => (await commands()).witnessDisarm,
    },
    {
      words: 'witness arm',
      kind: 'state',
      summary: 'Resume the witness after planned network work',
      load: async () => (await commands()).witnessArm,
    },
    {
      words: 'witness remove',
      kind: 'state',
      summary: 'Remove the witness, and disarm the watchdogs',
      load: async () => (await commands()).witnessRemove,
    },
  ],
};

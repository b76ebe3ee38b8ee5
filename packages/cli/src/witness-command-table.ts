/** The `witness` section of the command table. */
const commands = () => import('./commands/witness.ts');

export const WITNESS_SECTION = {
  heading: 'Manage the witness of a two-node cluster',
  entries: [
    {
      words: 'witness add',
      summary: 'Add a witness, and arm the watchdogs',
      load: async () => (await import('./commands/witness-add.ts')).witnessAdd,
    },
    {
      words: 'witness status',
      summary: 'Show the state of the witness and the watchdogs',
      load: async () => (await commands()).showWitness,
    },
    {
      words: 'witness disarm',
      summary: 'Suspend the witness for planned network work',
      load: async () => (await commands()).witnessDisarm,
    },
    {
      words: 'witness arm',
      summary: 'Resume the witness after planned network work',
      load: async () => (await commands()).witnessArm,
    },
    {
      words: 'witness remove',
      summary: 'Remove the witness, and disarm the watchdogs',
      load: async () => (await commands()).witnessRemove,
    },
  ],
};

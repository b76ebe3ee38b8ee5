/** `witness status`, `disarm`, `arm` and `remove`. */
import { type DocumentEdit, devicesFor } from '@nyx/config';
import { listed, marked } from '@nyx/foundation';
import { UsageError } from '../arguments/usage-error.ts';
import { changeWitness, parsedConfiguration, WITNESS_OPTIONS, witnessRemoval } from '../changes/witness-change.ts';
import type { Command, CommandContext, GivenOptions } from '../command.ts';
import { EXIT, type ExitCode } from '../exit-code.ts';
import { witnessScreen } from '../screens/witness-screen.ts';

const NO_ARGUMENTS = { argumentsUsage: '', examples: [] } as const;
const NO_WITNESS = 'The cluster has no witness.';

export const showWitness: Command = {
  ...NO_ARGUMENTS,
  options: {},
  details: ['Exits with 0 only in the state ready, in which either node would take over without an operator.'],
  async run(context) {
    const { terminal } = context;
    const { witness } = await context.api().status();
    context.result({ witness });
    for (const line of witness ? witnessScreen(witness, terminal) : [NO_WITNESS]) terminal.print(line);
    return witness?.state === 'ready' ? EXIT.done : EXIT.failed;
  },
};

async function setArming(context: CommandContext, options: GivenOptions, verb: 'arm' | 'disarm'): Promise<ExitCode> {
  const current = await context.api().configuration();
  const { witness } = parsedConfiguration(current.document);
  if (!witness) throw new UsageError(NO_WITNESS, marked`To add one: [[${context.program} witness add URL]]`);
  const path = ['witness', 'disarmed'];
  const edit: DocumentEdit = verb === 'arm' ? { type: 'remove', path } : { type: 'set', path, text: 'true' };
  const isAlreadySet = witness.isDisarmed === (verb === 'disarm');
  return changeWitness(context, options, { verb, current, edits: isAlreadySet ? [] : [edit] });
}

export const witnessDisarm: Command = {
  ...NO_ARGUMENTS,
  options: WITNESS_OPTIONS,
  details: [
    'Disarms both watchdogs, and gives the casting vote to the node with more services. If the nodes then lose contact, ' +
      marked`only that node continues. Its services do not fail over until you run \`nyxctl witness arm\`.`,
    'Begin the work only after this command has succeeded.',
  ],
  run: (context, _given, options) => setArming(context, options, 'disarm'),
};

export const witnessArm: Command = {
  ...NO_ARGUMENTS,
  options: WITNESS_OPTIONS,
  details: ['Waits until both nodes use the witness and have armed their watchdogs.'],
  run: (context, _given, options) => setArming(context, options, 'arm'),
};

export const witnessRemove: Command = {
  ...NO_ARGUMENTS,
  options: { unfenced: { help: 'Also disable fencing, at the risk of split brain' }, ...WITNESS_OPTIONS },
  details: [
    'Refused unless each node has a fence device, or you pass --unfenced. Keep the witness running until the command has ' +
      'succeeded. The secret with its credentials is not deleted.',
  ],
  async run(context, _given, options) {
    const current = await context.api().configuration();
    const configuration = parsedConfiguration(current.document);
    if (!configuration.witness) return changeWitness(context, options, { verb: 'remove', current, edits: [] });
    const exposed = configuration.nodes
      .map(({ name }) => name)
      .filter((name) => devicesFor(configuration, name).length === 0);
    const edits = witnessRemoval(configuration);
    if (options.has('unfenced')) {
      if (configuration.fencing.devices.length > 0)
        throw new UsageError('--unfenced would delete the fence devices.', 'Omit it, or remove the devices first.');
      edits.push({ type: 'set', path: ['fencing'], text: 'unfenced' });
    } else if (exposed.length > 0) {
      throw new UsageError(
        `Without the witness, ${listed(exposed)} could not be fenced.`,
        'Add a fence device for each node first. To accept that a service can run twice, pass --unfenced.',
      );
    }
    return changeWitness(context, options, { verb: 'remove', current, edits });
  },
};

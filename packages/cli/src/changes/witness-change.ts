/** Changes the `witness` section, and waits for the nodes to put it into effect, which happens after the commit. */
import {
  type ClusterConfiguration,
  type DocumentEdit,
  editDocument,
  readConfiguration,
  witnessSections,
} from '@nyx/config';
import type { StatusView } from '@nyx/contract';
import { marked, NyxError, printable } from '@nyx/foundation';
import { durationOption } from '../arguments/duration-option.ts';
import type { CommandContext, GivenOptions, OptionDescriptions } from '../command.ts';
import { EXIT, type ExitCode } from '../exit-code.ts';
import { untilStatus } from '../host/node-service.ts';
import { witnessScreen } from '../screens/witness-screen.ts';
import { YES } from '../terminal/confirmation.ts';
import { TIMEOUT_DEFAULT_MS, WAITING_OPTIONS } from './change.ts';
import { submitDraft } from './draft.ts';

/** There is no `--no-wait`, because an operator relies on the change as soon as the command returns. */
export const WITNESS_OPTIONS: OptionDescriptions = { ...YES, ...WAITING_OPTIONS };

/** Returns the parsed configuration, or throws its first error. */
export function parsedConfiguration(document: string) {
  const read = readConfiguration(document, 'the configuration');
  if (read.ok) return read.configuration;
  const {
    code = 'NYX_CONFIG_WITNESS',
    message = '',
    remedy = '',
  } = read.errors.find(({ severity }) => severity === 'error') ?? {};
  throw new NyxError(code, message, { remedy });
}

interface WitnessChange {
  readonly verb: 'add' | 'arm' | 'disarm' | 'remove';
  readonly current: { readonly document: string; readonly version: number };
  readonly edits: readonly DocumentEdit[];
}

const GOALS = { add: 'ready', arm: 'ready', disarm: 'disarmed', remove: undefined } as const;

/** Returns `EXIT.done` only if the change is in effect on both nodes. Throws `NYX_API_TIMED_OUT`. */
export async function changeWitness(
  context: CommandContext,
  options: GivenOptions,
  { verb, current, edits }: WitnessChange,
): Promise<ExitCode> {
  const { terminal, program } = context;
  const timeoutMs = durationOption(options, 'timeout', TIMEOUT_DEFAULT_MS);
  const document = editDocument(current.document, edits);
  let changed: boolean | null = null;
  const change = { document, origin: `nyxctl witness ${verb}`, base: current.version };
  const code = await submitDraft(context, options, change, (answer) => {
    changed = answer.changed;
  });
  if (changed === null || code === EXIT.failed) return code;
  const timedOut = (last: StatusView | null) =>
    new NyxError(
      'NYX_API_TIMED_OUT',
      `The change is not in effect yet: ${last?.witness?.reason ?? 'nyxd is not responding'}.`,
      {
        remedy: marked`Both nodes must be online. Check the progress: [[${program} witness status]]`,
      },
    );
  const { witness, nodes } = await untilStatus(
    context,
    timeoutMs,
    ({ witness }) => witness?.state !== 'changing',
    timedOut,
  );
  context.result({ changed, witness });
  for (const line of witness ? witnessScreen(witness, terminal) : ['The cluster has no witness.']) terminal.print(line);
  if (witness?.state === GOALS[verb]) return EXIT.done;
  const absent = nodes.find(({ state }) => state !== 'online');
  const until = absent ? `${printable(absent.name)} is online or has been replaced` : 'you fix the problem above';
  terminal.note(terminal.noteStyles.bad(`The change is saved, but is not fully in effect until ${until}.`));
  return EXIT.failed;
}

/** Returns the edits that remove the witness, together with the self-fencing that depends on it. */
export const witnessRemoval = ({ witness }: ClusterConfiguration): DocumentEdit[] =>
  Object.keys(witness ? witnessSections(witness) : {}).map((key) => ({ type: 'remove', path: [key] }));

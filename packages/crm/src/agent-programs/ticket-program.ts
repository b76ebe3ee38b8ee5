/** `crm_ticket`, which booth and operators use to grant and revoke tickets. */
import type { TicketState } from '@nyx/contract';
import type { AttributeChange } from '../replicated/messages/messages.ts';
import { findAttribute } from '../replicated/state/agent-attributes.ts';
import { ticketChanges } from '../replicated/state/tickets.ts';
import { PROGRAM_EXIT } from './exit-codes.ts';
import { type OptionSpec, type Options, parseProgramOptions } from './option-words.ts';
import { type AgentProgram, type KnownCluster, ProgramFailure } from './program-call.ts';

const TICKET_OPTIONS: OptionSpec = {
  flags: {
    grant: 'g grant',
    revoke: 'r revoke',
    standby: 's standby',
    activate: 'a activate',
    details: 'L details',
    info: 'l info',
    quiet: 'q quiet',
    force: 'f force',
    verbose: 'V verbose',
  },
  values: {
    ticket: 't ticket',
    get: 'G get-attr',
    set: 'S set-attr',
    delete: 'D delete-attr',
    value: 'v attr-value',
    default: 'd default',
  },
};

/** The ticket state that results from each option. */
const STATES: Readonly<Record<string, TicketState>> = {
  grant: 'granted',
  revoke: 'revoked',
  standby: 'standby',
  activate: 'active',
};

export const ticketProgram: AgentProgram = async ({ words }, cluster) => {
  const options = parseProgramOptions(words, TICKET_OPTIONS);
  const known = await cluster.known();
  const command = options.last('grant', 'revoke', 'standby', 'activate', 'get', 'set', 'delete');
  if (command === undefined) return ticketLines(known, options.get('ticket'));
  const owner = options.required('ticket');
  if (command === 'get') {
    const name = options.required('get');
    const value = findAttribute(known.attributes, { scope: 'ticket', owner, name })?.value ?? options.get('default');
    if (value === undefined)
      throw new ProgramFailure(PROGRAM_EXIT.noSuch, `attribute ${name} of ticket ${owner} is not set`);
    return `${value}\n`;
  }
  await cluster.write(changesOf(options, owner, known.model.nowMs));
  return '';
};

/**
 * booth grants or revokes a ticket and sets its attributes in one call. Values are matched to attributes by position.
 */
function changesOf({ inOrder }: Options, owner: string, nowMs: number): readonly AttributeChange[] {
  const values = inOrder.flatMap(([meaning, value]) => (meaning === 'value' ? [value] : []));
  return inOrder.flatMap(([meaning, name]): readonly AttributeChange[] => {
    const state = STATES[meaning];
    if (state) return ticketChanges(owner, state, nowMs);
    if (meaning !== 'set' && meaning !== 'delete') return [];
    const value = meaning === 'set' ? values.shift() : null;
    if (name === '' || value === undefined || value === '')
      throw new ProgramFailure(PROGRAM_EXIT.usage, `--${name === '' ? meaning : 'value'} is required`);
    return [{ scope: 'ticket', owner, name, value, delayMs: null }];
  });
}

function ticketLines({ model }: KnownCluster, named: string | undefined): string {
  const ids = new Set([...model.constraints.tickets.map(({ ticket }) => ticket), ...model.tickets.map(({ id }) => id)]);
  return [...ids]
    .filter((id) => named === undefined || id === named)
    .map((id) => {
      const ticket = model.tickets.find((each) => each.id === id);
      return `${id}\t${ticket?.granted ? 'granted' : 'revoked'}${ticket?.standby ? ' [standby]' : ''}\n`;
    })
    .join('');
}

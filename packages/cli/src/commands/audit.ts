/** `audit`: prints the merged audit trail of all nodes. */
import type { AuditQuery, AuditRecord } from '@nyx/contract';
import { listed, printable } from '@nyx/foundation';
import { timeOption } from '../arguments/time-of-text.ts';
import { UsageError } from '../arguments/usage-error.ts';
import type { Command, GivenOptions } from '../command.ts';
import { EXIT } from '../exit-code.ts';
import { hangingText } from '../screens/text.ts';
import type { Terminal } from '../terminal/terminal.ts';

function queryOf(options: GivenOptions): AuditQuery {
  const query: AuditQuery = {};
  for (const name of ['since', 'until'] as const) {
    const epochMs = timeOption(options, name);
    if (epochMs !== null) query[name] = new Date(epochMs).toISOString();
  }
  const [user, limit] = [options.value('user'), options.value('limit')];
  if (user !== null) query.user = user;
  if (limit !== null && !/^([1-9]\d{0,2}|1000)$/.test(limit))
    throw new UsageError(`Invalid value for --limit: ${limit}.`, 'Use a number from 1 to 1000.');
  if (limit !== null) query.limit = Number(limit);
  if (options.has('failed') && options.has('accepted'))
    throw new UsageError('--failed and --accepted cannot be used together.');
  if (options.has('failed') || options.has('accepted')) query.failed = options.has('failed');
  return query;
}

/** Returns the action and below it the caller. Piped output has one line for each record. */
function recordLines(record: AuditRecord, { styles, columns, isInteractive }: Terminal): string[] {
  const { at, node, user, credential, address, action, object, result, count } = record;
  const time = `${printable(at).slice(0, 19).replace('T', ' ')}  `;
  const request = [action, ...Object.entries(object).map(([field, value]) => `${field}=${value}`)].join(' ');
  const what = printable(`${request}: ${result}${count > 1 ? ` (${count} times)` : ''}`);
  const proof = credential === null ? 'not authenticated' : `${credential.kind} ${credential.id}`.trim();
  const who = printable(`${user ?? '-'} (${proof})${address === null ? '' : ` from ${address}`} on ${node}`);
  if (!isInteractive) return [`${time}${what}  ${who}`];
  return [
    ...hangingText(time, what, columns).map((line) =>
      ['ok', 'unchanged'].includes(result) ? line : styles.warn(line),
    ),
    ...hangingText(' '.repeat(time.length), who, columns).map((line) => styles.dim(line)),
  ];
}

export const auditCommand: Command = {
  argumentsUsage: '',
  options: {
    user: { value: 'NAME', help: 'Show only the records of this user' },
    since: { value: 'WHEN', help: 'Start at this time (UTC) or duration ago' },
    until: { value: 'WHEN', help: 'End at this time (UTC) or duration ago' },
    failed: { help: 'Show only failed and refused requests' },
    accepted: { help: 'Hide failed and refused requests' },
    limit: { value: 'COUNT', help: 'Show this many of the newest records (default: 100)' },
  },
  details: [
    'Merges the audit trails of all nodes, and names the nodes that did not answer. Times are in UTC. Repeated requests are ' +
      'counted, and * marks a field in which they differ. Requires the role administrator.',
  ],
  examples: ['nyxctl audit', 'nyxctl audit --failed --since 1h'],
  async run(context, _given, options) {
    const { terminal } = context;
    const listing = await context.api().audit.list(queryOf(options));
    const { records, truncated, missingNodes } = listing;
    context.result(listing);
    if (records.length === 0) terminal.print('No audit records match.');
    else for (const line of records.flatMap((record) => recordLines(record, terminal))) terminal.print(line);
    if (truncated) terminal.note(`To see older records, add: --until ${printable(records[0]?.at ?? '')}`);
    if (missingNodes.length > 0) {
      const nodes = printable(listed(missingNodes));
      terminal.note(`${terminal.noteStyles.warn('warning:')} the list is incomplete, because ${nodes} did not answer.`);
    }
    return EXIT.done;
  },
};

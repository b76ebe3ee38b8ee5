/** `user`: manages the users who can sign in, for example to the web console. */
import { type ApiClient, type CommandAnswer, PASSWORD_LENGTH_MIN } from '@nyx/api/client';
import type { UserRole } from '@nyx/contract';
import { marked, NyxError, printableMessage } from '@nyx/foundation';
import { parseRole, roleOption } from '../arguments/role-option.ts';
import { UsageError } from '../arguments/usage-error.ts';
import type { Command, CommandContext } from '../command.ts';
import { EXIT } from '../exit-code.ts';
import { formatTable } from '../screens/table.ts';
import type { Terminal } from '../terminal/terminal.ts';

/** The default user name, familiar to Pacemaker and pcs administrators. */
export const USER_DEFAULT = 'hacluster';

/** Reads the new password: twice and without echo on a terminal, otherwise from the first line of stdin. */
export async function newPassword(terminal: Terminal, name: string): Promise<string> {
  const line = async (question: string): Promise<string> =>
    (await terminal.askSecret(question)).split(/\r?\n/, 1)[0] ?? '';
  const password = await line(`New password for ${name}: `);
  if (password === '') throw new UsageError('No password was given. Nothing was changed.');
  if ([...password].length < PASSWORD_LENGTH_MIN)
    throw new UsageError(`The password must have at least ${PASSWORD_LENGTH_MIN} characters. Nothing was changed.`);
  if (terminal.confirm !== null && (await line('Repeat the password: ')) !== password) {
    throw new UsageError('The passwords do not match. Nothing was changed.');
  }
  return password;
}

function report(context: CommandContext, answer: CommandAnswer): void {
  context.result(answer);
  context.terminal.print(answer.acceptance.summary);
  for (const paragraph of answer.advice) context.terminal.print(printableMessage(paragraph));
}

const PASSWORD_INPUT = `USER defaults to ${USER_DEFAULT}. The command prompts for the password or reads one line from stdin; the minimum length is ${PASSWORD_LENGTH_MIN} characters.`;

export const userAdd: Command = {
  argumentsUsage: '[USER]',
  options: { role: { value: 'ROLE', help: 'viewer, operator or administrator (default)' } },
  details: [
    PASSWORD_INPUT,
    "Users are cluster-wide and separate from the hosts' accounts. The command is refused if the user exists with another password or role.",
  ],
  examples: ['nyxctl user add', 'nyxctl user add alice --role viewer', 'pass show cluster | nyxctl user add'],
  async run(context, [name = USER_DEFAULT], options) {
    const { terminal, program } = context;
    const role = roleOption(options) ?? 'administrator';
    report(context, await context.api().addUser(name, await newPassword(terminal, name), role));
    terminal.print(terminal.styles.dim(marked`Next: [[${program} console${name === USER_DEFAULT ? '' : ` ${name}`}]]`));
    return EXIT.done;
  },
};

export const passwd: Command = {
  argumentsUsage: '[USER]',
  options: {},
  details: [PASSWORD_INPUT, "Changing the password ends the user's sessions."],
  examples: ['nyxctl user password alice'],
  async run(context, [name = USER_DEFAULT]) {
    const api = context.api();
    await currentRole(api, name);
    const password = await newPassword(context.terminal, name);
    // Another administrator may have demoted or removed the user while the prompt was open.
    report(context, await api.putUser(name, password, await currentRole(api, name)));
    return EXIT.done;
  },
};

async function currentRole(api: ApiClient, name: string): Promise<UserRole> {
  const user = (await api.users()).find((each) => each.name === name);
  if (user) return user.role;
  throw new NyxError('NYX_CLUSTER_UNKNOWN_USER', `There is no user named ${name}.`);
}

export const userList: Command = {
  argumentsUsage: '',
  options: {},
  details: [],
  examples: [],
  async run(context) {
    const { terminal, program } = context;
    const users = await context.api().users();
    context.result({ users });
    if (users.length === 0) terminal.print(marked`There are no users. To create one: [[${program} user add]]`);
    else {
      const rows = users.map(({ name, role, passwordSet, createdBy }) => [
        name,
        role,
        passwordSet ? 'set' : 'none',
        createdBy ?? '-',
      ]);
      for (const line of formatTable(['NAME', 'ROLE', 'PASSWORD', 'CREATED BY'], rows, terminal)) terminal.print(line);
    }
    return EXIT.done;
  },
};

export const userRole: Command = {
  argumentsUsage: 'USER ROLE',
  options: {},
  details: [
    'A viewer can only read. An operator can also start, stop, restart, move and clean up resources, and use standby and ' +
      'maintenance mode. An administrator can do everything, and equals root on every node.',
    "The password stays the same. The user's sessions end, and their tokens are limited to the new role.",
  ],
  examples: ['nyxctl user role alice operator'],
  async run(context, [name = '', word = '']) {
    const role = parseRole(word);
    report(context, await context.api().setRole(name, role));
    return EXIT.done;
  },
};

export const userRemove: Command = {
  argumentsUsage: 'USER',
  options: {},
  details: ["The user's sessions, tokens and invitations end immediately on all nodes."],
  examples: ['nyxctl user remove alice'],
  async run(context, [name = '']) {
    const { terminal, program } = context;
    const answer = await context.api().removeUser(name);
    if (answer.changed) report(context, answer);
    else {
      context.result(answer);
      terminal.print(`unchanged: there is no user named ${name}, so nothing was removed`);
      terminal.note(marked`List the users: [[${program} user list]]`);
    }
    return EXIT.done;
  },
};

export const userSignOut: Command = {
  argumentsUsage: 'USER',
  options: {},
  details: [
    marked`Sign a user out when a signed-in device is lost, for example. The password is not changed. To change it too: [[nyxctl user password USER]]`,
  ],
  examples: ['nyxctl user sign-out alice'],
  async run(context, [name = '']) {
    report(context, await context.api().endSessions(name));
    return EXIT.done;
  },
};

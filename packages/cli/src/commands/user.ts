/** `passwd` and `user`: manage the users who can sign in, for example to the web console. */
import { type ApiClient, PASSWORD_LENGTH_MIN } from '@nyx/api/client';
import type { Command } from '../command.ts';
import { EXIT } from '../exit-code.ts';
import { scopeOption } from '../scope-option.ts';
import { formatTable } from '../screens/table.ts';
import type { Terminal } from '../terminal.ts';
import { UsageError } from '../usage-error.ts';

/** The default user name, familiar to Pacemaker and pcs administrators. */
export const USER_DEFAULT = 'hacluster';

/** Reads the new password: twice and without echo on a terminal, otherwise from the first line of stdin. */
async function newPassword(terminal: Terminal, name: string): Promise<string> {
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

export const passwd: Command = {
  summary: "Create a user or change a user's password",
  argumentsUsage: '[USER]',
  argumentCount: [0, 1],
  options: {
    scope: { value: 'SCOPE', help: 'read or admin (default for a new user); only admin users can make changes' },
  },
  details: [
    `Users are cluster-wide and separate from the hosts' accounts. USER defaults to ${USER_DEFAULT} and is created if needed. There is no default ` +
      'password. The command prompts for the password or reads one line from stdin; the minimum length is 10 characters. ' +
      "Changing the password ends the user's sessions.",
  ],
  examples: ['nyxctl passwd', 'nyxctl passwd alice --scope read', 'pass show cluster | nyxctl passwd'],
  async run(context, [name = USER_DEFAULT], options) {
    const { terminal, program } = context;
    const api = context.api();
    const scope = scopeOption(options) ?? (await scopeOf(api, name));
    const { acceptance } = await api.putUser(name, await newPassword(terminal, name), scope);
    terminal.print(acceptance.summary);
    terminal.print(terminal.styles.dim(`Next: ${program} console${name === USER_DEFAULT ? '' : ` ${name}`}`));
    return EXIT.done;
  },
};

const scopeOf = async (api: ApiClient, name: string) =>
  (await api.users()).find((user) => user.name === name)?.scope ?? 'admin';

export const userList: Command = {
  summary: 'List users',
  argumentsUsage: '',
  argumentCount: [0, 0],
  options: { json: { help: 'Print as JSON' } },
  details: [],
  examples: [],
  async run(context, _given, options) {
    const { terminal, program } = context;
    const users = await context.api().users();
    if (options.has('json')) terminal.print(JSON.stringify(users, null, 2));
    else if (users.length === 0) terminal.print(`There are no users. To create one: ${program} passwd`);
    else {
      const rows = users.map(({ name, scope }) => [name, scope]);
      for (const line of formatTable(['NAME', 'SCOPE'], rows, terminal)) terminal.print(line);
    }
    return EXIT.done;
  },
};

export const userRemove: Command = {
  summary: 'Delete a user',
  argumentsUsage: 'USER',
  argumentCount: [1, 1],
  options: {},
  details: ["The user's sessions end immediately on all nodes."],
  examples: ['nyxctl user remove alice'],
  async run(context, [name = '']) {
    const { acceptance } = await context.api().removeUser(name);
    context.terminal.print(acceptance.summary);
    return EXIT.done;
  },
};

export const userSignOut: Command = {
  summary: 'End all sessions of a user',
  argumentsUsage: 'USER',
  argumentCount: [1, 1],
  options: {},
  details: [
    'Sign a user out when a signed-in device is lost, for example. The password is not changed. To change it too: nyxctl passwd USER',
  ],
  examples: ['nyxctl user sign-out alice'],
  async run(context, [name = '']) {
    const { acceptance } = await context.api().endSessions(name);
    context.terminal.print(acceptance.summary);
    return EXIT.done;
  },
};

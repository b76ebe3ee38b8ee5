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
  const password = await line(`New password of ${name}: `);
  if (password === '') throw new UsageError('No password was given, so nothing was changed.');
  if ([...password].length < PASSWORD_LENGTH_MIN)
    throw new UsageError(`A password has at least ${PASSWORD_LENGTH_MIN} characters, so nothing was changed.`);
  if (terminal.confirm !== null && (await line('Once more: ')) !== password) {
    throw new UsageError('The passwords differ, so nothing was changed.');
  }
  return password;
}

export const passwd: Command = {
  summary: 'Set the password by which somebody signs in at every node',
  argumentsUsage: '[USER]',
  argumentCount: [0, 1],
  options: { scope: { value: 'SCOPE', help: 'read, or admin, which may change things (the default for a new user)' } },
  details: [
    `Users belong to the cluster, not to its hosts; ${USER_DEFAULT} unless another one is named, who is added where there is none. There is no default ` +
      'password. It is asked for, or read as one line from standard input, and has at least 10 characters. Whoever is signed in with the ' +
      'old one is signed out.',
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
  summary: 'List the users of the cluster',
  argumentsUsage: '',
  argumentCount: [0, 0],
  options: { json: { help: 'Print it as JSON' } },
  details: [],
  examples: [],
  async run(context, _given, options) {
    const { terminal, program } = context;
    const users = await context.api().users();
    if (options.has('json')) terminal.print(JSON.stringify(users, null, 2));
    else if (users.length === 0) terminal.print(`There are no users. To add one: ${program} passwd`);
    else {
      const rows = users.map(({ name, scope }) => [name, scope]);
      for (const line of formatTable(['NAME', 'SCOPE'], rows, terminal)) terminal.print(line);
    }
    return EXIT.done;
  },
};

export const userRemove: Command = {
  summary: 'Let somebody sign in no more',
  argumentsUsage: 'USER',
  argumentCount: [1, 1],
  options: {},
  details: ['Whoever is signed in as that user is signed out at once, on every node.'],
  examples: ['nyxctl user remove alice'],
  async run(context, [name = '']) {
    const { acceptance } = await context.api().removeUser(name);
    context.terminal.print(acceptance.summary);
    return EXIT.done;
  },
};

export const userSignOut: Command = {
  summary: 'Sign somebody out everywhere',
  argumentsUsage: 'USER',
  argumentCount: [1, 1],
  options: {},
  details: ['Such as when a phone is lost. The password stays as it is; to change it too: nyxctl passwd USER'],
  examples: ['nyxctl user sign-out alice'],
  async run(context, [name = '']) {
    const { acceptance } = await context.api().endSessions(name);
    context.terminal.print(acceptance.summary);
    return EXIT.done;
  },
};

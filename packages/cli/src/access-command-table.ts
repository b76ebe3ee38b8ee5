/** The commands for users and API tokens. */
import type { TableEntry } from './command.ts';

export const ACCESS_ENTRIES: readonly TableEntry[] = [
  {
    words: 'passwd',
    kind: 'state',
    summary: "Create a user or change a user's password",
    load: async () => (await import('./commands/user.ts')).passwd,
  },
  {
    words: 'user list',
    kind: 'query',
    summary: 'List users',
    load: async () => (await import('./commands/user.ts')).userList,
  },
  {
    words: 'user role',
    kind: 'state',
    summary: "Change a user's role",
    load: async () => (await import('./commands/user.ts')).userRole,
  },
  {
    words: 'user remove',
    kind: 'state',
    summary: 'Delete a user',
    load: async () => (await import('./commands/user.ts')).userRemove,
  },
  {
    words: 'user sign-out',
    kind: 'action',
    summary: 'End all sessions of a user',
    load: async () => (await import('./commands/user.ts')).userSignOut,
  },
  {
    words: 'token create',
    kind: 'state',
    summary: 'Create a token for remote API access',
    load: async () => (await import('./commands/token.ts')).tokenCreate,
  },
  {
    words: 'token list',
    kind: 'query',
    summary: 'List API tokens',
    load: async () => (await import('./commands/token.ts')).tokenList,
  },
  {
    words: 'token revoke',
    kind: 'state',
    summary: 'Revoke an API token',
    load: async () => (await import('./commands/token.ts')).tokenRevoke,
  },
  {
    words: 'token fingerprint',
    kind: 'query',
    summary: 'Show the certificate fingerprint for --fingerprint',
    load: async () => (await import('./commands/token.ts')).tokenFingerprint,
  },
];

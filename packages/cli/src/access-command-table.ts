/** The commands for users and API tokens. */

export const ACCESS_ENTRIES = [
  {
    words: 'passwd',
    summary: "Create a user or change a user's password",
    load: async () => (await import('./commands/user.ts')).passwd,
  },
  {
    words: 'user list',
    summary: 'List users',
    load: async () => (await import('./commands/user.ts')).userList,
  },
  {
    words: 'user role',
    summary: "Change a user's role",
    load: async () => (await import('./commands/user.ts')).userRole,
  },
  {
    words: 'user remove',
    summary: 'Delete a user',
    load: async () => (await import('./commands/user.ts')).userRemove,
  },
  {
    words: 'user sign-out',
    summary: 'End all sessions of a user',
    load: async () => (await import('./commands/user.ts')).userSignOut,
  },
  {
    words: 'token create',
    summary: 'Create a token for remote API access',
    load: async () => (await import('./commands/token.ts')).tokenCreate,
  },
  {
    words: 'token list',
    summary: 'List API tokens',
    load: async () => (await import('./commands/token.ts')).tokenList,
  },
  {
    words: 'token revoke',
    summary: 'Revoke an API token',
    load: async () => (await import('./commands/token.ts')).tokenRevoke,
  },
  {
    words: 'token fingerprint',
    summary: 'Show the certificate fingerprint for --fingerprint',
    load: async () => (await import('./commands/token.ts')).tokenFingerprint,
  },
];

/** What users other than root can do with the file of a secret or a key. `files/secret-file.ts` has the rule. */

export type Exposure = 'private' | 'readable' | 'writable';

/** Returns the shell command that makes the files private, also if another user owns them. */
export const restrictAccess = (paths: string): string => `chown root ${paths} && chmod 0600 ${paths}`;

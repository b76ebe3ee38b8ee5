/** What an administrator should know or do after changing a user or a secret. Every client shows these sentences. */

import type { SecretChange } from '@nyx/contract';
import { listedInFull, t } from '@nyx/foundation';
import type { RouteOptions } from './route-options.ts';

type Access = Pick<RouteOptions, 'service' | 'tokens' | 'invitations'>;

const about = (names: readonly string[], sentence: (list: string) => string): string[] =>
  names.length === 0 ? [] : [sentence(listedInFull(names))];

const tokensOf = ({ tokens }: Access, name: string): string[] =>
  tokens.list().flatMap((token) => (token.user === name ? token.name : []));

const invitationsOf = ({ invitations }: Access, name: string): string[] =>
  invitations.list().flatMap(({ user, id }) => (user === name ? id : []));

function createdUsers({ service }: Access, name: string): string[] {
  const created = service.users.known().filter((user) => user.createdBy === name && user.name !== name);
  return about(
    created.map((user) => user.name),
    (list) => t`Users that ${name} created, which still have access: ${list}`,
  );
}

/** For a user who is about to be deleted or given a role below administrator. */
export function demotionAdvice(access: Access, name: string): string[] {
  const user = access.service.users.known().find((each) => each.name === name);
  if (user?.role !== 'administrator') return createdUsers(access, name);
  return [
    ...createdUsers(access, name),
    t`${name} was an administrator, which equals root on every node. If you no longer trust ${name}:`,
    t`1. Review their changes: [[nyxctl audit]]`,
    t`2. Replace the passwords, tokens and secrets that they may know.`,
    t`3. Replace the cluster key: [[nyxctl key rotate]]`,
  ];
}

/** For a user who is about to be deleted. */
export const removalAdvice = (access: Access, name: string): string[] => [
  t`All sessions and sign-in links of ${name} have ended.`,
  ...about(tokensOf(access, name), (list) => t`Revoked tokens: ${list}`),
  ...about(invitationsOf(access, name), (list) => t`Withdrawn invitations: ${list}`),
  ...demotionAdvice(access, name),
];

/** Names the access that a new password has not ended, and that a thief of the old one may have created. */
export function passwordAdvice(access: Access, name: string): string[] {
  const remaining = [
    ...about(tokensOf(access, name), (list) => t`Tokens of ${name}, which stay valid: ${list}`),
    ...about(invitationsOf(access, name), (list) => t`Invitations of ${name}, which stay valid: ${list}`),
    ...createdUsers(access, name),
  ];
  if (remaining.length === 0) return [];
  return [...remaining, t`If the old password may have leaked, an administrator should review and remove these.`];
}

function useAdvice({ kind, id }: SecretChange['usedBy'][number]): string {
  return {
    'fence-device': t`The fence device ${id} uses the new value. To test it: [[nyxctl fence-device test ${id}]]`,
    alert: t`The alert ${id} uses the new value. To test it: [[nyxctl alert test ${id}]]`,
    witness: t`The witness uses the new value.`,
    resource: t`${id} was not restarted. If it reads the value only at its start, restart it, which interrupts it: [[nyxctl restart ${id}]]`,
  }[kind];
}

/** For a secret that has been set. */
export const secretAdvice = ({ changed, usedBy, missingOn }: SecretChange): string[] => [
  ...(changed ? usedBy.map(useAdvice) : []),
  ...about(
    missingOn,
    (list) =>
      t`Not yet stored on ${list}. A node gets the value when it is online together with a node that has it. Keep a copy until then.`,
  ),
];

/** Explains an invalid name of a user, token or secret. Users type these, and should not have to read a regular expression. */
import { SecretName, TokenName, UserName } from '@nyx/contract';
import { NyxError, t } from '@nyx/foundation';
import type { FastifyError } from 'fastify';

/** Returns `null` if the request has failed for another reason. */
export function invalidNameError(thrown: unknown): NyxError | null {
  const { validation = [] } = (thrown ?? {}) as Partial<FastifyError>;
  const violates = (schema: object): boolean =>
    validation.some(({ params }) => params.pattern === Reflect.get(schema, 'pattern'));
  const remedy = [UserName, TokenName].some(violates)
    ? t`Use at most 64 ASCII letters, digits, periods, hyphens and underscores, and begin with a letter or digit.`
    : violates(SecretName) &&
      t`Use only ASCII letters, digits, periods, hyphens and underscores, and begin with a letter or underscore.`;
  return remedy ? new NyxError('NYX_API_INVALID_REQUEST', t`The name is invalid.`, { remedy }) : null;
}

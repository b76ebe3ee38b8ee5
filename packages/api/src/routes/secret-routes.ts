/** Routes under `secrets`: list, set and remove secrets. No route returns a value. */

import { Revision, SecretChange, SecretName, SecretSummary, SITE_CERTIFICATE_SECRET } from '@nyx/contract';
import { NyxError, t } from '@nyx/foundation';
import { Type } from 'typebox';
import { checkRevision, RevisionQuery, revisionOf } from '../http/revision.ts';
import { Advice, Listing } from '../http/schemas.ts';
import { secretAdvice } from '../server/advice.ts';
import type { RoutePlugin } from '../server/route-options.ts';

const tags = ['configuration'];
const changing = {
  tags,
  params: Type.Object({ name: SecretName }),
  querystring: RevisionQuery,
  response: { 200: SecretChange },
};

function unreserved(name: string): string {
  if (name !== SITE_CERTIFICATE_SECRET) return name;
  throw new NyxError('NYX_HOST_SECRET_IN_USE', t`The secret ${name} is reserved for the site certificate.`, {
    remedy: t`Use \`nyxctl certificate install --cert FILE --key FILE\` or \`nyxctl certificate remove\`.`,
  });
}

export const secretRoutes: RoutePlugin = async (app, { equipment: { secrets } }) => {
  const list = async () => (await secrets.list()).map((each) => ({ ...each, revision: revisionOf(each.changedAt) }));
  async function changeable(name: string, revision: string | undefined): Promise<string> {
    // A listing waits for the other nodes, so only a request with a revision asks for one.
    if (revision !== undefined)
      checkRevision(name, revision, (await list()).find((each) => each.name === name)?.revision);
    return unreserved(name);
  }

  app.get(
    '/secrets',
    {
      schema: {
        operationId: 'listSecrets',
        summary: 'List the names of the secrets',
        tags,
        response: { 200: Listing('secrets', Type.Object({ ...SecretSummary.properties, revision: Revision })) },
      },
    },
    async () => ({ secrets: await list() }),
  );

  app.put(
    '/secrets/:name',
    {
      config: { keepsBody: true },
      schema: {
        ...changing,
        operationId: 'setSecret',
        summary: 'Store or replace a secret on all nodes',
        description: 'A node that is offline gets the value when it returns. No resource is restarted.',
        response: { 200: Type.Object({ ...SecretChange.properties, advice: Advice }) },
        // No agent can receive a NUL, and Node.js would quote the value in its error.
        body: Type.Object(
          { value: Type.String({ minLength: 1, maxLength: 8192, pattern: '^[^\\x00]*$' }) },
          { additionalProperties: false },
        ),
      },
    },
    async ({ params, query, body }) => {
      const change = await secrets.set(await changeable(params.name, query.revision), body.value);
      return { ...change, advice: secretAdvice(change) };
    },
  );

  app.delete(
    '/secrets/:name',
    { schema: { ...changing, operationId: 'removeSecret', summary: 'Remove an unused secret from all nodes' } },
    async ({ params, query }) => secrets.remove(await changeable(params.name, query.revision)),
  );
};

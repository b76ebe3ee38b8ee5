/** Routes for the TLS certificates of the local node, and for the site certificate of the cluster. */
import { SecretChange } from '@nyx/contract';
import { type Static, Type } from 'typebox';
import { CertificateView, Changed, KeyAndChain } from '../http/schemas.ts';
import type { RoutePlugin } from '../server/route-options.ts';

export const certificateRoutes: RoutePlugin = async (app, { certificate, setSiteCertificate }) => {
  const shared = { tags: ['this node'], response: { 200: Type.Ref('CertificateView') } };
  const Installed = Type.Object(
    { changed: Changed, missingOn: SecretChange.properties.missingOn, ...CertificateView.properties },
    { additionalProperties: false },
  );
  const scope = Type.Enum(['cluster', 'node'], {
    description: "`cluster` (default) also deletes this node's own site certificate, which would take precedence.",
  });
  const querystring = Type.Object({ scope: Type.Optional(scope) }, { additionalProperties: false });
  const changing = { ...shared, querystring, response: { 200: Installed } };
  const install = async (site: KeyAndChain | null, query: Static<typeof querystring>) => ({
    ...(await setSiteCertificate(site, query.scope ?? 'cluster')),
    ...(await certificate()),
  });

  app.get(
    '/certificate',
    { schema: { ...shared, operationId: 'getCertificate', summary: 'Get the TLS certificates of this node' } },
    async () => certificate(),
  );

  app.put(
    '/certificate',
    {
      schema: {
        ...changing,
        operationId: 'installCertificate',
        summary: 'Install a site certificate for the cluster or this node',
        description:
          'Checks the key, the order of the chain and the validity periods, and uses the certificate for new ' +
          "connections. Clients that pin the cluster's CA are not affected.",
        body: KeyAndChain,
      },
    },
    async ({ body, query }) => install(body, query),
  );

  app.delete(
    '/certificate',
    { schema: { ...changing, operationId: 'removeCertificate', summary: 'Remove the site certificate' } },
    async ({ query }) => install(null, query),
  );
};

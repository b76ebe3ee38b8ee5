/** Routes for the TLS certificates of the local node. */
import { Type } from 'typebox';
import { KeyAndChain } from '../schemas.ts';
import type { RoutePlugin } from '../server/route-options.ts';

export const certificateRoutes: RoutePlugin = async (app, { certificate, setSiteCertificate }) => {
  const shared = { tags: ['this node'], response: { 200: Type.Ref('CertificateView') } };

  app.get(
    '/certificate',
    { schema: { ...shared, operationId: 'getCertificate', summary: 'Get the TLS certificates of this node' } },
    async () => certificate(),
  );

  app.put(
    '/certificate',
    {
      schema: {
        ...shared,
        operationId: 'installCertificate',
        summary: 'Install a site certificate on this node',
        description:
          'Checks the key, the order of the chain and the validity periods, and uses the certificate for new ' +
          "connections. Clients that pin the cluster's CA are not affected.",
        body: KeyAndChain,
      },
    },
    async ({ body }) => {
      await setSiteCertificate(body);
      return certificate();
    },
  );

  app.delete(
    '/certificate',
    { schema: { ...shared, operationId: 'removeCertificate', summary: 'Remove the site certificate of this node' } },
    async () => {
      await setSiteCertificate(null);
      return certificate();
    },
  );
};

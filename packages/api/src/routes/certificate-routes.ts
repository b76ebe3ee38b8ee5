/** Routes for the TLS certificates of the local node. */
import { Type } from 'typebox';
import { CertificateView, Changed, KeyAndChain } from '../http/schemas.ts';
import type { RoutePlugin } from '../server/route-options.ts';

export const certificateRoutes: RoutePlugin = async (app, { certificate, setSiteCertificate }) => {
  const shared = { tags: ['this node'], response: { 200: Type.Ref('CertificateView') } };
  const Installed = Type.Object({ changed: Changed, ...CertificateView.properties }, { additionalProperties: false });
  const changing = { ...shared, response: { 200: Installed } };
  const install = async (site: KeyAndChain | null) => ({
    changed: await setSiteCertificate(site),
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
        summary: 'Install a site certificate on this node',
        description:
          'Checks the key, the order of the chain and the validity periods, and uses the certificate for new ' +
          "connections. Clients that pin the cluster's CA are not affected.",
        body: KeyAndChain,
      },
    },
    async ({ body }) => install(body),
  );

  app.delete(
    '/certificate',
    { schema: { ...changing, operationId: 'removeCertificate', summary: 'Remove the site certificate of this node' } },
    async () => install(null),
  );
};

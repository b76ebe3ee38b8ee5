/**
 * Decides which remote clients may call each route.
 *
 * A viewer changes nothing but their own password. An operator directs the configured resources, but cannot choose the code
 * that runs, read a secret, or override fencing and quorum. Every other route needs an administrator, or root's socket.
 */

import { describeRole, hasRole, type UserRole } from '@nyx/contract';
import { assert, NyxError, t } from '@nyx/foundation';
import { describePrincipal, type Principal } from './principal.ts';
import { PUBLIC_ROUTES } from './public-routes.ts';

/** The lowest role that may call a route, or the kind of credential that the route takes instead. */
export type Access = UserRole | 'public' | 'authenticated' | 'invitation' | 'viewer or peer' | 'root';

export const ROUTE_TABLE: Readonly<Record<string, Access>> = {
  ...Object.fromEntries(PUBLIC_ROUTES.map((route) => [route, 'public'])),
  'GET /caller': 'authenticated',

  'POST /api/v1/join/preview': 'invitation',
  'POST /api/v1/join': 'invitation',

  'GET /api/v1/status': 'viewer or peer',
  'GET /api/v1/certificate': 'viewer or peer',

  'GET /metrics': 'viewer',
  'GET /api/v1/live': 'viewer',
  'GET /api/v1/views': 'viewer',
  'GET /api/v1/addresses': 'viewer',
  'GET /api/v1/status/trends': 'viewer',
  'GET /api/v1/nodes': 'viewer',
  'GET /api/v1/attributes': 'viewer',
  'GET /api/v1/resources': 'viewer',
  'GET /api/v1/resources/:id': 'viewer',
  'GET /api/v1/resources/:id/why': 'viewer',
  'GET /api/v1/resources/:id/why-not': 'viewer',
  'GET /api/v1/events': 'viewer',
  'GET /api/v1/incidents': 'viewer',
  'GET /api/v1/incidents/:id': 'viewer',
  'GET /api/v1/recovery': 'viewer',
  'GET /api/v1/configuration': 'viewer',
  'GET /api/v1/configuration/versions': 'viewer',
  'GET /api/v1/configuration/versions/:version': 'viewer',
  'GET /api/v1/configuration/versions/:version/changes': 'viewer',
  'GET /api/v1/agents': 'viewer',
  'GET /api/v1/alerts': 'viewer',
  'GET /api/v1/ring': 'viewer',
  'GET /api/v1/ring/trends': 'viewer',
  'GET /api/v1/registry': 'viewer',
  'GET /api/v1/registry/:key': 'viewer',
  'GET /api/v1/session': 'viewer',
  'DELETE /api/v1/session': 'viewer',
  'PUT /api/v1/session/password': 'viewer',
  'POST /api/v1/configuration/check': 'viewer',
  'POST /api/v1/what-if': 'viewer',
  'POST /api/v1/simulate': 'viewer',
  'POST /api/v1/plan': 'viewer',
  'POST /api/v1/plan/refusals': 'viewer',

  // An agent may print data of its service, which Nyx cannot recognize and redact.
  'GET /api/v1/resources/:id/logs': 'operator',
  'POST /api/v1/nodes/standby': 'operator',
  'POST /api/v1/nodes/unstandby': 'operator',
  'POST /api/v1/nodes/:name/standby': 'operator',
  'POST /api/v1/nodes/:name/unstandby': 'operator',
  'POST /api/v1/resources/:id/move': 'operator',
  'POST /api/v1/resources/:id/start': 'operator',
  'POST /api/v1/resources/:id/stop': 'operator',
  'POST /api/v1/resources/:id/restart': 'operator',
  'POST /api/v1/resources/:id/reload': 'operator',
  'POST /api/v1/checks': 'operator',
  'POST /api/v1/resources/:id/cleanup': 'operator',
  'POST /api/v1/acknowledgments/:id': 'operator',
  'DELETE /api/v1/acknowledgments/:id': 'operator',
  'POST /api/v1/cleanup': 'operator',
  'POST /api/v1/maintenance': 'operator',

  'PUT /api/v1/configuration': 'administrator',
  // A plan without a restart would confirm a guessed password.
  'POST /api/v1/configuration/plan': 'administrator',
  'POST /api/v1/configuration/validate-all': 'administrator',
  'POST /api/v1/configuration/draft': 'administrator',
  'GET /api/v1/configuration/entries': 'administrator',
  'GET /api/v1/secrets': 'administrator',
  'PUT /api/v1/secrets/:name': 'administrator',
  'DELETE /api/v1/secrets/:name': 'administrator',
  // Root runs the named program to read its metadata.
  'GET /api/v1/agents/:id': 'administrator',
  'GET /api/v1/drbd/layouts': 'administrator',
  'POST /api/v1/nodes/:name/fence': 'administrator',
  'POST /api/v1/nodes/:name/power-on': 'administrator',
  'POST /api/v1/recovery': 'administrator',
  'POST /api/v1/recovery/local-data': 'administrator',
  'POST /api/v1/databases/:id/promote': 'administrator',
  'POST /api/v1/databases/:id/rebuild': 'administrator',
  'POST /api/v1/nodes/:name/fence-measurement': 'administrator',
  'POST /api/v1/nodes/:name/failover-test': 'administrator',
  'PUT /api/v1/nodes/:name/failover-test/result': 'administrator',
  'GET /api/v1/audit': 'administrator',
  'POST /api/v1/audit': 'administrator',
  'POST /api/v1/doctor': 'administrator',
  'POST /api/v1/report': 'administrator',
  'POST /api/v1/fence-devices/:id/test': 'administrator',
  'POST /api/v1/alerts/:id/test': 'administrator',
  'POST /api/v1/handover': 'administrator',
  'POST /api/v1/handover/steps': 'administrator',
  'POST /api/v1/handover/plan': 'administrator',
  'POST /api/v1/handover/claims': 'administrator',
  'POST /api/v1/daemon/stop': 'administrator',
  'POST /api/v1/announce-restart': 'administrator',
  'POST /api/v1/ring/rotate-key': 'administrator',
  'POST /api/v1/ring/reload': 'administrator',
  'PUT /api/v1/ring/expected-votes': 'administrator',
  'PUT /api/v1/registry/:key': 'administrator',
  'POST /api/v1/registry/:key/increment': 'administrator',
  'DELETE /api/v1/registry/:key': 'administrator',
  'PUT /api/v1/certificate': 'administrator',
  'DELETE /api/v1/certificate': 'administrator',
  'GET /api/v1/invitations': 'administrator',
  'POST /api/v1/invitations': 'administrator',
  'DELETE /api/v1/invitations/:id': 'administrator',
  'POST /api/v1/session/codes': 'administrator',
  'GET /api/v1/tokens': 'administrator',
  'POST /api/v1/tokens': 'administrator',
  'DELETE /api/v1/tokens/:name': 'administrator',
  'GET /api/v1/users': 'administrator',
  'PUT /api/v1/users/:name': 'administrator',
  'DELETE /api/v1/users/:name': 'administrator',
  'DELETE /api/v1/users/:name/sessions': 'administrator',

  // The response has the password hashes, and the secrets and keys of all hosts.
  'GET /api/v1/backup': 'root',
  // These read and replace any file that an administrator lists, such as a private key.
  'GET /api/v1/files': 'root',
  'POST /api/v1/files/push': 'root',
};

/** `pattern` is the path as it was registered, such as `/api/v1/nodes/:name/fence`. It must be in the table. */
export function accessOf(method: string, pattern: string): Access {
  const access = ROUTE_TABLE[`${method} ${pattern}`];
  assert(access !== undefined, `the route table has no entry for ${method} ${pattern}`);
  return access;
}

/** Throws `NYX_API_FORBIDDEN` unless the principal has the access. */
export function authorize(principal: Principal, access: Access): void {
  const { role, credential } = principal;
  if (access === 'public' || access === 'authenticated') return;
  if (access === 'root') {
    throw new NyxError('NYX_API_FORBIDDEN', t`This request is accepted only on the local socket.`, {
      remedy: t`Run the command as root on a node.`,
    });
  }
  if (access === 'invitation' || credential.kind === 'invitation') {
    if (access === credential.kind) return;
    const detail =
      access === 'invitation'
        ? t`This request requires an invitation.`
        : t`An invitation can only be used to join the cluster.`;
    throw new NyxError('NYX_API_FORBIDDEN', detail, { remedy: t`Join with: [[nyxctl join ADDRESS]]` });
  }
  if (access === 'viewer or peer' && credential.kind === 'node') return;
  const needed = access === 'viewer or peer' ? 'viewer' : access;
  if (hasRole(role, needed)) return;
  throw new NyxError(
    'NYX_API_FORBIDDEN',
    t`This request needs the role ${describeRole(needed)}, but ${describePrincipal(principal)} has the role ${describeRole(role ?? 'peer')}.`,
    { data: { needed } },
  );
}

/** The cluster's secrets as clients see them: names, times and users, but never values. */
import { type Static, Type } from 'typebox';

/** The secret that holds the site certificate of the whole cluster, with its key. */
export const SITE_CERTIFICATE_SECRET = 'nyx.site-certificate';

export const SecretName = Type.String({ pattern: '^[A-Za-z_][A-Za-z0-9_.-]*$', maxLength: 128 });

const SecretUser = Type.Object({
  kind: Type.Enum(['resource', 'fence-device', 'alert', 'witness']),
  id: Type.String(),
});

/** A reference to a secret, by the configuration or by a resource that still runs with an earlier configuration. */
export type SecretUse = Static<typeof SecretUser> & { readonly secret: string };

const DISTRIBUTION = {
  usedBy: Type.Array(SecretUser),
  missingOn: Type.Array(Type.String(), {
    description: 'The nodes that have not confirmed the current version, including those that are offline.',
  }),
};

export const SecretSummary = Type.Object({
  name: Type.String(),
  changedAt: Type.Union([Type.String({ format: 'date-time' }), Type.Null()], {
    description: 'When the secret was last set. Null for a file that was written by hand, which Nyx does not copy.',
  }),
  ...DISTRIBUTION,
});
export type SecretSummary = Static<typeof SecretSummary>;

export const SecretChange = Type.Object({
  changed: Type.Boolean({ description: 'False if all online nodes were already in the requested state.' }),
  ...DISTRIBUTION,
});
export type SecretChange = Static<typeof SecretChange>;

/** Changes need no quorum, because a wrong BMC password must be correctable while a lost node waits to be fenced. */
export interface Secrets {
  /** Returns the secrets of all online nodes, ordered by name. */
  list(): Promise<SecretSummary[]>;
  /**
   * Resolves when the value is on the disk of this node, and of every node that is not in `missingOn`. Restarts nothing.
   * Rejects with `NYX_HOST_SECRET_NOT_STORED`.
   */
  set(name: string, value: string): Promise<SecretChange>;
  /** Like `set`. Also rejects with `NYX_HOST_SECRET_IN_USE`. An unknown name is no error. */
  remove(name: string): Promise<SecretChange>;
  /** Returns this node's value, even if it is outdated. Rejects with `NYX_HOST_SECRET_MISSING` or `NYX_HOST_SECRET_WRITABLE`. */
  read(name: string): Promise<string>;
  /** Calls `listener` when values may have changed, until the returned function is called. */
  onChange(listener: () => void): () => void;
}

/** Exposes the cluster's users and grants to the authentication code, and notifies it of changes. */
import type { AccessState, Grants, UserCredentials, UserDirectory } from '@nyx/contract';

export class ClusterUsers implements UserDirectory {
  #users: readonly UserCredentials[];
  #grants: Grants;
  readonly #listeners = new Set<() => void>();

  constructor({ users, grants }: AccessState) {
    this.#users = users;
    this.#grants = grants;
  }

  known(): readonly UserCredentials[] {
    return this.#users;
  }

  grants(): Grants {
    return this.#grants;
  }

  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Updates the user list. The list is immutable, so an identical reference means that nothing has changed. */
  take({ users, grants }: AccessState): void {
    if (users === this.#users && grants === this.#grants) return;
    this.#users = users;
    this.#grants = grants;
    for (const listener of this.#listeners) listener();
  }
}

/** Exposes the cluster's users to the authentication code, and notifies it of changes. */
import type { UserCredentials, UserDirectory } from '../contract/users.ts';

export class ClusterUsers implements UserDirectory {
  #users: readonly UserCredentials[];
  readonly #listeners = new Set<() => void>();

  constructor(users: readonly UserCredentials[]) {
    this.#users = users;
  }

  known(): readonly UserCredentials[] {
    return this.#users;
  }

  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Updates the user list. The list is immutable, so an identical reference means that nothing has changed. */
  take(users: readonly UserCredentials[]): void {
    if (users === this.#users) return;
    this.#users = users;
    for (const listener of this.#listeners) listener();
  }
}

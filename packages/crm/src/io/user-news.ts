/** Tells whoever lets people in of the users that the cluster has. */
import type { UserCredentials, UserDirectory } from '../contract/users.ts';

export class UserNews implements UserDirectory {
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

  /** Takes the users in force. A change gives another list, so the same one is no news. */
  take(users: readonly UserCredentials[]): void {
    if (users === this.#users) return;
    this.#users = users;
    for (const listener of this.#listeners) listener();
  }
}

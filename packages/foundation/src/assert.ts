/**
 * Assertions that stay enabled in production.
 *
 * After a failed assertion the process's state can no longer be trusted. No layer catches an {@link AssertionFailure}
 * in order to continue: the process exits, and the cluster handles that like any other crash of the node.
 */
export class AssertionFailure extends Error {
  override readonly name = 'AssertionFailure';
}

/**
 * Throws {@link AssertionFailure} if `condition` is falsy. `invariant` states what must be true and becomes the
 * message.
 */
export function assert(condition: unknown, invariant: string): asserts condition {
  if (!condition) throw new AssertionFailure(invariant);
}

/**
 * Makes the compiler check that a `switch` over a union is exhaustive. Throws if a value outside the union occurs at
 * run time.
 */
export function assertNever(value: never, invariant: string): never {
  throw new AssertionFailure(`${invariant}: ${JSON.stringify(value)}`);
}

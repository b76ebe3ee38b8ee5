/** Resolves with the promise's value, or with `null` if the promise rejects or takes longer than `limitMs`. */
export async function within<Value>(promise: Promise<Value>, limitMs: number): Promise<Value | null> {
  const limit = Promise.withResolvers<null>();
  const timer = setTimeout(() => limit.resolve(null), limitMs);
  try {
    return await Promise.race([promise, limit.promise]);
  } catch {
    return null;
  } finally {
    clearTimeout(timer);
  }
}

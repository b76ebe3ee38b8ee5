/** The value, or `null` where it takes longer than `limitMs` or fails. */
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

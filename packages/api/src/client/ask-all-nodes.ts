/** Sends a query that the node passes on to its peers, with a timeout that allows for peers that do not answer. */
import type { Transport } from './transport.ts';

export function askAllNodes<Answer>(transport: Transport, path: string, filters: object): Promise<Answer> {
  const query = Object.fromEntries(Object.entries(filters).map(([name, value]) => [name, String(value)]));
  return transport.request('GET', path, { query, timeoutMs: 30_000 }) as Promise<Answer>;
}

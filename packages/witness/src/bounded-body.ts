/** Reads the body of an HTTP message from a peer that may send any amount. */
import type { IncomingMessage } from 'node:http';

/** Resolves to `null` if the body is too large. The caller must then close the connection. */
export async function readBoundedBody(message: IncomingMessage, bytesMax: number): Promise<string | null> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of message.iterator({ destroyOnReturn: false })) {
    bytes += chunk.length;
    if (bytes > bytesMax) return null;
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString();
}

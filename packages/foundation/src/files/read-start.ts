/** Reads a file whose size is not trusted. */
import { createReadStream } from 'node:fs';
import { buffer } from 'node:stream/consumers';

/** Returns at most `bytesMax` + 1 bytes, so that the caller notices a larger file without holding it in memory. */
export const readStart = (path: string, bytesMax: number): Promise<Buffer> =>
  buffer(createReadStream(path, { end: bytesMax }));

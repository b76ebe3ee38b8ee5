/** Reads a stored agent log. */

import { ResourceLogLine } from '@nyx/contract';
import { readRotatedJson } from '@nyx/foundation/files';
import { Compile } from 'typebox/compile';

const validator = Compile(ResourceLogLine);

/** Returns the lines from the epoch time `sinceMs` on, oldest first. Skips damaged lines. */
export async function readResourceLog(path: string, sinceMs: number): Promise<ResourceLogLine[]> {
  const lines: ResourceLogLine[] = [];
  for await (const line of readRotatedJson(path))
    if (validator.Check(line) && Date.parse(line.at) >= sinceMs) lines.push(line);
  return lines;
}

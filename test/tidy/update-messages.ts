/**
 * `pnpm gen messages` adds new messages to the Japanese catalog with an empty translation, removes unused ones, and
 * lists what is left to translate. The catalog is in source order, so that related messages are next to each other.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { JAPANESE_FILE, markedMessages } from './messages.ts';

const before: Record<string, string> = JSON.parse(readFileSync(JAPANESE_FILE, 'utf8'));
const after = new Map<string, string>();
for (const { key, place } of markedMessages()) {
  if (!before[key] && !after.has(key)) process.stdout.write(`${place}\t${JSON.stringify(key)}\n`);
  after.set(key, before[key] ?? '');
}
writeFileSync(JAPANESE_FILE, `${JSON.stringify(Object.fromEntries(after), null, 2)}\n`);

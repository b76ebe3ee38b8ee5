/** A configuration of any size with primitives, groups, clones and every kind of placement constraint. */
import { document } from './documents.ts';

const DUMMY = '{ agent: "ocf:heartbeat:Dummy" }';

/** Returns a configuration with five primitives for each of `parts`. All but the clones prefer node-1. */
export function mixedDocument(parts: number): string {
  const each = (lines: (part: number) => readonly string[]): string =>
    Array.from({ length: parts }, (_, part) => lines(part).map((line) => `  ${line}\n`))
      .flat()
      .join('');
  const resources = each((part) => [
    `first${part}: ${DUMMY}`,
    `second${part}: ${DUMMY}`,
    `group${part}: { group: { head${part}: ${DUMMY}, tail${part}: ${DUMMY} } }`,
    `clone${part}: { clone: {}, primitive: ${DUMMY} }`,
  ]);
  const constraints = each((part) => [
    `- { locate: first${part}, prefer: node-1, score: 100 }`,
    `- { locate: group${part}, prefer: node-1, score: 100 }`,
    `- { colocate: second${part}, with: first${part} }`,
    `- { order: [first${part}, second${part}] }`,
    `- { order: [clone${part}, group${part}] }`,
  ]);
  return document(`${resources}constraints:\n${constraints}`);
}

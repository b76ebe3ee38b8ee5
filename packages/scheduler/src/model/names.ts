/** Name comparisons that are used to break ties. */

const isDigit = (code: number): boolean => code >= 48 && code <= 57;

/** Returns the end index of the run of digits that starts at `from`. */
function endOfDigits(text: string, from: number): number {
  let end = from;
  while (end < text.length && isDigit(text.charCodeAt(end))) end += 1;
  return end;
}

/** Compares names in natural order, ignoring case: `node2` sorts before `node10`. */
export function compareNames(left: string, right: string): number {
  const a = left.toLowerCase();
  const b = right.toLowerCase();
  let i = 0;
  let j = 0;
  while (i < a.length && j < b.length) {
    const codeA = a.charCodeAt(i);
    const codeB = b.charCodeAt(j);
    if (isDigit(codeA) && isDigit(codeB)) {
      const endA = endOfDigits(a, i);
      const endB = endOfDigits(b, j);
      const difference = Number(a.slice(i, endA)) - Number(b.slice(j, endB));
      if (difference !== 0) return difference;
      i = endA;
      j = endB;
      continue;
    }
    if (codeA !== codeB) return codeA - codeB;
    i += 1;
    j += 1;
  }
  return a.length - i - (b.length - j);
}

/** Removes trailing instance numbers from an ID: `web:1` becomes `web`. */
export const stripInstance = (id: string): string => (id.includes(':') ? id.replace(/(?::\d+)+$/, '') : id);

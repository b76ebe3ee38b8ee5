/** The format of `baseline.txt`, and the rules that decide whether a change keeps its promises. */

/** The values of each subject. The first word of a subject selects its rule. */
export type Promises = ReadonlyMap<string, readonly string[]>;
/** The values of lines with the same subject add up. */
export type Lines = Generator<readonly [subject: string, ...values: string[]]>;

export const BASELINE = 'tools/stable/baseline.txt';
/** The value of an input or a field that may be omitted. */
export const ABSENT = 'absent';

const HEADER = `# The promises of every 1.x release. pnpm gen records compatible changes, and refuses all others.
#
#   role, input, values, json   may gain alternatives; a new input must allow "${ABSENT}"
#   response, field             may lose alternatives
#   limit                       may be relaxed or dropped, but not added to an existing input
#   any other line              stays as it is
`;

export function formatBaseline(promises: Promises): string {
  const lines = [...promises].map(([subject, values]) => {
    const gap = /^(route |command |field \w+$)/.test(subject) ? '\n' : '';
    return `${gap}${subject}${values.length > 0 ? ` = ${values.join(' | ')}` : ''}\n`;
  });
  return HEADER + lines.join('');
}

export const parseBaseline = (text: string): Promises =>
  new Map(
    [...text.matchAll(/^(\w.*?)(?: = (.*))?$/gm)].map(([, subject = '', values]) => [
      subject,
      values?.split(' | ') ?? [],
    ]),
  );

function isKept(subject: string, before: readonly string[], now: readonly string[] | undefined): boolean {
  if (now === undefined) return subject.startsWith('limit ');
  if (before.join() === now.join()) return true;
  if (/^(role|input|values|json) /.test(subject)) return before.every((value) => now.includes(value));
  if (/^(response|field) /.test(subject)) return now.every((value) => before.includes(value)) && now.join() !== 'null';
  if (/^limit .* max\w+$/.test(subject)) return Number(now.join()) > Number(before.join());
  if (/^limit .* min\w+$/.test(subject)) return Number(now.join()) < Number(before.join());
  return false;
}

/** True if a new subject refuses a request, command line or configuration that was valid. */
function isNewDemand(subject: string, values: readonly string[], baseline: Promises): boolean {
  const [, kind, parent] = /^(input|limit) (.*)[ .][^ .\]]+$/.exec(subject) ?? [];
  if (kind === undefined || values.includes(ABSENT)) return false;
  return ['input', 'route', 'command'].some((each) => baseline.has(`${each} ${parent}`));
}

/** Returns one line for each change that could break a program written for `baseline`. */
export function incompatibleChanges(baseline: Promises, current: Promises): readonly string[] {
  const broken = [...baseline].flatMap(([subject, before]) => {
    const now = current.get(subject);
    if (isKept(subject, before, now)) return [];
    return now ? `${subject} was ${before.join(' | ')}, and is now ${now.join(' | ')}` : `${subject} was removed`;
  });
  const demands = [...current].filter(
    ([subject, now]) => !baseline.has(subject) && isNewDemand(subject, now, baseline),
  );
  return [...broken, ...demands.map(([subject]) => `${subject} is a new requirement`)];
}

/**
 * Returns the text that replaces the baseline `text`. Throws if that would break a promise, unless `reset` is given with a
 * version before 1.0.0.
 */
export function updatedBaseline(text: string, current: Promises, reset?: { readonly version: string }): string {
  if (reset && !reset.version.startsWith('1.0.0-'))
    throw new Error(`The baseline can be reset only before 1.0.0, and the version is ${reset.version}.`);
  const baseline = parseBaseline(text);
  const changes = baseline.size > 0 ? incompatibleChanges(baseline, current) : [`${BASELINE} is missing or empty`];
  if (reset || changes.length === 0) return formatBaseline(current);
  throw new Error(
    `Stable interfaces have changed:\n  ${changes.join('\n  ')}\nRestore them, or see "Make an interface stable" in CONTRIBUTING.md.`,
  );
}

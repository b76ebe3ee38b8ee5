/** Reads `deploy/publisher`, the only source of the address, the maintainer and the security contact of a release. */

const ADDRESS = String.raw`[^\s<>@]+@[^\s<>@]+\.[^\s<>@]+`;
const FIELDS = [
  ['URL', /^https?:\/\/(?!\/)[^\s@?#]+$/u, 'an http or https address without credentials, query or fragment'],
  ['Maintainer', new RegExp(`^[^<>,]+ <${ADDRESS}>$`, 'u'), 'Name <address>'],
  ['Security-Contact', new RegExp(`^(?:${ADDRESS}|https://\\S+)$`, 'u'), 'an e-mail address or an https address'],
] as const;

/** Returns the URL in the text of the file, without a final slash. Throws if any field is empty, repeated or invalid. */
export function publishedUrl(text: string): string {
  const valuesOf = (name: string): readonly string[] =>
    text.split('\n').flatMap((line) => (line.startsWith(`${name}:`) ? line.slice(name.length + 1).trimStart() : []));
  const invalid = FIELDS.filter(([name, form]) => !form.test(valuesOf(name).join('\n')));
  if (invalid.length > 0) {
    const lines = invalid.map(([name, , expected]) => `  ${name}: ${expected}`);
    throw new Error(
      ['deploy/publisher is incomplete. Fill in these fields once each, and commit:', ...lines].join('\n'),
    );
  }
  return valuesOf('URL').join('').replace(/\/+$/u, '');
}

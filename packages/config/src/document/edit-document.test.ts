/** An edit changes the requested entry and no other character. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type DocumentEdit, editDocument, readValue } from './edit-document.ts';

const DOCUMENT = `# our cluster
cluster: nyx
nodes:
  alpha:   { id: 1, links: [10.0.0.1] }   # the old one
  beta:    { id: 2, links: [10.0.0.2] }
resources:
  web:
    # serves the shop
    agent: ocf:heartbeat:nginx
    parameters: { port: 80 }   # behind the proxy
    operations:
      monitor: { interval: 10s }

  vip: { agent: ocf:heartbeat:IPaddr2, parameters: { ip: 10.0.0.9 } }
constraints:
  - { locate: web, prefer: alpha }   # the faster one
  # and together
  - colocate: vip
    with: web
# the end
`;

const set = (path: string, text: string): DocumentEdit => ({ type: 'set', path: path.split('.'), text });
const remove = (path: string): DocumentEdit => ({ type: 'remove', path: path.split('.') });
const lines = (text: string): readonly string[] => text.split('\n');

/** Returns the lines that an edit removes (`-`) and adds (`+`). */
function difference(edit: DocumentEdit, document = DOCUMENT): readonly string[] {
  const [before, after] = [lines(document), lines(editDocument(document, [edit]))];
  return [
    ...before.filter((line) => !after.includes(line)).map((line) => `-${line}`),
    ...after.filter((line) => !before.includes(line)).map((line) => `+${line}`),
  ];
}

describe('an edit', () => {
  it.each<[string, DocumentEdit, readonly string[]]>([
    [
      'replacing a value',
      set('resources.web.parameters.port', '8080'),
      ['-    parameters: { port: 80 }   # behind the proxy', '+    parameters: { port: 8080 }   # behind the proxy'],
    ],
    [
      'adding an entry to a flow mapping',
      set('resources.vip.parameters.nic', 'eth0'),
      [
        '-  vip: { agent: ocf:heartbeat:IPaddr2, parameters: { ip: 10.0.0.9 } }',
        '+  vip: { agent: ocf:heartbeat:IPaddr2, parameters: { ip: 10.0.0.9, nic: eth0 } }',
      ],
    ],
    ['adding an entry to a block mapping', set('resources.web.stickiness', '7'), ['+    stickiness: 7']],
    ['adding a resource', set('resources.mail', '{ agent: a }'), ['+  mail: { agent: a }']],
    ['creating a missing section', set('defaults.stickiness', '7'), ['+defaults:', '+  stickiness: 7']],
    [
      'replacing a block with a flow mapping',
      set('resources.web.operations', '{}'),
      ['-    operations:', '-      monitor: { interval: 10s }', '+    operations: {}'],
    ],
    [
      'appending a list item',
      { type: 'add', path: ['constraints'], text: '{ order: [web, vip] }' },
      ['+  - { order: [web, vip] }'],
    ],
    [
      'removing an entry',
      remove('resources.vip'),
      ['-  vip: { agent: ocf:heartbeat:IPaddr2, parameters: { ip: 10.0.0.9 } }'],
    ],
    ['removing a list item', remove('constraints.0'), ['-  - { locate: web, prefer: alpha }   # the faster one']],
    ['removing a multi-line list item', remove('constraints.1'), ['-  - colocate: vip', '-    with: web']],
    [
      'removing the last entry of a mapping',
      remove('resources.web.operations.monitor'),
      ['-    operations:', '-      monitor: { interval: 10s }', '+    operations: {}'],
    ],
  ])('changes only the affected lines: %s', (_, edit, expected) => {
    expect(difference(edit)).toEqual(expected);
  });

  it('is rejected if the path cannot be edited', () => {
    expect(() => editDocument(DOCUMENT, [set('cluster.name', 'x')])).toThrow('cannot be edited automatically');
    expect(() => editDocument(DOCUMENT, [remove('resources.mail')])).toThrow('cannot be edited automatically');
  });

  it('succeeds on every valid path and keeps all comments, in any layout', () => {
    const key = fc.constantFrom('a', 'b', 'c');
    const parts = <Part>(part: fc.Arbitrary<Part>) => fc.dictionary(key, part, { minKeys: 1 });
    const content = parts(parts(fc.oneof(fc.nat(9), parts(fc.nat(9)))));
    const path = fc.array(key, { minLength: 1, maxLength: 3 });
    const styles = fc.iterator(fc.boolean(), { minLength: Number.POSITIVE_INFINITY });
    fc.assert(
      fc.property(content, styles, path, fc.boolean(), (value, isFlow, keys, removes) => {
        const document = written({ ...value, last: 1 }, () => isFlow.next().value ?? false, '');
        const edit: DocumentEdit = removes
          ? { type: 'remove', path: keys }
          : { type: 'set', path: [...keys, 'new'], text: '{ x: 1 }' };
        const isScalarOnTheWay = keys.some((_, index) => typeof at(value, keys.slice(0, index + 1)) === 'number');
        if (removes ? at(value, keys) === undefined : isScalarOnTheWay) {
          expect(() => editDocument(document, [edit])).toThrow('cannot be edited automatically');
          return;
        }
        const after = editDocument(document, [edit]);
        if (!removes) expect(after.match(/#\d+/g)).toEqual(document.match(/#\d+/g));
        expect(at(readValue(after), edit.path)).toEqual(removes ? undefined : { x: 1 });
      }),
    );
  });
});

const at = (value: unknown, path: DocumentEdit['path']): unknown =>
  path.reduce<unknown>((inner, key) => (inner as Record<string, unknown> | undefined)?.[key], value);

let comments = 0;
/** Renders a mapping as YAML. Each nested mapping is in flow style, or in block style with comments. */
function written(value: unknown, isFlow: () => boolean, indent: string): string {
  if (typeof value !== 'object' || value === null) return ` ${value}`;
  if (indent !== '' && isFlow()) return ` ${JSON.stringify(value).replaceAll(':', ': ').replaceAll('"', '')}`;
  const entries = Object.entries(value).map(([key, each]) => {
    comments += 1;
    return `${indent}#${comments}\n${indent}${key}:${written(each, isFlow, `${indent}  `)}`;
  });
  return `${indent === '' ? '' : '\n'}${entries.join('\n')}`;
}

it('appends an entry after the comments at the end of the last one, and before those of its parent', () => {
  const last = 'resources:\n  site:\n    group:\n      web: { agent: a }\n      # mail: later\n\n    # more of site\n';
  const rest = '  # of resources\nconstraints: []\n';
  expect(editDocument(last + rest, [set('resources.next', '{}')])).toBe(`${last}  next: {}\n${rest}`);
});

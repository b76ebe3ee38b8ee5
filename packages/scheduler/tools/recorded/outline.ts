/**
 * Writes a generated CIB as a short outline for the recorded cases, and expands an outline to a CIB again.
 *
 * An outline has one line for each element: its name and its attributes, indented by its depth. After `|` come the
 * name-value pairs of an attribute set, or the operations in a resource's history. IDs that nothing refers to, and
 * attributes with their usual value, are left out. `crm_simulate` and Nyx both get the expanded CIB.
 */
import { type Element, element } from '../fuzz/element.ts';
import { CIB_ATTRIBUTES, GENERATED_NOW_MS } from '../fuzz/generate.ts';
import { digestOf, NodeHistory } from '../fuzz/history.ts';

type Attributes = Readonly<Record<string, string | undefined>>;

const NOW_SECONDS = GENERATED_NOW_MS / 1000;
const INDENT = '  ';
const UNNAMED =
  /^(cluster_property_set|(meta|instance|transient)_attributes|utilization|nvpair|op|lrm|rule|date_spec|\w*expression)$/;

const wordsOf = (attributes: Attributes, usual: Readonly<Record<string, unknown>> = {}): readonly string[] =>
  Object.entries(attributes).flatMap(([key, value]) =>
    value === undefined || value === String(usual[key]) ? [] : [`${key}=${value}`],
  );

const attributesOf = (words: readonly string[]): Attributes => Object.fromEntries(words.map((word) => word.split('=')));

/** Returns the lines of the outline. */
export function outlineOf({ name, attributes, children }: Element, indent = ''): readonly string[] {
  const { id, ...rest } = attributes;
  const own = wordsOf({ id: UNNAMED.test(name) ? undefined : id, ...rest }, name === 'cib' ? CIB_ATTRIBUTES : {});
  const pairs = children
    .filter((child) => child.name === 'nvpair')
    .map((pair) => `${pair.attributes.name}=${pair.attributes.value}`);
  const inline = name === 'lrm_resource' ? children.map(operationText) : pairs.length > 0 ? [pairs.join(' ')] : [];
  const nested = name === 'lrm_resource' ? [] : children.filter((child) => child.name !== 'nvpair');
  const line = [[name, ...own].join(' '), ...inline].join(' | ');
  return [indent + line, ...nested.flatMap((child) => outlineOf(child, indent + INDENT))];
}

/** The attributes of a successful operation an hour ago, of a resource without parameters. */
const usualOperation = (interval = '0') => ({
  interval: '0',
  rc: '0',
  expected: '0',
  status: '0',
  age: '3600',
  digest: digestOf(interval === '0' ? {} : { CRM_meta_timeout: '20000' }),
});

function operationText({ attributes }: Element): string {
  const { id = '', operation, interval, migrate_source, migrate_target } = attributes;
  const outcome = {
    interval,
    rc: attributes['rc-code'],
    expected: attributes['transition-key']?.split(':')[2],
    status: attributes['op-status'],
    age: String(NOW_SECONDS - Number(attributes['last-rc-change'])),
    digest: attributes['op-digest'] ?? 'none',
    slot: id.endsWith('_last_failure_0') ? 'last_failure' : undefined,
    migrate_source,
    migrate_target,
  };
  return [operation, ...wordsOf(outcome, usualOperation(interval))].join(' ');
}

/** Returns the CIB for the lines of an outline. */
export function expandOutline(lines: readonly string[]): Element {
  const open: Element[] = [];
  const pairs = new Map<Element, readonly Element[]>();
  lines.forEach((line, place) => {
    const [[name = '', ...words] = [], ...inline] = line
      .trim()
      .split(' | ')
      .map((part) => part.split(' '));
    const usual = name === 'cib' ? CIB_ATTRIBUTES : UNNAMED.test(name) ? { id: `line-${place}` } : {};
    const made = element(name, { ...usual, ...attributesOf(words) });
    open.length = line.search(/\S/) / INDENT.length;
    open.at(-1)?.children.push(made);
    open.push(made);
    if (name === 'lrm_resource') made.children = historyOf(made, open[2]?.attributes.uname ?? '', inline);
    else pairs.set(made, pairsOf(`line-${place}`, inline.flat()));
  });
  // The schema requires the rule of an attribute set before its pairs.
  for (const [set, values] of pairs) set.children.push(...values);
  return open[0] ?? element('cib');
}

const pairsOf = (stem: string, words: readonly string[]): readonly Element[] =>
  Object.entries(attributesOf(words)).map(([name, value], place) =>
    element('nvpair', { id: `${stem}-${place}`, name, value }),
  );

function historyOf({ attributes }: Element, node: string, operations: readonly (readonly string[])[]): Element[] {
  const history = new NodeHistory(node, NOW_SECONDS);
  for (const [operation = '', ...words] of operations) {
    const written = attributesOf(words);
    const { interval, rc, expected, status, age, digest, slot, ...extra } = {
      slot: 'last',
      ...usualOperation(written.interval),
      ...written,
    };
    history.record(attributes.id ?? '', { agent: { class: '', type: '' } }, operation, {
      intervalMs: Number(interval),
      code: Number(rc),
      expected: Number(expected),
      status: Number(status),
      secondsAgo: Number(age),
      slot: slot === 'last' ? 'last' : 'last_failure',
      ...(digest === 'none' ? {} : { digest }),
      extra,
    });
  }
  return history.written().children[0]?.children[0]?.children ?? [];
}

/**
 * Implements the subset of XPath that agents use: child (`/`) and descendant (`//`) steps with attribute predicates. A
 * full XPath library would need a second document tree and the browser DOM types.
 */
import type { XmlElementText } from './xml-text.ts';

type Condition = (attributes: XmlElementText['attributes']) => boolean;

interface Step {
  readonly isDeep: boolean;
  readonly name: string;
  readonly conditions: readonly Condition[];
}

const STEP = /^(\/\/?)([\w.-]+|\*)((?:\[(?:[^\]'"]|'[^']*'|"[^"]*")*\])*)/;
const CONDITIONS = /\[((?:[^\]'"]|'[^']*'|"[^"]*")*)\]/g;
const BEGINNING = /^\s*starts-with\(\s*@([\w.:-]+)\s*,\s*(?:'([^']*)'|"([^"]*)")\s*\)\s*(?:$|and\b)/;
const TEST = /^\s*@([\w.:-]+)\s*(?:(!?=)\s*(?:'([^']*)'|"([^"]*)"))?\s*(?:$|and\b)/;

/** Returns the elements that match `path`, in document order, or null if the path uses unsupported syntax. */
export function elementsAt(root: XmlElementText, path: string): readonly XmlElementText[] | null {
  const steps = stepsOf(path.trim());
  if (steps === null) return null;
  const document: XmlElementText = { name: '', attributes: {}, children: [root] };
  return steps.reduce<readonly XmlElementText[]>(
    (found, { isDeep, name, conditions }) => {
      const candidates = found.flatMap(({ children }) => (isDeep ? children.flatMap(withDescendants) : children));
      return [...new Set(candidates)].filter(
        (each) => (name === '*' || each.name === name) && conditions.every((holds) => holds(each.attributes)),
      );
    },
    [document],
  );
}

const withDescendants = (element: XmlElementText): readonly XmlElementText[] => [
  element,
  ...element.children.flatMap(withDescendants),
];

function stepsOf(path: string): readonly Step[] | null {
  const steps: Step[] = [];
  for (let rest = path; rest !== '';) {
    const match = STEP.exec(rest);
    if (!match) return null;
    const [all, axis = '', name = '', written = ''] = match;
    const conditions = [...written.matchAll(CONDITIONS)].map(([, text = '']) => conditionsOf(text));
    if (conditions.includes(null)) return null;
    steps.push({ isDeep: axis === '//', name, conditions: conditions.flatMap((each) => each ?? []) });
    rest = rest.slice(all.length);
  }
  return steps.length > 0 ? steps : null;
}

function conditionsOf(text: string): readonly Condition[] | null {
  const conditions: Condition[] = [];
  let rest = text;
  do {
    const beginning = BEGINNING.exec(rest);
    const match = beginning ?? TEST.exec(rest);
    if (!match) return null;
    const [all] = match;
    conditions.push(beginning ? beginningOf(beginning) : testOf(match));
    rest = rest.slice(all.length);
    if (rest === '' && /\band$/.test(all)) return null;
  } while (rest !== '');
  return conditions;
}

function beginningOf([, name = '', single, double = '']: RegExpExecArray): Condition {
  return (attributes) => String(attributes[name] ?? '').startsWith(single ?? double);
}

function testOf([, name = '', relation, single, double]: RegExpExecArray): Condition {
  const wanted = single ?? double;
  return (attributes) => {
    const value = attributes[name];
    if (value === undefined || wanted === undefined) return value !== undefined;
    return (String(value) === wanted) === (relation === '=');
  };
}

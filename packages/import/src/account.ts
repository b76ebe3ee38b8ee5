/** Reports how each CIB element and attribute, and each section and key of `corosync.conf`, was imported. */
import type { XmlElement } from '@nyx/scheduler';
import type { CorosyncConf } from './corosync-conf.ts';
import { judgeCorosyncEntry } from './corosync-verdicts.ts';
import type { Decisions, Fate, Judgement } from './findings.ts';
import { judgeAttribute, judgeElement, judgePair, type PairPlace } from './verdicts.ts';

/** A setting that the import changed, or that blocks the import. */
export interface Finding extends Judgement {
  readonly verdict: Exclude<Fate, 'taken'>;
  readonly file: 'CIB' | 'corosync.conf';
  readonly line: number;
  /**
   * The Pacemaker or Corosync setting that the finding is about, such as `option batch-limit=30` or `<bundle> httpd`.
   */
  readonly what: string;
}

export interface Account {
  /** The number of elements, attributes, sections and keys with each outcome. Every item is counted exactly once. */
  readonly counts: Readonly<Record<Fate, number>>;
  /**
   * The settings that were changed or that block the import, in source order. A finding for an element is not repeated
   * for its children.
   */
  readonly findings: readonly Finding[];
}

export function accountFor(
  configuration: XmlElement | undefined,
  corosync: CorosyncConf,
  decisions: Decisions,
): Account {
  const cib = accountForCib(configuration, decisions);
  const counts = { ...cib.counts };
  const findings = [...cib.findings];
  let section = { path: '', reason: '' };
  for (const entry of corosync.entries) {
    const { kind, path, line } = entry;
    const own = judgeCorosyncEntry(entry);
    const decision = decisions.get(`corosync line ${line}`) ?? decisions.get(`corosync ${path}`);
    const { verdict, reason } = own.verdict === 'blocking' ? own : (decision ?? own);
    counts[verdict] += 1;
    if (verdict === 'taken' || (path.startsWith(`${section.path}.`) && reason === section.reason)) continue;
    if (kind === 'section') section = { path, reason };
    // Report only the names of corosync.conf keys, because a value could be the cluster key.
    findings.push({ verdict, file: 'corosync.conf', line, what: path || 'text outside any section', reason });
  }
  return { counts, findings };
}

function accountForCib(configuration: XmlElement | undefined, decisions: Decisions): Account {
  const counts: Record<Fate, number> = { taken: 0, changed: 0, blocking: 0 };
  const findings: Finding[] = [];
  const note = (judgement: Judgement, line: number, what: string): void => {
    counts[judgement.verdict] += 1;
    if (judgement.verdict !== 'taken')
      findings.push({ ...judgement, verdict: judgement.verdict, file: 'CIB', line, what });
  };
  const countAll = (element: XmlElement, verdict: Fate): void => {
    counts[verdict] += 1 + Object.keys(element.attributes).length;
    for (const child of element.children) countAll(child, verdict);
  };
  const visit = (element: XmlElement, place: PairPlace): void => {
    const { name, attributes, line } = element;
    const words = attributes.id === undefined ? `<${name}>` : `<${name}> ${attributes.id}`;
    const decision = decisions.get(attributes.id ?? name);
    const { judgement, isWhole } = judgeElement(name, place, () => kindsWithin(element));
    const fate = judgement.verdict === 'blocking' ? judgement : (decision ?? judgement);
    if (isWhole || decision?.verdict === 'blocking') {
      findings.push({
        verdict: fate.verdict === 'taken' ? 'changed' : fate.verdict,
        file: 'CIB',
        line,
        what: words,
        reason: fate.reason,
      });
      countAll(element, fate.verdict);
      return;
    }
    note(fate, line, words);
    if (name === 'nvpair') {
      const { name: key = '', value = '' } = attributes;
      // An `nvpair` element gets one import verdict, which covers both its name and its value.
      const pair = decisions.get(`${place} ${key}`) ?? judgePair(place, key, value);
      note(pair, line, `${place === 'timed-meta' ? 'meta' : place} ${key}`);
      counts[pair.verdict] += Object.keys(attributes).length - 1;
      return;
    }
    for (const [key, value] of Object.entries(attributes)) {
      note(judgeAttribute(name, key, value), line, `${key}="${value}" of ${words}`);
    }
    for (const child of element.children) visit(child, placeWithin(element, place));
  };
  if (configuration) visit(configuration, 'parameter');
  return { counts, findings };
}

const kindsWithin = ({ name, children }: XmlElement): readonly string[] => [name, ...children.flatMap(kindsWithin)];

function placeWithin(element: XmlElement, place: PairPlace): PairPlace {
  switch (element.name) {
    case 'crm_config':
      return 'option';
    case 'node':
      return 'node';
    case 'op':
      return 'operation';
    case 'alerts':
      return 'alert';
    case 'meta_attributes':
      if (place === 'alert') return 'alert';
      return kindsWithin(element).includes('date_expression') ? 'timed-meta' : 'meta';
    case 'rsc_defaults':
    case 'op_defaults':
      return 'meta';
    case 'instance_attributes':
      return place === 'meta' || place === 'alert' ? 'parameter' : place;
    case 'resources':
    case 'constraints':
      return 'parameter';
    default:
      return place;
  }
}

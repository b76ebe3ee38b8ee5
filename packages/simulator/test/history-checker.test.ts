/** Hand-written logs that show for each rule of the history checker a violation, and the nearest legal log. */
import { expect, test } from 'vitest';
import type { HistoryEvent } from '../src/history/entries.ts';
import { checkHistory } from '../src/history/history-checker.ts';

const RESOURCES = {
  a: '{ agent: x }',
  b: '{ agent: x }',
  c: '{ agent: x }',
  blocking: '{ agent: x, operations: { monitor: [{ interval: 1s, on-fail: block }] } }',
  group: '{ group: { g1: { agent: x }, g2: { agent: x }, g3: { agent: x } } }',
  clone: '{ clone: {}, primitive: { agent: x } }',
  other: '{ clone: {}, primitive: { agent: x } }',
  whole: '{ clone: { interleave: false }, primitive: { agent: x } }',
  pair: '{ clone: { minimum: 2 }, primitive: { agent: x } }',
  ordered: '{ clone: { ordered: true }, primitive: { agent: x } }',
  stack: '{ promotable: {}, group: { s1: { agent: x }, s2: { agent: x } } }',
  data: '{ promotable: {}, primitive: { agent: x } }',
  told: '{ promotable: { notify: true }, primitive: { agent: x } }',
};

const documentWith = (constraints: string): string => `
nodes: { 1: { attributes: { rack: x } }, 2: { attributes: { rack: x } }, 3: { attributes: { rack: y } } }
resources: { ${Object.entries(RESOURCES).map(([id, resource]) => `${id}: ${resource}`)} }
constraints: [${constraints}]`;

/**
 * Reads one step. `start a@1` is a whole operation on node 1, `start a@1 = 7` one with that exit code, `start a@1 (` its
 * beginning, and `start a@1 )` its successful end.
 */
function eventsOf(step: string): readonly HistoryEvent[] {
  const [verb = '', place = '', phase, code = '0'] = step.split(' ');
  const [resource = '', node = ''] = place.split('@');
  if (verb === 'settled') return [{ type: 'settled' }];
  if (verb === 'managers-lost') return [{ type: 'managers-lost' }];
  if (verb === 'crash') return [{ type: 'crash', resource, node }];
  if (verb === 'lose') return [{ type: 'node-lost', node: place }];
  if (verb === 'inquorate') return [{ type: 'quorum', node: place, isQuorate: false }];
  if (verb === 'unmanage') return [{ type: 'unmanaged', instances: [{ resource, node: null }] }];
  if (verb === 'manage') return [{ type: 'unmanaged', instances: [] }];
  if (verb === 'remove')
    return [{ type: 'configuration', document: documentWith('').replace(`,${resource}: { agent: x }`, '') }];
  if (verb === 'configure') return [{ type: 'configuration', document: documentWith(step.slice(verb.length)) }];
  if (/^p(re|ost)-/.test(verb)) return [{ type: 'begin', resource, node, operation: 'notify', notification: verb }];
  const begin = { type: 'begin', resource, node, operation: verb } as const;
  const end = { ...begin, type: 'end', exitCode: Number(code) } as const;
  return phase === '(' ? [begin] : phase === ')' ? [end] : [begin, end];
}

const AB = '{ order: [a, b] }';
const UP = 'start a@1; start b@2';
const PROMOTED = 'start data@1; start data@2; promote data@1';
const MOVED = 'lose 1; promote data@2';
const CLONES = 'start clone@1; start clone@2';
const TOLD = 'start told@1; post-start told@1; start told@2; post-start told@1; post-start told@2';
const THIRD_TOLD = 'start told@3; post-start told@1; post-start told@2; post-start told@3';
const CHAIN = '{ order: [a, b, c] }';
const BESIDE = 'start a@1; start b@1; start c@1';
const ANY = '{ order: [{ any: [a, c] }, b] }';

/** The constraints, the log, and the rule that the log violates. */
const CASES: readonly (readonly [constraints: string, log: string, rule?: string])[] = [
  [AB, `${UP}; settled; stop b@2; stop a@1; settled`],
  [AB, 'start b@2', 'start-order'],
  [AB, 'start a@1 (; start b@2', 'start-order'],
  [AB, 'start a@1 = 1; start b@2', 'start-order'],
  [AB, 'start a@1; stop a@1 (; start b@2', 'start-order'],
  [AB, 'monitor a@1; start b@2'],
  [AB, 'start a@1; crash a@1; start b@2'],
  [AB, 'start a@1; lose 1; start b@2'],
  [AB, 'start a@1; lose 1; settled; start b@2', 'start-order'],
  [AB, 'start a@1; lose 1; start a@3 (; start b@2', 'start-order'],
  [AB, 'unmanage a; start b@2'],
  ['{ order: [a, b], kind: optional }', 'start b@2'],

  [AB, `${UP}; stop a@1`, 'stop-order'],
  [AB, `${UP}; stop b@2 (; stop a@1`, 'stop-order'],
  [AB, 'start a@1; start b@2 (; stop a@1', 'stop-order'],
  [AB, `${UP}; monitor b@2 (; stop b@2; stop a@1`],
  [AB, `${UP}; lose 2; stop a@1`],
  [AB, `${UP}; monitor a@1 = 1; stop a@1`],
  [AB, `${UP}; stop b@2 = 1; stop a@1`, 'stop-order'],
  [AB, `${UP}; unmanage b; stop a@1; settled`],
  [AB, `${UP}; inquorate 1; stop a@1`],
  [AB, 'start a@1; start b@1; inquorate 1; stop a@1', 'stop-order'],
  ['{ order: [a, b], symmetrical: false }', `${UP}; stop a@1; settled; start a@1; settled`],
  [CHAIN, `${BESIDE}; stop c@1 = 1; stop a@1`, 'stop-order'],
  [CHAIN, `${BESIDE}; stop c@1 = 1; inquorate 1; stop a@1`],
  [CHAIN, `${BESIDE}; unmanage c; stop a@1`, 'stop-order'],
  [CHAIN, `${UP}; start c@2; unmanage c; stop a@1`],
  [CHAIN, `${UP}; start c@3; unmanage c; stop a@1`, 'stop-order'],

  [AB, `${UP}; lose 1; settled`, 'requirement'],
  [AB, `${UP}; crash a@1; settled`],
  [AB, `${UP}; crash a@1; monitor a@1 = 7; settled`, 'requirement'],
  ['{ order: [blocking, b] }', 'start blocking@1; start b@2; monitor blocking@1 = 7; settled'],

  [AB, `${UP}; lose 1; start a@3; settled`, 'restart'],
  [AB, `${UP}; lose 1; start a@3; stop b@2; start b@2; settled`],
  [AB, `${UP}; crash a@1; stop a@1; start a@1; settled`, 'restart'],
  [AB, `${UP}; unmanage a; crash a@1; settled; manage; monitor a@1 = 7; monitor b@2; start a@1; settled`, 'restart'],
  [AB, `${UP}; unmanage b; lose 1; start a@3; manage; settled`],
  [AB, `${UP}; unmanage b; lose 1; start a@3 (; manage; start a@3 ); settled`],
  [AB, `${UP}; unmanage b; lose 1; manage; start a@3; settled`, 'restart'],
  [AB, `${UP}; lose 1; monitor a@3; settled`],
  [AB, `${UP}; migrate_to a@1; migrate_from a@3; stop a@1; settled`],
  [AB, `${UP}; migrate_to b@2; migrate_from b@3; stop b@2; lose 1; start a@2; settled`, 'restart'],
  [AB, 'monitor b@2; monitor a@1; settled; lose 1; start a@3; settled', 'restart'],

  ['', 'start g1@1; start g2@1; start g3@1; settled; stop g3@1; stop g2@1; stop g1@1'],
  ['', 'start g1@1; start g2@2', 'start-order'],
  ['', 'start g1@1; start g2@1; stop g1@1', 'stop-order'],
  ['', 'start s1@1; start s2@1; promote s2@1', 'start-order'],
  ['{ order: [group, b] }', 'start g1@1; start g2@1; start b@2', 'start-order'],
  ['{ order: [a, group] }', 'start a@1; start g1@2; stop a@1', 'stop-order'],

  ['{ order: [[a, c], b] }', UP, 'start-order'],
  ['{ order: [[a, c], b] }', `start c@1 (; start a@1; start c@1 ); start b@2`],
  [ANY, `${UP}; start c@1; stop a@1; settled`],
  [ANY, 'start b@2', 'start-order'],
  [ANY, `${UP}; start c@1; monitor c@1 = 7; settled; stop a@1`, 'stop-order'],
  ['{ order: [{ any: [a, blocking] }, b] }', `${UP}; start blocking@1; monitor blocking@1 = 7; settled; stop a@1`],
  [ANY, `${UP}; start c@1; stop a@1 (; stop c@1`, 'stop-order'],
  [ANY, `${UP}; lose 1; start c@3; settled`, 'restart'],
  [ANY, `${UP}; start c@3 (; lose 1; start c@3 ); settled`],
  [ANY, `start c@1; stop c@1 = 1; ${UP}; stop a@1; start a@1; monitor c@1; stop c@1; settled`],

  ['{ order: [a, b, c], kind: serialize }', 'start c@1; start b@1; start a@2'],
  ['{ order: [a, b, c], kind: serialize }', 'start c@1 (; start a@2', 'overlap'],
  ['', 'start clone@1 (; start clone@2'],
  ['', 'start ordered@1 (; start ordered@2', 'overlap'],
  ['{ order: [stop a, b] }', 'start a@1; stop a@1; start b@2'],
  ['{ order: [stop a, b] }', 'start a@1; stop a@1 (; start b@2', 'overlap'],
  ['{ order: [stop a, b] }', 'start b@2; stop b@2 (; start a@1', 'overlap'],

  ['{ order: [clone, other] }', 'start clone@1; start other@2', 'start-order'],
  ['{ order: [whole, other] }', 'start whole@1; start other@2', 'start-order'],
  ['{ order: [clone, whole] }', 'start clone@1; start whole@2'],
  ['{ order: [clone, other] }', `${CLONES}; start other@1; stop clone@2; start clone@2; settled`],
  ['{ order: [clone, other] }', `${CLONES}; start other@1; crash clone@1; start clone@1; settled`, 'restart'],
  ['{ order: [clone, b] }, { colocate: b, with: clone }', `${CLONES}; start b@1; stop clone@1`, 'stop-order'],
  ['{ order: [whole, b] }', 'start whole@1; start whole@2; start b@1; stop whole@1; settled'],
  ['{ order: [pair, b] }', 'start pair@1; start b@1', 'start-order'],
  ['{ order: [pair, b] }', 'start pair@1; start pair@2; start b@1'],

  ['{ order: [promote data, b] }', 'start data@1; start b@1', 'start-order'],
  ['{ order: [promote data, b] }', `${PROMOTED}; demote data@1 (; start b@1`, 'start-order'],
  ['{ order: [promote data, b] }', `${PROMOTED}; start b@3; demote data@1`, 'stop-order'],
  ['{ order: [promote data, b] }', `${PROMOTED}; start b@3; stop data@2; settled`],
  ['{ order: [promote data, b] }', `${PROMOTED}; start b@3; ${MOVED}; settled`, 'restart'],
  ['{ order: [a, promote data] }', 'start data@1; start a@1; promote data@1; demote data@1; stop a@1; settled'],
  ['{ order: [a, promote data] }', PROMOTED, 'start-order'],

  ['{ colocate: b, with: a }', `${UP}; stop b@2; start b@1; settled`],
  ['{ colocate: b, with: a }', `${UP}; settled`, 'colocation'],
  ['{ colocate: b, with: a }', `${UP}; unmanage b; settled`],
  ['{ colocate: b, with: a }, { order: [stop c, stop b] }', `${UP}; start c@2; unmanage c; settled`],
  ['{ colocate: b, with: a }, { order: [stop b, stop c] }', `${UP}; start c@2; unmanage c; settled`, 'colocation'],
  ['{ colocate: b, with: a, score: 100 }', `${UP}; settled`],
  ['{ colocate: b, with: a, by: rack }', `${UP}; settled`],
  ['{ colocate: b, with: promoted data }', `${PROMOTED}; start b@2; settled`, 'colocation'],
  ['{ colocate: b, with: unpromoted data }', `${PROMOTED}; start b@2; settled`],
  ['{ separate: b, from: a }', `${UP}; settled`],
  ['{ separate: [c, b], from: a, by: rack }', `${UP}; settled`, 'colocation'],

  ['', `${TOLD}; promote told@1; post-promote told@1; post-promote told@2; settled`],
  ['', `${TOLD}; promote told@1; post-promote told@1; settled`, 'missing-notification'],
  ['', `${TOLD}; promote told@1; post-promote told@1; lose 2; settled`],
  ['', `${TOLD}; stop told@1 (; post-stop told@2; stop told@1 ); settled`, 'missing-notification'],
  ['', `${TOLD}; stop told@1 (; managers-lost; stop told@1 ); settled`],
  ['', `${TOLD}; managers-lost; stop told@1; settled`, 'missing-notification'],
  ['', `${TOLD}; promote told@1; lose 1; settled`],
  ['', `${TOLD}; promote told@1; post-promote told@1; lose 1; settled`],
  ['', `${TOLD}; ${THIRD_TOLD}; promote told@1; post-promote told@3; lose 1; settled`, 'missing-notification'],
  ['', `${TOLD}; promote told@1 = 1; settled`],
  ['', `${TOLD}; pre-stop told@2; settled`],
  ['', `${TOLD}; crash told@2; stop told@1; pre-stop told@2; post-stop told@2`],
  ['', `${TOLD}; crash told@2; pre-stop told@2; post-stop told@2`, 'false-notification'],
  ['', `${TOLD}; pre-stop told@2; post-stop told@2`, 'false-notification'],
  ['', `${TOLD}; pre-start told@2; managers-lost; post-start told@2`],
  ['', `${TOLD}; stop told@1 (; managers-lost; stop told@1 ); pre-stop told@2; post-stop told@2`],
  ['', `${TOLD}; managers-lost; pre-stop told@2; post-stop told@2`, 'false-notification'],
  ['', `${TOLD}; promote told@1; promote told@2; post-promote told@1; pre-promote told@1; post-promote told@1`],
  ['', `${TOLD}; promote told@1; post-promote told@1; pre-promote told@1; post-promote told@1`, 'false-notification'],
  ['', 'start told@2 (; start told@1; start told@2 ); post-start told@2; pre-start told@2; post-start told@2'],
  ['', 'start told@1; start told@2; post-start told@2; pre-start told@2; post-start told@2', 'false-notification'],
  ['', `${TOLD}; pre-stop told@2; lose 1; post-stop told@2`],
  ['', `${TOLD}; pre-demote told@2; lose 1; post-demote told@2`],
  ['', `${TOLD}; pre-demote told@2; post-demote told@2`, 'false-notification'],

  ['', `configure ${AB}; start b@2`],
  ['', `configure ${AB}; settled; start b@2`, 'start-order'],
  [AB, `${UP}; configure; stop a@1; settled`],
  [AB, `${UP}; remove b; stop b@2; stop a@1; settled`],
  [AB, `${UP}; remove b; stop b@2 (; stop a@1`, 'stop-order'],
  [CHAIN, `${BESIDE}; remove b; stop b@1`, 'stop-order'],
  [CHAIN, `${BESIDE}; remove b; stop c@1; stop b@1; start c@1; settled`],
];

test.each(CASES.map(([constraints, log, rule]) => ({ constraints, log, rules: rule ? [rule] : [] })))(
  'with [$constraints], the log "$log" violates $rules',
  ({ constraints, log, rules }) => {
    const events = [`configure ${constraints}`, ...log.split('; ')].flatMap(eventsOf);
    const findings = checkHistory(events.map((event, atMs) => ({ ...event, atMs })));
    expect(findings.map(({ rule }) => rule)).toEqual(rules);
  },
);

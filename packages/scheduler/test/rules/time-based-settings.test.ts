/** Tests settings with time-based rules: their effect while the rule matches, and when the scheduler must run again. */
import { expect, it } from 'vitest';
import { type ClusterModel, readCib, schedule, why } from '../../src/index.ts';
import { dummy, twoNodes } from '../models.ts';

/** A Saturday, 21:30 UTC. */
const BEFORE_MS = Date.parse('2030-02-02T21:30:00Z');
const HOUR = 3_600_000;
const SATURDAY_NIGHT = {
  kind: 'date',
  operation: 'date-spec',
  spec: { weekdays: { from: 6, to: 6 }, hours: { from: 22 } },
} as const;

const did = (operation: string, resource: string, node: string) => ({
  resource,
  node,
  operations: [
    {
      id: operation,
      operation,
      intervalMs: 0,
      callId: 1,
      status: 'done',
      exitCode: 0,
      expectedExitCode: 0,
    } as const,
  ],
});

/** A cluster in which stickiness keeps `web` off its preferred node. */
const away = (nowMs: number, more: Partial<ClusterModel>): ClusterModel =>
  twoNodes({
    nowMs,
    resources: [dummy('web')],
    constraints: {
      locations: [{ id: 'home', resource: 'web', node: 'nyx-primary', score: 50 }],
      colocations: [],
      orders: [],
    },
    history: [did('stop', 'web', 'nyx-primary'), did('start', 'web', 'nyx-secondary')],
    ...more,
  });

const placeOf = (model: ClusterModel): string | null => schedule(model).assignment.resources[0]?.nextNode ?? null;

const free = [{ settings: { stickiness: 0 }, condition: SATURDAY_NIGHT }];
const ways: Readonly<Record<string, Partial<ClusterModel>>> = {
  'of the resource': { resources: [{ ...dummy('web', { 'resource-stickiness': '100' }), conditionalSettings: free }] },
  'of its group': {
    resources: [
      {
        kind: 'group',
        id: 'site',
        settings: { stickiness: 100 },
        conditionalSettings: free,
        members: [dummy('web')],
      },
    ],
  },
  'that are defaults': { resourceDefaults: { stickiness: 100 }, conditionalDefaults: free },
};

it.each(Object.entries(ways))('time-based settings %s move the resource back when their rule matches', (_, more) => {
  const before = away(BEFORE_MS, more);
  expect(placeOf(before)).toBe('nyx-secondary');
  const next = schedule(before).recheckAtMs;
  expect(next).toBe(BEFORE_MS + HOUR / 2);
  expect(placeOf(away(next ?? 0, more))).toBe('nyx-primary');
  expect(placeOf(away(BEFORE_MS + 3 * HOUR, more))).toBe('nyx-secondary');
});

it('the first of several matching settings wins', () => {
  const always = { kind: 'date', operation: 'gt', startMs: 0 } as const;
  const stays = { settings: { stickiness: 100 }, condition: always };
  const placed = (conditionalDefaults: ClusterModel['conditionalDefaults'] & {}): string | null =>
    placeOf(away(BEFORE_MS + HOUR, { conditionalDefaults }));
  expect([placed([stays, ...free]), placed([...free, stays])]).toEqual(['nyx-secondary', 'nyx-primary']);
});

it('an explanation uses the settings whose rules currently match', () => {
  const resources: ClusterModel['resources'] = [
    { ...dummy('web'), conditionalSettings: [{ settings: { targetRole: 'Stopped' }, condition: SATURDAY_NIGHT }] },
  ];
  const reasons = (nowMs: number): string => JSON.stringify(why(away(nowMs, { resources, history: [] }), 'web'));
  expect(reasons(BEFORE_MS + HOUR)).toContain('target-role');
  expect(reasons(BEFORE_MS)).not.toContain('target-role');
});

it('reads time-based settings from CIB rules, unless a set with a higher score and no rule overrides them', () => {
  const set = (id: string, score: number, value: string, rule: string): string =>
    `<meta_attributes id="${id}" score="${score}">${rule}<nvpair id="${id}-v" name="resource-stickiness" value="${value}"/></meta_attributes>`;
  const rule = `<rule id="r" score="0"><date_expression id="d" operation="date_spec"><date_spec id="s" weekdays="6" hours="22-"/></date_expression></rule>`;
  const defaultsOf = (score: number): Pick<ClusterModel, 'resourceDefaults' | 'conditionalDefaults'> =>
    readCib(
      `<cib><configuration><crm_config/><nodes/><resources/><constraints/><rsc_defaults>${set('usual', 1, '100', '')}${set('night', score, '0', rule)}</rsc_defaults></configuration><status/></cib>`,
      { nowMs: BEFORE_MS },
    );
  const { resourceDefaults, conditionalDefaults } = defaultsOf(2);
  expect({ resourceDefaults, conditionalDefaults }).toEqual({
    resourceDefaults: { stickiness: 100 },
    conditionalDefaults: [
      {
        settings: { stickiness: 0 },
        condition: {
          kind: 'and',
          parts: [{ ...SATURDAY_NIGHT, spec: { weekdays: { from: 6, to: 6 }, hours: { from: 22 } } }],
        },
      },
    ],
  });
  expect(defaultsOf(0).conditionalDefaults).toBeUndefined();
});

it('evaluates and explains a rule in the time zone of the model', () => {
  const locations = [{ id: 'night', resource: 'web', rules: [{ id: 'r', score: -1e6, condition: SATURDAY_NIGHT }] }];
  const constraints = { locations, colocations: [], orders: [] };
  const model = away(BEFORE_MS - 8 * HOUR, { constraints, timeZone: 'Asia/Tokyo' });
  expect(placeOf(model)).toBeNull();
  expect(JSON.stringify(why(model, 'web'))).toMatch(
    /the current Asia\/Tokyo time matches .*; it is now 2030-02-02 22:30 Asia\/Tokyo/,
  );
});

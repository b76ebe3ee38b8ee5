import { expect, test } from 'vitest';
import { recordedDrbdState, recordedSamples } from '../../test/recorded-drbd.ts';
import { unsupportedDrbd } from './unsupported-drbd.ts';

const featuresOf = (files: Record<string, string>, state = '', volume = 'data'): string[] =>
  unsupportedDrbd(new Map(Object.entries(files)), state, [volume]).map(({ feature }) => feature);

test("finds a third host and a lost quorum in exactly these recordings of the kernel's state", () => {
  const found = (['8.4', '9.2'] as const).flatMap((version) =>
    recordedSamples(version).map((sample) => [sample, featuresOf({}, recordedDrbdState(sample, version))] as const),
  );
  expect(Object.fromEntries(found.filter(([, features]) => features.length > 0))).toEqual({
    'primary-third-host-off': ['third-host'],
    'primary-with-tiebreaker': ['third-host'],
    'primary-without-quorum': ['third-host', 'quorum'],
    'secondary-with-quorum': ['third-host'],
  });
  expect(featuresOf({}, recordedDrbdState('primary-without-quorum', '9.2'), 'other')).toEqual([]);
});

const QUORUM = 'common { options { quorum majority; } }';

test.each<[string, string, Record<string, string>, string[]]>([
  ['two hosts', 'on a { } on b { } # on c { }\n', {}, []],
  ['three floating addresses', 'floating 10.0.0.1:1; floating 10.0.0.2:1; floating 10.0.0.3:1;', {}, ['third-host']],
  ['a stacked resource', 'stacked-on-top-of lower { } on c { }', {}, ['third-host']],
  ['a quorum in another file', '', { '/common.conf': QUORUM }, ['quorum']],
  ['a quorum in its template', 'template-file "t.conf";', { '/t.conf': QUORUM }, ['quorum']],
  ['the quorum of another resource', '', { '/r1.res': 'resource r1 { options { quorum all; } }' }, []],
])("judges a resource by DRBD's files: %s", (_, settings, others, features) => {
  expect(featuresOf({ '/data.res': `resource data { ${settings} }`, ...others })).toEqual(features);
});

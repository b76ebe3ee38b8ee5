import { expect, it } from 'vitest';
import { isUnderstood, NYX_HANDLER, withNyxHandler, withSafePolicy } from './drbd-edits.ts';

const OLD = 'fence-peer "/usr/lib/drbd/crm-fence-peer.9.sh --timeout 30";';
const UNFENCE = 'after-resync-target /usr/lib/drbd/crm-unfence-peer.sh;';
const NEW = `fence-peer "${NYX_HANDLER} r0";`;
const SAFE = 'fencing resource-and-stonith;';
const filesOf = (text: string) => new Map(text.split('|').map((part, index) => [`/file-${index}`, part]));

it.each([
  [`resource r0 { handlers { ${OLD}${UNFENCE} } }`, `resource r0 { handlers { ${NEW} } }`],
  [`resource "r0" { # ${OLD} }\n}`, `resource "r0" {\n  handlers { ${NEW} } # ${OLD} }\n}`],
  [
    `resource r0 { handlers {${UNFENCE} split-brain "a; }"; } }`,
    `resource r0 { handlers { ${NEW} split-brain "a; }"; } }`,
  ],
  [`common { handlers {${OLD}} }|resource r0 { }`, `common { handlers {} }|resource r0 {\n  handlers { ${NEW} } }`],
  [
    `resource r1 { handlers {${OLD}} } resource r0 { handlers {${OLD}} }`,
    `resource r1 { handlers {${OLD}} } resource r0 { handlers {${NEW}} }`,
  ],
  [
    `resource r0 { handlers { fence-peer /opt/ours;${UNFENCE} } }`,
    'resource r0 { handlers { fence-peer /opt/ours; } }',
  ],
  [
    `resource r0 { template-file "file-1"; handlers {} }|common { handlers {${OLD}} }|common { handlers {${OLD}} }`,
    `resource r0 { template-file "file-1"; handlers { ${NEW}} }|common { handlers {} }|common { handlers {${OLD}} }`,
  ],
])('replaces only the handlers, and only once, in %j', (before, after) => {
  for (const text of [before, after]) expect(withNyxHandler(filesOf(text), 'r0')).toEqual(filesOf(after));
});

it.each([
  ['resource r0 { net { fencing resource-only; } }', `resource r0 { net { ${SAFE} } }`],
  ['resource r0 { disk /dev/sdb; }', `resource r0 {\n  disk { ${SAFE} } disk /dev/sdb; }`],
  ['resource r0 { disk /dev/sdb; disk { } }', `resource r0 { disk /dev/sdb; disk { ${SAFE} } }`],
  [`common { disk { ${SAFE} } }|resource r0 { }`, `common { disk { ${SAFE} } }|resource r0 { }`],
])('sets the fencing policy, and only once, in %j', (before, after) => {
  for (const text of [before, after]) expect(withSafePolicy(filesOf(text), 'r0', 'disk')).toEqual(filesOf(after));
});

it.each(['resource r0 { template-file "shared"; }', 'resource r0 { }|resource r0 { }', 'skip { resource r0 { } }'])(
  'leaves %j alone',
  (text) => {
    const files = filesOf(text);
    expect(isUnderstood(files, 'r0')).toBe(false);
    expect(withSafePolicy(withNyxHandler(files, 'r0'), 'r0', 'net')).toEqual(files);
  },
);

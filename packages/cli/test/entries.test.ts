/** Tests which lines of the configuration file each editing command changes. */
import { readFileSync } from 'node:fs';
import { statuses } from '@nyx/api/testing';
import { checkDocument, readConfiguration } from '@nyx/config';
import { NyxError } from '@nyx/foundation';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { type NyxctlFixture, nyxctlFixture } from './nyxctl-fixture.ts';

const DOCUMENT = `cluster: nyx   # ours
nodes:
  alpha: { id: 1, links: [10.0.0.1] }
  beta: { id: 2, links: [10.0.0.2] }
  gamma: { id: 3, links: [10.0.0.3] }
fencing:
  power: { agent: fence_ipmilan, targets: [alpha, beta, gamma], parameters: { ip: 10.0.9.1 } }
  rack: { agent: fence_apc, targets: [gamma] }
resources:
  shop:
    group:
      vip: { agent: ocf:heartbeat:IPaddr2, parameters: { ip: 10.0.0.9 } }   # what clients know
      web: { agent: ocf:heartbeat:nginx }
  data:
    promotable: { notify: true }
    primitive: { agent: ocf:linbit:drbd, parameters: { drbd_resource: nyx } }
  mail: { agent: ocf:heartbeat:Dummy }
constraints:
  # the data come first
  - { colocate: shop, with: promoted data }
  - { order: [promote data, shop] }
  - { locate: mail, avoid: gamma }
`;

let fixture: NyxctlFixture;
beforeEach(async () => {
  fixture = nyxctlFixture();
  const at = '2026-01-01T12:00:00.000Z';
  fixture.service.documents = [{ version: 4, at, by: 'alice', reason: '', origin: 'nyx.yaml', document: DOCUMENT }];
  await fixture.startApi();
});
afterEach(() => fixture.remove());

describe('editing the configuration', () => {
  it.each(['shop', 'web'])('sets, changes and removes the client probe of a group through %s', async (id) => {
    for (const [words, clients] of [
      [['set', id, 'clients=http://10.0.0.9/'], [{ service: 'shop', address: 'http://10.0.0.9/' }]],
      [['set', id, 'clients=tcp://[fd00::9]:80'], [{ service: 'shop', address: 'tcp://[fd00::9]:80' }]],
      [['unset', id, 'clients'], []],
    ] as const) {
      expect(await fixture.ask('resource', ...words, '--yes')).toMatchObject({ code: 0 });
      const command = fixture.service.commands.at(-1);
      const document = command?.type === 'configure' ? command.document : '';
      expect(readConfiguration(document, 'nyx.yaml')).toMatchObject({ configuration: { clients } });
      fixture.service.documents = fixture.service.documents.map((version) => ({ ...version, document }));
    }
  });

  it.each<[string, readonly string[]]>([
    [
      'resource set web port=8080',
      [
        '-      web: { agent: ocf:heartbeat:nginx }',
        '+      web: { agent: ocf:heartbeat:nginx, parameters: { port: 8080 } }',
      ],
    ],
    [
      'resource set mail stickiness=7 operations.start.timeout=1min',
      [
        '-  mail: { agent: ocf:heartbeat:Dummy }',
        '+  mail: { agent: ocf:heartbeat:Dummy, stickiness: 7, operations: { start: { timeout: 1min } } }',
      ],
    ],
    [
      'resource set data drbd_resource=other promotable.instances=2 stickiness=7',
      [
        '-    promotable: { notify: true }',
        '-    primitive: { agent: ocf:linbit:drbd, parameters: { drbd_resource: nyx } }',
        '+    promotable: { notify: true, instances: 2 }',
        '+    primitive: { agent: ocf:linbit:drbd, parameters: { drbd_resource: other } }',
        '+    stickiness: 7',
      ],
    ],
    [
      'resource set data utilization.memory=4 parameters-on.beta.drbd_resource=b',
      [
        '-    primitive: { agent: ocf:linbit:drbd, parameters: { drbd_resource: nyx } }',
        '+    primitive: { agent: ocf:linbit:drbd, parameters: { drbd_resource: nyx }, utilization: { memory: 4 }, parameters-on: { beta: { drbd_resource: b } } }',
      ],
    ],
    [
      'resource unset vip ip',
      [
        '-      vip: { agent: ocf:heartbeat:IPaddr2, parameters: { ip: 10.0.0.9 } }   # what clients know',
        '+      vip: { agent: ocf:heartbeat:IPaddr2, parameters: {} }   # what clients know',
      ],
    ],
    [
      'resource add cron ocf:heartbeat:Dummy state=/run/x --group shop',
      ['+      cron: { agent: ocf:heartbeat:Dummy, parameters: { state: /run/x } }'],
    ],
    [
      'resource add cache ocf:heartbeat:Dummy --clone fake=1 clone.instances=2',
      ['+  cache: { clone: { instances: 2 }, primitive: { agent: ocf:heartbeat:Dummy, parameters: { fake: 1 } } }'],
    ],
    ['resource remove mail', ['-  mail: { agent: ocf:heartbeat:Dummy }', '-  - { locate: mail, avoid: gamma }']],
    [
      'resource set mail template=plain',
      ['-  mail: { agent: ocf:heartbeat:Dummy }', '+  mail: { agent: ocf:heartbeat:Dummy, template: plain }'],
    ],
    ['resource set data --clone', ['-    promotable: { notify: true }', '+    clone: { notify: true }']],
    [
      'resource set data --no-clone --before web',
      [
        '-  data:',
        '-    promotable: { notify: true }',
        '-    primitive: { agent: ocf:linbit:drbd, parameters: { drbd_resource: nyx } }',
        '+      data:',
        '+        agent: ocf:linbit:drbd',
        '+        parameters: { drbd_resource: nyx }',
      ],
    ],
    [
      'constraint add locate mail prefer beta --replace 3',
      ['-  - { locate: mail, avoid: gamma }', '+  - { locate: mail, prefer: beta }'],
    ],
    ['resource remove web', ['-      web: { agent: ocf:heartbeat:nginx }']],
    [
      'node remove gamma',
      [
        '-  gamma: { id: 3, links: [10.0.0.3] }',
        '-  power: { agent: fence_ipmilan, targets: [alpha, beta, gamma], parameters: { ip: 10.0.9.1 } }',
        '-  rack: { agent: fence_apc, targets: [gamma] }',
        '-  - { locate: mail, avoid: gamma }',
        '+  power: { agent: fence_ipmilan, targets: [alpha, beta], parameters: { ip: 10.0.9.1 } }',
      ],
    ],
    ['node add delta id=4 links=[10.0.0.4]', ['+  delta: { id: 4, links: [10.0.0.4] }']],
    [
      'node set beta votes=2',
      ['-  beta: { id: 2, links: [10.0.0.2] }', '+  beta: { id: 2, links: [10.0.0.2], votes: 2 }'],
    ],
    ['node unset alpha links', ['-  alpha: { id: 1, links: [10.0.0.1] }', '+  alpha: { id: 1 }']],
    [
      'fence-device add second fence_apc targets=[alpha] ip=10.0.9.2',
      ['+  second: { agent: fence_apc, targets: [alpha], parameters: { ip: 10.0.9.2 } }'],
    ],
    [
      'fence-device set rack timeout=90s',
      [
        '-  rack: { agent: fence_apc, targets: [gamma] }',
        '+  rack: { agent: fence_apc, targets: [gamma], timeout: 90s }',
      ],
    ],
    [
      'fence-device unset power ip',
      [
        '-  power: { agent: fence_ipmilan, targets: [alpha, beta, gamma], parameters: { ip: 10.0.9.1 } }',
        '+  power: { agent: fence_ipmilan, targets: [alpha, beta, gamma], parameters: {} }',
      ],
    ],
    ['fence-device remove rack', ['-  rack: { agent: fence_apc, targets: [gamma] }']],
    ['alert add ops mail recipients=[root]', ['+alerts:', '+  ops: { to: mail, recipients: [root] }']],
    ['options set without-quorum=freeze', ['+options:', '+  without-quorum: freeze']],
    ['defaults set stickiness=200', ['+defaults:', '+  stickiness: 200']],
    [
      'constraint add locate promoted data prefer alpha score 10',
      ['+  - { locate: promoted data, prefer: alpha, score: 10 }'],
    ],
    ['constraint add order shop then mail kind optional', ['+  - { order: [shop, mail], kind: optional }']],
    ['constraint remove 3', ['-  - { locate: mail, avoid: gamma }']],
  ])('%s', async (words, difference) => {
    const { code, stderr } = await fixture.ask(...words.split(' '));
    expect([code, stderr]).toEqual([0, '']);
    const [command] = fixture.service.commands;
    expect(command).toMatchObject({ type: 'configure', base: 4, origin: expect.stringMatching(/^nyxctl /) });
    const [before, after] = [DOCUMENT, command?.type === 'configure' ? command.document : ''].map((text) =>
      text.split('\n'),
    );
    expect([
      ...(before ?? []).filter((line) => !after?.includes(line)).map((line) => `-${line}`),
      ...(after ?? []).filter((line) => !before?.includes(line)).map((line) => `+${line}`),
    ]).toEqual(difference);
  });

  it.each([
    ['fence-device add second fence_apc targets=[alpha]', ['works  second answers'], /^$/],
    ['fence-device set rack timeout=90s', ['works  rack answers'], /^$/],
    ['fence-device unset power ip', ['works  power answers'], /^$/],
    [
      'fence-device add dead fence_apc targets=[alpha]',
      ['FAILS  dead is silent'],
      /dead is configured, but has not passed/,
    ],
    ['fence-device add dead fence_apc targets=[alpha] --no-wait', null, /^$/],
  ])('tests the changed device if the command waits: %s', async (words, attempts, note) => {
    const { code, stdout, stderr } = await fixture.ask(...words.split(' '));
    expect([code, stdout.match(/^(works|FAILS) .*/gm), stderr]).toEqual([
      attempts?.some((line) => line.startsWith('FAILS')) ? 1 : 0,
      attempts,
      expect.stringMatching(note),
    ]);
  });

  it('suggests the next step only after the changed device has passed its test', async () => {
    const passed = await fixture.ask('fence-device', 'set', 'rack', 'timeout=90s');
    expect(passed.stdout.match(/^(works|Next)\b/gm)).toEqual(['works', 'Next']);
    const failed = await fixture.ask('fence-device', 'add', 'dead', 'fence_apc', 'targets=[alpha]');
    expect(failed.stdout).not.toContain('Next:');
  });

  it('makes a setting or parameter conditional with --when', async () => {
    const condition = 'weekdays 6 and hours 22-23';
    await fixture.ask('resource', 'set', 'web', 'stickiness=0', 'port=8080', '--when', condition);
    await fixture.ask('defaults', 'set', 'stickiness=0', '--when', condition);
    const [set = '', defaults = ''] = fixture.service.commands.map((each) =>
      each.type === 'configure' ? each.document : '',
    );
    expect(set).toContain(
      `web: { agent: ocf:heartbeat:nginx, when: { "${condition}": { stickiness: 0 } }, parameters-on: { "${condition}": { port: 8080 } } }`,
    );
    expect(defaults).toContain(`defaults:\n  when: { "${condition}": { stickiness: 0 } }\n`);
    expect([set, defaults].map((text) => readConfiguration(text, 'nyx.yaml').ok)).toEqual([true, true]);
  });

  it.each([
    ['defaults set stickiness=150', 'defaults set stickiness=150'],
    ['resource set web port=8080 stickiness=7', 'resource set web port=... stickiness=7'],
    [
      'resource set data primitive.parameters.drbd_resource=x',
      'resource set data primitive.parameters.drbd_resource=...',
    ],
    ['resource add x ocf:heartbeat:Dummy fake=1 --clone', 'resource add x ocf:heartbeat:Dummy fake=... --clone'],
    ['resource add x ocf:heartbeat:Dummy --group shop', 'resource add x ocf:heartbeat:Dummy --group shop'],
    [
      'fence-device add x fence_apc targets=[alpha] password=me',
      'fence-device add x fence_apc targets=[alpha] password=...',
    ],
    ['constraint add locate mail avoid disk = ssd', 'constraint add locate mail avoid disk = ssd'],
    ['alert add chat mattermost webhook=https://chat/hooks/key', 'alert add chat mattermost webhook=...'],
    ['constraint remove 3', 'constraint remove locate mail avoid gamma'],
  ])('records %s in the history as %s', async (words, recorded) => {
    expect(await fixture.ask(...words.split(' '))).toMatchObject({ code: 0 });
    expect(fixture.service.commands).toMatchObject([{ origin: `nyxctl ${recorded}` }]);
  });

  it('removes quorum.two-node when a third node is added', async () => {
    const pair = DOCUMENT.replace(/^ {2}gamma.*\n/m, '').replace('fencing:', 'quorum: { two-node: true }\nfencing:');
    fixture.service.documents = fixture.service.documents.map((edition) => ({ ...edition, document: pair }));
    await fixture.ask('node', 'add', 'delta', 'id=4', 'links=[10.0.0.4]');
    const [command] = fixture.service.commands;
    expect(command?.type === 'configure' && command.document).toContain('quorum: {}');
  });

  it('submits an invalid value to the same validation as a file', async () => {
    expect(readConfiguration(DOCUMENT, 'nyx.yaml')).toMatchObject({ ok: true });
    await fixture.ask('resource', 'set', 'mail', 'stickiness=high');
    const [command] = fixture.service.commands;
    expect(readConfiguration(command?.type === 'configure' ? command.document : '', 'nyx.yaml').ok).toBe(false);
  });

  it('lists constraints in the syntax of constraint add', async () => {
    const { stdout } = await fixture.ask('constraint', 'list');
    expect(stdout.split('\n')).toEqual([
      '  1  colocate shop with promoted data',
      '  2  order promote data then shop',
      '  3  locate mail avoid gamma',
      '',
    ]);
  });

  it.each([
    'order data then [shop, mail]',
    'order { any: [data, mail] } then shop kind optional',
    'locate [shop, mail] avoid pingd < 1 or not defined pingd score must',
    'locate mail prefer from 2030-01-31',
    'separate mail from shop by rack',
  ])('lists the constraint "%s" as it was added', async (words) => {
    expect(
      await fixture.ask('constraint', 'add', words.split(' ', 1).join(), words.replace(/^\S+ /, '')),
    ).toMatchObject({
      code: 0,
    });
    const command = fixture.service.commands.pop();
    const document = command?.type === 'configure' ? command.document : '';
    expect(readConfiguration(document, 'nyx.yaml')).toMatchObject({ ok: true });
    fixture.service.documents = fixture.service.documents.map((edition) => ({ ...edition, document }));
    expect((await fixture.ask('constraint', 'list')).stdout).toContain(`  4  ${words}\n`);
  });

  it.each([
    [['resource', 'set', 'wbe', 'port=1'], 'Did you mean web?'],
    [['resource', 'set', 'web', 'port'], 'Invalid setting "port".'],
    [['resource', 'add', 'x', 'ocf:heartbeat:Dummy', '--clone', '--group', 'shop'], 'cannot be used together'],
    [['resource', 'set', 'web'], 'No change was given.'],
    [['resource', 'set', 'web', '--after', 'mail'], 'Name another member'],
    [['resource', 'set', 'web', '--clone'], 'Clone the whole group'],
    [['resource', 'set', 'data', '--group', 'shop'], 'cannot be a member'],
    [['defaults', 'set', '__proto__.x=1'], 'cannot be edited'],
    [['constraint', 'remove', '7'], 'Unknown constraint number 7.'],
    [['constraint', 'add', 'web', 'prefer', 'alpha'], 'Start with one of: locate'],
    [['node', 'add', 'alpha', 'id=9'], 'add --replace'],
  ])('rejects %j without sending a change', async (argv, said) => {
    const { code, stderr } = await fixture.ask(...argv);
    expect(code).not.toBe(0);
    expect(stderr).toContain(said);
    expect(fixture.service.commands).toEqual([]);
  });

  it('leaves a valid configuration after removing a node from the packaged example', async () => {
    const document = readFileSync(new URL('../../../deploy/nyx.yaml', import.meta.url), 'utf8');
    fixture.service.documents = fixture.service.documents.map((edition) => ({ ...edition, document }));
    fixture.service.show({ nodes: [] });
    await fixture.ask('node', 'remove', 'nyx-secondary');
    const [command] = fixture.service.commands;
    expect(readConfiguration(command?.type === 'configure' ? command.document : '', 'nyx.yaml').ok).toBe(true);
  });
});

describe('removing an unreachable node', () => {
  const words = ['node', 'remove', 'gamma', '--confirm=gamma'];
  beforeEach(() => {
    fixture.service.show({
      nodes: [
        {
          name: 'gamma',
          id: 3,
          state: 'lost',
          standby: false,
          dc: false,
          links: [],
          version: null,
          unfit: false,
          downLinks: [],
          pending: null,
        },
      ],
    });
  });

  it.each([
    [[false], []],
    [[true, false], ['recover']],
    [
      [true, true],
      ['recover', 'configure'],
    ],
  ])('performs only the confirmed steps and reports them accurately: %j', async (answers, commands) => {
    const { stderr } = await fixture.answer(answers, ...words);
    expect(fixture.service.commands.map(({ type }) => type)).toEqual(commands);
    expect(stderr.includes('Nothing was changed')).toBe(commands.length === 0);
  });

  it('warns that the host may start the services again', async () => {
    expect((await fixture.ask(...words)).stdout).toContain(
      'gamma does not know that it was removed and may start the services again',
    );
  });

  it('is refused if it would remove the last fence device', async () => {
    const document = DOCUMENT.replace(/ {2}power: .*\n/, '');
    fixture.service.documents = fixture.service.documents.map((edition) => ({ ...edition, document }));
    expect(await fixture.ask(...words)).toMatchObject({
      code: 4,
      stderr: expect.stringContaining('last fence device'),
    });
    expect(fixture.service.commands).toEqual([]);
  });
});

describe('on a terminal', () => {
  const ADD = 'resource add page ocf:heartbeat:nginx --group shop';
  async function isAsked(command: string): Promise<boolean> {
    const { stdout } = await fixture.answer([false], ...command.split(' '));
    const asked = stdout.includes('Apply this configuration?');
    expect(fixture.service.commands).toMatchObject(asked ? [] : [{ type: 'configure', base: 4 }]);
    expect(/^line \d+:/m.test(stdout)).toBe(asked);
    return asked;
  }

  it.each([
    [ADD, false],
    ['fence-device add pdu fence_apc targets=[alpha]', false],
    ['resource set shop clients=http://10.0.0.9/', false],
    ['resource add files ocf:heartbeat:Filesystem device=/dev/sdb directory=/srv fstype=ext4 --group shop', true],
    ['resource add db ocf:heartbeat:galera --clone', true],
    ['resource add db ocf:site:database --promotable', true],
    ['fence-device add rack fence_apc targets=[alpha] --replace', true],
    ['fence-device set rack timeout=90s', true],
    ['resource set shop clients=http://10.0.0.9/ stickiness=1', true],
    ['resource set mail clients=http://10.0.0.9/ --clone', true],
    ['resource remove mail', true],
    ['node add delta id=4 links=[10.0.0.4]', true],
  ])('%s asks for confirmation: %s', async (command, asks) => {
    expect(await isAsked(command)).toBe(asks);
  });

  it.each([
    ['interrupts a resource', { changes: [{ sentence: 'restart web', interrupts: true, actions: null }] }],
    ['blocks a running resource', { blocked: [{ resource: 'res_ip', sentence: 'it cannot stop' }] }],
  ])('an addition asks if its plan %s', async (_, consequences) => {
    fixture.service.consequences = { ...fixture.service.consequences, ...consequences };
    expect(await isAsked(ADD)).toBe(true);
  });

  it('an addition asks while a node is lost', async () => {
    fixture.service.show(statuses.lostUnfencedStatus());
    expect(await isAsked(ADD)).toBe(true);
  });

  it('an addition asks if it has no preview', async () => {
    fixture.service.planConfiguration = () => Promise.reject(new NyxError('NYX_CLUSTER_QUERY_TOO_COSTLY', 'busy'));
    expect(await isAsked(ADD)).toBe(true);
  });

  it('a warning names no position in a file', async () => {
    const partlyFenced = DOCUMENT.replace('alpha, beta, gamma', 'alpha');
    fixture.service.check = checkDocument(partlyFenced, 'nyxctl fence-device add pdu ip=...', {});
    const { stderr } = await fixture.answer([], ...ADD.split(' '));
    expect(stderr).toMatch(/^warning NYX_CONFIG_NODE_WITHOUT_FENCE_DEVICE\n.*`beta`.*\n {2}remedy:/m);
  });
});

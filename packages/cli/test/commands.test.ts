/** Tests each command's request to the cluster, its output and its exit code. */

import { execSync } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { dirname, join } from 'node:path';
import { recoveries, statuses } from '@nyx/api/testing';
import type { ClusterCommand } from '@nyx/contract';
import { NyxError } from '@nyx/foundation';
import { readKeyFile } from '@nyx/membership/key-file';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { type NyxctlFixture, nyxctlFixture, runHere, timeless } from './nyxctl-fixture.ts';

let fixture: NyxctlFixture;
beforeEach(async () => {
  fixture = nyxctlFixture();
  await fixture.startApi();
});
afterEach(() => fixture.remove());

const MOVES = ['res_filesystem', 'res_ip', 'res_nginx'].map((resource) => ({
  resource,
  from: 'nyx-primary',
  to: 'nyx-secondary',
  promotion: false,
  removed: false,
}));
const NOTHING = { settled: true, moved: [], restarted: [], blocked: [], incidents: [], errors: [] };

/** Makes the status show the resource as running but unmanaged. */
function makeUnmanaged(id: string): void {
  const { resources } = statuses.healthyStatus();
  const left = { managed: false, why: 'the cluster will not start or stop it' };
  fixture.service.show({ resources: resources.map((each) => (each.id === id ? { ...each, ...left } : each)) });
}

describe('a command that changes the cluster', () => {
  it.each<[string[], ClusterCommand]>([
    [['standby', 'nyx-primary'], { type: 'standby', nodes: ['nyx-primary'], stopServices: false }],
    [['standby', '--all', '--yes'], { type: 'standby', nodes: 'all', stopServices: true }],
    [['unstandby', 'nyx-primary', 'nyx-secondary'], { type: 'unstandby', nodes: ['nyx-primary', 'nyx-secondary'] }],
    [['unstandby', '--all'], { type: 'unstandby', nodes: 'all' }],
    [['move', 'nyx-service'], { type: 'move', resource: 'nyx-service', node: null }],
    [['move', 'res_ip', 'nyx-secondary'], { type: 'move', resource: 'res_ip', node: 'nyx-secondary' }],
    [['stop', 'nyx-service'], { type: 'stop', resource: 'nyx-service' }],
    [['start', 'nyx-service'], { type: 'start', resource: 'nyx-service' }],
    [['restart', 'res_ip'], { type: 'restart', resource: 'res_ip' }],
    [['maintenance', 'on'], { type: 'maintenance', begins: true, nodes: [], resources: [] }],
    [
      ['maintenance', 'off', 'nyx-primary', 'nyx-service', 'res_ip'],
      { type: 'maintenance', begins: false, nodes: ['nyx-primary'], resources: ['nyx-service', 'res_ip'] },
    ],
    [['cleanup', '--yes'], { type: 'cleanup', resource: null, node: null, acceptDataLoss: true }],
    [['cleanup'], { type: 'cleanup', resource: null, node: null }],
    [['cleanup', 'res_ip', '--node', 'nyx-primary'], { type: 'cleanup', resource: 'res_ip', node: 'nyx-primary' }],
    [
      ['node', 'fence', 'nyx-secondary', '--confirm=nyx-secondary'],
      { type: 'fence', node: 'nyx-secondary', confirm: 'nyx-secondary' },
    ],
    [
      ['recover', '--confirm=nyx-primary,nyx-secondary'],
      { type: 'recover', confirm: ['nyx-primary', 'nyx-secondary'] },
    ],
    [['daemon', 'stop', '--yes'], { type: 'leave', stopServices: true }],
    [['daemon', 'stop'], { type: 'leave', stopServices: false }],
    [['announce-restart', '--within', '30s'], { type: 'announce-restart', withinMs: 30_000 }],
  ])('%j sends %j', async (argv, command) => {
    const { code, stderr } = await fixture.ask(...argv);
    expect([code, stderr]).toEqual([0, '']);
    expect(fixture.service.commands).toEqual([command]);
  });

  it('prints the final state of the resource', async () => {
    const { stdout } = await fixture.ask('restart', 'nyx-service');
    await expect(timeless(stdout, fixture)).toMatchFileSnapshot('golden/change-restarted.txt');
  });

  it('rejects an unknown node or resource and suggests a similar name', async () => {
    const { code, stderr } = await fixture.ask('maintenance', 'on', 'nyx-primry');
    expect(code).toBe(2);
    expect(stderr).toContain('Did you mean nyx-primary?');
  });

  it('prints the moved resources and the next command', async () => {
    fixture.service.outcome = { ...NOTHING, moved: MOVES };
    const { code, stdout } = await fixture.ask('standby', 'nyx-primary');
    expect(code).toBe(0);
    await expect(timeless(stdout, fixture)).toMatchFileSnapshot('golden/change-moved.txt');
  });

  it('exits with 1 and gives the reason if a resource becomes blocked', async () => {
    const why =
      'No node can run it: nyx-primary is in standby, and it has reached its migration threshold (3) on nyx-secondary.';
    fixture.service.outcome = {
      ...NOTHING,
      moved: MOVES,
      blocked: [{ resource: 'res_mattermost', why, wasBefore: false }],
      errors: [
        {
          kind: 'not-running',
          node: null,
          resources: ['res_mattermost'],
          message: 'The command has left res_mattermost stopped or blocked.',
        },
      ],
    };
    const { code, stdout } = await fixture.ask('standby', 'nyx-primary');
    expect(code).toBe(1);
    await expect(timeless(stdout, fixture)).toMatchFileSnapshot('golden/change-blocked.txt');
  });

  it('lists each intentionally stopped resource once and shows how to undo the change', async () => {
    fixture.service.outcome = {
      ...NOTHING,
      moved: MOVES.map((move) => ({ ...move, to: null })),
      blocked: MOVES.map(({ resource }) => ({
        resource,
        why: 'there is no node for it',
        wasBefore: false,
      })),
    };
    const { code, stdout } = await fixture.ask('standby', '--all', '--yes');
    expect(code).toBe(0);
    await expect(timeless(stdout, fixture)).toMatchFileSnapshot('golden/change-stopped.txt');
  });

  it('succeeds if a resource was already blocked, and mentions it in one line', async () => {
    const blocked = { resource: 'res_ip', why: 'It has failed too often.', wasBefore: true };
    fixture.service.outcome = { ...NOTHING, blocked: [blocked] };
    const { code, stdout } = await fixture.ask('unstandby', 'nyx-secondary');
    expect(code).toBe(0);
    await expect(timeless(stdout, fixture)).toMatchFileSnapshot('golden/change-blocked-before.txt');
  });

  it.each(['standby nyx-primary --yes', 'move res_ip', 'stop res_ip', 'maintenance off', 'config rollback 2'])(
    'exits with 1, and suggests no next step, if `%s` has led to a fencing',
    async (line) => {
      const errors = [{ kind: 'fencing' as const, node: 'nyx-primary', resources: [], message: 'It was fenced.' }];
      fixture.service.outcome = { ...NOTHING, moved: MOVES, errors };
      const { code, stdout } = await fixture.ask(...line.split(' '));
      expect([code, stdout]).toEqual([1, expect.stringContaining('Failed: It was fenced.')]);
      expect(stdout).not.toMatch(/Next|Settled/);
      const json = await fixture.ask(...line.split(' '), '--json');
      expect([json.code, JSON.parse(json.stdout).outcome.errors]).toEqual([1, errors]);
    },
  );

  it('says why an unmanaged resource keeps running', async () => {
    makeUnmanaged('res_ip');
    const stdout = expect.stringContaining('res_ip  running on nyx-primary; the cluster will not start or stop it');
    expect(await fixture.ask('stop', 'res_ip')).toMatchObject({ stdout });
  });

  it('reports intermediate failures even if the change succeeds', async () => {
    const message = 'res_ip failed on nyx-secondary: migrate_from exit code 1';
    fixture.service.outcome = { ...NOTHING, moved: MOVES, incidents: [{ resource: 'res_ip', message }] };
    const stdout = expect.stringContaining(`During the change: ${message}`);
    expect(await fixture.ask('move', 'res_ip')).toMatchObject({ code: 0, stdout });
  });

  it('lists removed, promoted and restarted resources', async () => {
    const [here, there] = ['nyx-primary', 'nyx-secondary'];
    const move = { from: here, to: there, promotion: false, removed: false };
    fixture.service.outcome = {
      ...NOTHING,
      moved: [
        { ...move, resource: 'data', from: null, promotion: true },
        { ...move, resource: 'web', from: `${here} and ${there}`, to: null, removed: true },
        { ...move, resource: 'gateway', from: there, removed: true },
      ],
      restarted: [{ resource: 'res_nginx', on: here }],
    };
    const { code, stdout } = await fixture.ask('config', 'rollback', '2');
    expect(code).toBe(0);
    await expect(timeless(stdout, fixture)).toMatchFileSnapshot('golden/change-removed.txt');
  });

  it('exits with 5 if the cluster does not settle in time', async () => {
    fixture.service.outcome = { ...NOTHING, settled: false };
    const { code, stdout } = await fixture.ask('move', 'res_ip', '--timeout', '50ms');
    expect(code).toBe(5);
    await expect(timeless(stdout, fixture)).toMatchFileSnapshot('golden/change-late.txt');
  });

  it('returns as soon as the change is accepted with --no-wait', async () => {
    fixture.service.settle = () => new Promise(() => {});
    const { code, stdout } = await fixture.ask('move', 'res_ip', '--no-wait');
    expect(code).toBe(0);
    await expect(timeless(stdout, fixture)).toMatchFileSnapshot('golden/change-accepted.txt');
  });

  it('honors --timeout even if the API never responds', async () => {
    fixture.service.submit = () => new Promise(() => {});
    const { code, stderr } = await fixture.ask('move', 'res_ip', '--timeout', '100ms');
    expect(code).toBe(5);
    expect(stderr).toContain('NYX_API_TIMED_OUT');
  });

  it('prints only the API response with --json', async () => {
    const { stdout } = await fixture.ask('move', 'res_ip', '--json');
    expect(JSON.parse(stdout)).toEqual({
      changed: true,
      acceptance: { seq: 1, version: 5, summary: 'Asked for: move.', mustShutDown: false, interruptsServices: false },
      outcome: NOTHING,
      advice: [],
    });
  });

  it('exits with 4 and prints the reason and remedy if refused', async () => {
    fixture.service.refusal = new NyxError(
      'NYX_CLUSTER_SERVICE_STOPS',
      'nyx-service would then run nowhere: no other node is online.',
    );
    const { code, stdout, stderr } = await fixture.ask('standby', 'nyx-primary');
    expect([code, stdout]).toEqual([4, '']);
    await expect(timeless(stderr, fixture)).toMatchFileSnapshot('golden/change-refused.txt');
  });

  it.each([
    [[true], 0, [undefined, true]],
    [[false], 4, [undefined]],
    [null, 4, [undefined]],
  ])('repeats a cleanup that can lose data only if confirmed: %j', async (answers, code, consents) => {
    const sent: unknown[] = [];
    const submit = fixture.service.submit.bind(fixture.service);
    fixture.service.submit = async (command, ...rest) => {
      const consent = command.type === 'cleanup' ? command.acceptDataLoss : null;
      sent.push(consent);
      if (!consent) throw new NyxError('NYX_CLUSTER_STALE_REPLICA', 'writes would be lost');
      return submit(command, ...rest);
    };
    const finished = await (answers ? fixture.answer(answers, 'cleanup') : fixture.ask('cleanup'));
    expect([finished.code, sent]).toEqual([code, consents]);
    expect(finished.stderr).toContain('would be lost');
  });

  it('exits with 1 on an internal error in the manager', async () => {
    fixture.service.submit = async () => {
      throw new Error('boom');
    };
    expect(await fixture.ask('cleanup')).toMatchObject({ code: 1, stdout: '' });
  });

  it('exits with 3 if the manager is unreachable', async () => {
    expect(await runHere('--socket', '/nonexistent', 'cleanup')).toMatchObject({ code: 3, stdout: '' });
  });
});

describe('node fence', () => {
  it('rejects a mismatched --confirm without contacting the cluster', async () => {
    const { code, stderr } = await fixture.ask('node', 'fence', 'nyx-secondary', '--confirm=nyx-primary');
    expect(code).toBe(4);
    expect(stderr).toContain('NYX_CLUSTER_CONFIRMATION');
    expect(fixture.service.commands).toEqual([]);
  });
});

describe('recover', () => {
  it.each(Object.entries(recoveries))(
    'without --confirm shows the evidence and changes nothing: %s',
    async (name, make) => {
      fixture.service.evidence = make();
      const { code, stdout } = await fixture.ask('recover');
      expect([code, fixture.service.commands]).toEqual([0, []]);
      await expect(timeless(stdout, fixture)).toMatchFileSnapshot(`golden/recover-${name}.txt`);
      expect(JSON.parse((await fixture.ask('recover', '--json')).stdout)).toEqual(make());
    },
  );
});

describe('recover --use-local-data', () => {
  const LAST_RESORT = ['recover', '--use-local-data=res_ip', '--confirm=nyx-primary'];
  const document = `cluster: nyx
nodes: { nyx-primary: { id: 1, links: [10.1.0.1] }, nyx-secondary: { id: 2, links: [10.1.0.2] } }
fencing: { power: { agent: fence_lab, targets: [nyx-primary, nyx-secondary] } }
resources:
  res_ip: { promotable: {}, primitive: { agent: ocf:linbit:drbd, parameters: { drbd_resource: r0 } } }
  res_nginx: { agent: ocf:heartbeat:nginx }
`;
  beforeEach(() => {
    fixture.service.documents = fixture.service.documents.map((revision) => ({ ...revision, document }));
  });

  it.each([
    ['a mistyped volume', 'res_ip,res_pi', 'nyx-primary', 'res_pi is not a promotable DRBD volume'],
    ["DRBD's name of the volume", 'r0', 'nyx-primary', 'Name one of these: res_ip'],
    ['another kind of resource', 'res_nginx', 'nyx-primary', 'res_nginx is not a promotable DRBD volume'],
    ['a mistyped node', 'res_ip', 'nyx-primary,third', 'no node "third"'],
  ])('refuses %s before the plain recovery', async (_, volumes, off, reason) => {
    for (const make of Object.values(recoveries)) {
      fixture.service.evidence = make();
      const { code, stderr } = await fixture.answer(
        [true],
        'recover',
        `--use-local-data=${volumes}`,
        `--confirm=${off}`,
      );
      expect([code === 0, fixture.service.commands]).toEqual([false, []]);
      expect(stderr).toContain(reason);
    }
  });

  it("shows the host's time, which decides between two uses", async () => {
    fixture.service.show({ at: '2019-02-03T04:05:06.000Z' });
    const { stdout, stderr } = await fixture.answer([false], ...LAST_RESORT);
    expect(stdout).toContain('at 2019-02-03 04:05 UTC by its clock?');
    expect(stderr.replace(/\s+/g, ' ')).toMatch(/Configuration changes.*overridden.*later use by their clocks wins/);
  });

  it('gives up no data without a confirmed peer and consent', async () => {
    const declined = await fixture.answer([false], ...LAST_RESORT);
    expect(declined.stderr.replace(/\s+/g, ' ')).toMatch(
      /loses any writes.*can erase.*must not boot without a connection/,
    );
    const others = [await fixture.ask(...LAST_RESORT), await fixture.ask(...LAST_RESORT.slice(0, 2), '--yes')];
    expect([declined, ...others].map(({ code }) => code)).not.toContain(0);
    expect(fixture.service.commands).toEqual([]);
  });

  it('does not doubt the loss when an interrupted command has already taken the claim', async () => {
    const status = fixture.service.status();
    const request = { by: 'root', reason: '', at: '2026-01-01T00:00:00.000Z' };
    const claim = { kind: 'promotion', resource: 'res_ip', node: status.seenBy, ...request } as const;
    fixture.service.status = () => ({ ...status, overrides: [claim] });
    const { stderr } = await fixture.answer([false], ...LAST_RESORT);
    expect(stderr.replace(/\s+/g, ' ')).toContain('loses all writes that nyx-primary has made alone');
  });

  it.each(Object.entries(recoveries))('confirms a peer only if the cluster waits for it: %s', async (_, make) => {
    fixture.service.evidence = make();
    await fixture.answer([true], ...LAST_RESORT);
    const confirm = ['nyx-primary'];
    const first = make().absent.some(({ name }) => confirm.includes(name)) ? [{ type: 'recover', confirm }] : [];
    expect(fixture.service.commands).toEqual([...first, { type: 'use-local-data', resources: ['res_ip'], confirm }]);
  });
});

describe('daemon stop', () => {
  it('succeeds if the manager exits before responding and the ring has stopped', async () => {
    const api = await fixture.startApi({ socketPath: join(fixture.directory, 'leaving.sock') });
    fixture.service.settle = () => {
      void api.close();
      return new Promise(() => {});
    };
    const { code, stdout } = await runHere(
      '--socket',
      api.socketPath,
      '--ring-socket',
      '/nonexistent',
      'daemon',
      'stop',
    );
    expect(code).toBe(0);
    expect(stdout).toContain('This node has left');
  });

  it('prints the moved resources and confirms that nyxd has stopped', async () => {
    fixture.service.outcome = { ...NOTHING, moved: MOVES };
    const { code, stdout } = await fixture.ask('daemon', 'stop');
    expect(code).toBe(0);
    expect(stdout).toMatch(
      /res_ip +nyx-primary → nyx-secondary\n.*This node has left the cluster, and nyxd has stopped\.\n$/s,
    );
  });

  it('fails if the node gives up its graceful shutdown', async () => {
    fixture.service.settle = () => {
      fixture.service.append('shutdown-failed', 'res_fs could not be stopped', {
        node: fixture.service.status().seenBy,
      });
      return new Promise(() => {});
    };
    const { code, stderr } = await fixture.ask('daemon', 'stop');
    expect([code, stderr]).toEqual([1, expect.stringContaining('res_fs could not be stopped')]);
  });

  it('lists unmanaged resources that keep running', async () => {
    makeUnmanaged('res_ip');
    expect((await fixture.ask('daemon', 'stop')).stdout).toContain(
      'Left running (unmanaged or in maintenance mode): res_ip.',
    );
  });

  it('does not report resources that are about to start elsewhere as running nowhere', async () => {
    fixture.service.outcome = { ...NOTHING, settled: false, moved: MOVES.map((move) => ({ ...move, to: null })) };
    const { code, stdout } = await fixture.ask('daemon', 'stop');
    expect([code, stdout]).toEqual([0, expect.stringMatching(/^Stopped on this node: .*res_ip/)]);
    expect(stdout).not.toContain('nowhere');
  });

  it('exits with 3 if nyxd is not running', async () => {
    expect(await runHere('--socket', '/nonexistent', 'daemon', 'stop')).toMatchObject({ code: 3 });
  });
});

describe('events', () => {
  const appendEvents = () => {
    fixture.service.append('node-lost', 'nyx-secondary stopped answering.', { node: 'nyx-secondary' });
    fixture.service.append('fencing-started', 'Fencing nyx-secondary with fence_ipmilan, attempt 1.', { cause: 1 });
    fixture.service.append(
      'failover',
      'res_filesystem runs on nyx-primary now, after nyx-secondary was fenced by power-secondary within 1.9 s.',
      { cause: 2, at: '2026-01-01T12:00:02.345Z' },
    );
  };

  it('prints each event with its cause', async () => {
    appendEvents();
    const { code, stdout } = await fixture.ask('events');
    expect(code).toBe(0);
    await expect(stdout).toMatchFileSnapshot('golden/events.txt');
  });

  it.each([
    ['1', [2, 3]],
    ['2026-01-01 12:00:01', [3]],
    ['2026-01-01T12:00:03Z', []],
  ])('prints only the events after %s, as JSON lines', async (since, expected) => {
    appendEvents();
    const { stdout } = await fixture.ask('events', '--since', since, '--json');
    const lines = stdout.split('\n').filter((line) => line !== '');
    expect(lines.map((line) => (JSON.parse(line) as { seq: number }).seq)).toEqual(expected);
  });

  it('follows events across a manager restart without missing any', async () => {
    const api = await fixture.startApi({ socketPath: join(fixture.directory, 'other.sock') });
    appendEvents();
    const following = fixture.watch('events', '--follow', '--json', '--socket', api.socketPath);
    await expect.poll(following.lineCount, { timeout: 20_000 }).toBe(3);
    await api.close();
    fixture.service.append('settled', 'While the manager was away.');
    await fixture.startApi({ socketPath: api.socketPath });
    await expect.poll(following.lineCount, { timeout: 20_000 }).toBe(4);
    expect(following.lines().map((line) => (JSON.parse(line) as { seq: number }).seq)).toEqual([1, 2, 3, 4]);
    expect(await following.interrupt()).toBe(0);
  });
});

describe('key generate', () => {
  it('writes a valid key that only its owner can read, and does not print it', async () => {
    const path = join(fixture.directory, 'etc', 'cluster.key');
    const { code, stdout } = await runHere('key', 'generate', '--out', path);
    expect(code).toBe(0);
    expect(statSync(path).mode & 0o777).toBe(0o600);
    const [key] = await readKeyFile(path);
    expect(stdout).not.toContain(Buffer.from(key ?? []).toString('hex'));
  });

  it('suggests a copy command that works if the target directory is missing', async () => {
    const path = join(fixture.directory, 'cluster.key');
    const there = join(fixture.directory, 'other', 'etc', 'cluster.key');
    const [, remote = 'false'] = (await runHere('key', 'generate', path)).stdout.split('ssh root@NODE ');
    execSync(remote.replace(path, there));
    expect([await readKeyFile(there), statSync(there).mode & 0o777]).toEqual([await readKeyFile(path), 0o600]);
  });

  it('overwrites an existing key only with --force', async () => {
    const path = join(fixture.directory, 'cluster.key');
    writeFileSync(path, 'old');
    chmodSync(path, 0o644);
    const refused = await runHere('key', 'generate', path);
    expect(refused.code).toBe(4);
    expect(refused.stderr).toContain('NYX_CLI_FILE_EXISTS');
    expect(readFileSync(path, 'utf8')).toBe('old');
    expect(await runHere('key', 'generate', path, '--force')).toMatchObject({ code: 0 });
    expect(await readKeyFile(path)).toHaveLength(1);
  });
});

describe('config', () => {
  const file = (text: string): string => {
    const path = join(fixture.directory, 'nyx.yaml');
    writeFileSync(path, text);
    return path;
  };

  it('show adds a version line, which apply sends as the base version and then updates', async () => {
    const shown = await fixture.ask('config', 'show');
    expect(shown).toMatchObject({ code: 0, stderr: '' });
    expect(shown.stdout).toMatch(/^# Taken from version 4 of .*\ncluster: nyx\n$/);
    const path = file(`${shown.stdout}timing: fast\n`);
    expect(await fixture.ask('config', 'apply', path)).toMatchObject({ code: 0 });
    const document = `${shown.stdout}timing: fast\n`;
    expect(fixture.service.commands).toEqual([{ type: 'configure', document, origin: path, base: 4 }]);
    expect(readFileSync(path, 'utf8')).toMatch(/^# Taken from version 5 of .*\ncluster: nyx\ntiming: fast\n$/);
  });

  const CONSEQUENCES = {
    changes: [
      { sentence: 'restart res_nginx on nyx-primary: its parameters have changed', interrupts: true, actions: null },
      { sentence: 'start res_new on nyx-primary', interrupts: false, actions: null },
    ],
    blocked: [{ resource: 'res_late', sentence: 'no node may run it' }],
    uncertainty: null,
    removedAddresses: [],
  };

  it('plan shows the diff and the planned actions without changing anything', async () => {
    fixture.service.consequences = CONSEQUENCES;
    const path = file('cluster: nyx\ntiming: fast\n');
    const planned = await fixture.ask('config', 'plan', path);
    expect(planned).toMatchObject({ code: 0, stderr: '' });
    await expect(planned.stdout).toMatchFileSnapshot('golden/config-plan.txt');
    const { stdout } = await fixture.ask('config', 'plan', path, '--json');
    expect(JSON.parse(stdout)).toMatchObject({ version: 4, consequences: CONSEQUENCES });
    expect(fixture.service.commands).toEqual([]);
  });

  it('plan --redact shows the change without passwords and comments', async () => {
    const path = file(
      'cluster: nyx # was hunter2\nfencing: { bmc: { parameters: { ip: 10.0.9.1, password: opensesame } } }\n',
    );
    const { code, stdout, stderr } = await fixture.ask('config', 'plan', path, '--redact');
    expect([code, stdout]).toEqual([0, expect.stringContaining('ip: 10.0.9.1, password: REDACTED')]);
    expect(stdout + stderr).not.toMatch(/hunter2|opensesame/);
  });

  it('plan exits with 4 if apply would be refused', async () => {
    const { code, stderr } = await fixture.ask(
      'config',
      'plan',
      file('# Taken from version 2 of the configuration.\na: 1\n'),
    );
    expect(code).toBe(4);
    expect(stderr).toContain('The change would be refused: the document was made from version 2');
  });

  it('apply on a terminal shows the plan, asks for confirmation, and sends the confirmed base version', async () => {
    fixture.service.consequences = CONSEQUENCES;
    const path = file('cluster: nyx\ntiming: fast\n');
    const declined = await fixture.answer([false], 'config', 'apply', path);
    expect(declined).toMatchObject({ code: 4, stderr: 'The configuration was not changed.\n' });
    expect(declined.stdout).toContain('restart res_nginx');
    expect(fixture.service.commands).toEqual([]);
    expect(await fixture.answer([true], 'config', 'apply', path)).toMatchObject({ code: 0 });
    expect(fixture.service.commands).toMatchObject([{ type: 'configure', base: 4 }]);
    expect((await fixture.answer([], 'config', 'apply', path, '--yes')).stdout).not.toContain(
      'Apply this configuration?',
    );
    expect(fixture.service.commands).toHaveLength(2);
  });

  it.each(['NYX_CONFIG_DUPLICATE_ADDRESS', 'NYX_CONFIG_LOOK_ALIKE'])('apply --yes warns of %s', async (warning) => {
    fixture.service.checkConfiguration = async () => {
      throw new NyxError('NYX_CLUSTER_QUERY_TOO_COSTLY', 'The question was given up.');
    };
    const address = (more: string) => `{ agent: ocf:heartbeat:IPaddr2, parameters: { ip: 192.0.2.9${more} } }`;
    const resources = `resources:\n  a: ${address('')}\n  b: ${address(', nic: eth0\u200B')}\n`;
    const path = file(`cluster: nyx\nnodes:\n  n: { id: 1, links: [10.1.0.1] }\nfencing: unfenced\n${resources}`);
    const { code, stderr } = await fixture.ask('config', 'apply', path, '--yes');
    expect([code, stderr]).toEqual([0, expect.stringContaining(`warning ${warning}`)]);
  });

  it('apply still asks and proceeds if the plan times out', async () => {
    fixture.service.planConfiguration = async () => {
      throw new NyxError('NYX_CLUSTER_QUERY_TOO_COSTLY', 'The question was given up.');
    };
    const path = file('cluster: nyx\ntiming: fast\n');
    const { code, stderr } = await fixture.answer([true], 'config', 'apply', path);
    expect([code, stderr]).toEqual([0, expect.stringContaining('the query took too long or the node is busy')]);
    expect(fixture.service.commands).toMatchObject([{ type: 'configure', base: 4 }]);
  });

  it('history, diff and restore list, compare and restore previous versions', async () => {
    expect(await fixture.ask('config', 'show', '--version', '3')).toMatchObject({ code: 0, stdout: 'cluster: old\n' });
    const history = await fixture.ask('config', 'history');
    await expect(history.stdout).toMatchFileSnapshot('golden/config-history.txt');
    expect((await fixture.ask('config', 'diff', '1')).stdout).toBe('line 1:\n-cluster: old\n+cluster: nyx\n');
    expect((await fixture.ask('config', 'diff', '2', '3')).stdout).toBe('No differences.\n');
    expect(await fixture.ask('config', 'rollback', '1', '--reason', 'it was better')).toMatchObject({ code: 0 });
    expect(fixture.service.commands).toEqual([
      { type: 'configure', document: 'cluster: old\n', origin: 'nyxctl config rollback 1' },
    ]);
    expect(fixture.service.requesters).toMatchObject([{ reason: 'it was better' }]);
  });

  it('apply sends the whole file to the cluster', async () => {
    const path = file('cluster: nyx\n');
    expect(await fixture.ask('config', 'apply', path)).toMatchObject({ code: 0 });
    expect(fixture.service.commands).toEqual([{ type: 'configure', document: 'cluster: nyx\n', origin: path }]);
  });

  it('apply exits with 4 and prints the errors of an invalid file', async () => {
    const rendered = 'nyx.yaml:1:1: error NYX_CONFIG_UNKNOWN_KEY\n  there is no key clutser\n  remedy:  Write cluster.';
    fixture.service.refusal = new NyxError('NYX_CONFIG_UNKNOWN_KEY', rendered);
    const { code, stderr } = await fixture.ask('config', 'apply', file('clutser: nyx\n'));
    expect(code).toBe(4);
    expect(stderr).toBe(`${rendered}\n`);
  });

  it('check prints the problems that the manager finds', async () => {
    fixture.service.check = {
      valid: false,
      featureLevel: null,
      problems: [
        {
          severity: 'error',
          code: 'NYX_CONFIG_UNKNOWN_KEY',
          line: 1,
          column: 1,
          message: 'there is no key clutser',
          remedy: 'Write cluster.',
          allowed: null,
          command: null,
          rendered: 'nyx.yaml:1:1: error NYX_CONFIG_UNKNOWN_KEY\n  there is no key clutser',
        },
      ],
    };
    const { code, stdout } = await fixture.ask('config', 'check', file('clutser: nyx\n'));
    expect(code).toBe(1);
    expect(timeless(stdout, fixture)).toBe(
      'nyx.yaml:1:1: error NYX_CONFIG_UNKNOWN_KEY\n  there is no key clutser\n\n✗ /fixture/nyx.yaml has 1 error.\n',
    );
  });

  it('check works without the manager and also validates agents', async () => {
    const document = 'cluster: nyx\nfencing: { power: { agent: fence_not_installed, targets: [a] } }\n';
    const { code, stdout } = await runHere('--socket', '/nonexistent', 'config', 'check', file(document));
    expect(code).toBe(1);
    expect(stdout).toContain('NYX_CONFIG_UNKNOWN_AGENT');
  });

  it('check falls back to local validation if the manager accepts the request but never responds', async () => {
    const socketPath = join(fixture.directory, 'silent.sock');
    const asked = Promise.withResolvers<void>();
    const silent = createServer(() => asked.resolve()).listen(socketPath);
    await once(silent, 'listening');
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    try {
      const checked = runHere('--socket', socketPath, 'config', 'check', file('clutser: nyx\n'));
      await asked.promise;
      await vi.advanceTimersToNextTimerAsync();
      const { code, stdout } = await checked;
      expect(code).toBe(1);
      expect(stdout).toContain('NYX_CONFIG_');
    } finally {
      vi.useRealTimers();
      silent.closeAllConnections();
      silent.close();
    }
  });

  it.each([['check'], ['apply']])('%s exits with 1 for a missing file', async (verb) => {
    const { code, stderr } = await fixture.ask('config', verb, join(fixture.directory, 'nowhere.yaml'));
    expect(code).toBe(1);
    expect(stderr).toContain('nowhere.yaml: no such file.');
  });
});

describe('config edit', () => {
  const editWith = (editor: string, answers: readonly boolean[]) => {
    vi.stubEnv('VISUAL', editor);
    return fixture.answer(answers, 'config', 'edit').finally(() => vi.unstubAllEnvs());
  };
  const kept = (stderr: string): string => /saved in (\S+)/.exec(stderr)?.[1] ?? '';

  it('applies the edited configuration after confirmation', async () => {
    expect(await editWith("sed -i 's/nyx/other/'", [true])).toMatchObject({ code: 0, stderr: '' });
    expect(fixture.service.commands).toEqual([
      { type: 'configure', document: 'cluster: other\n', origin: 'an editor', base: 4 },
    ]);
  });

  it('changes nothing if the file is unchanged or the editor fails', async () => {
    expect(await editWith('true', [])).toMatchObject({ code: 0, stdout: 'Nothing was changed.\n' });
    expect(await editWith('false', [])).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('NYX_CLI_EDITOR_FAILED'),
    });
    expect(fixture.service.commands).toEqual([]);
  });

  it('saves the edits if they are declined or invalid', async () => {
    const declined = await editWith("sed -i 's/nyx/other/'", [false]);
    expect(declined.code).toBe(4);
    expect(readFileSync(kept(declined.stderr), 'utf8')).toBe('cluster: other\n');
    const rendered = 'nyx.yaml:1:1: error';
    fixture.service.check = {
      valid: false,
      featureLevel: null,
      problems: [
        {
          severity: 'error',
          code: 'X',
          line: 1,
          column: 1,
          message: '',
          remedy: '',
          allowed: null,
          command: null,
          rendered,
        },
      ],
    };
    const invalid = await editWith("sed -i 's/$/x/'", [true, false]);
    expect(invalid.code).toBe(4);
    expect(invalid.stderr.split(rendered)).toHaveLength(3);
    expect(readFileSync(kept(invalid.stderr), 'utf8')).toBe('cluster: nyxxx\n');
    for (const { stderr } of [declined, invalid]) rmSync(dirname(kept(stderr)), { recursive: true });
  });
});

describe('the nyxctl process', () => {
  it('sets the exit code and prints results on stdout and messages on stderr', async () => {
    const move = ['move', 'res_ip'];
    const run = (...argv: string[]) => fixture.run(...fixture.sockets, ...argv);
    expect(await run(...move)).toMatchObject({ code: 0, stderr: '' });
    fixture.service.outcome = {
      ...NOTHING,
      blocked: [{ resource: 'res_ip', why: 'It failed too often.', wasBefore: false }],
      errors: [{ kind: 'not-running', node: null, resources: ['res_ip'], message: 'It is blocked.' }],
    };
    expect(await run(...move)).toMatchObject({ code: 1, stderr: '' });
    expect(await run('mvoe')).toMatchObject({ code: 2, stdout: '' });
    expect(await fixture.run('--socket', '/nonexistent', ...move)).toMatchObject({ code: 3, stdout: '' });
    fixture.service.outcome = { ...NOTHING, settled: false };
    expect(await run(...move)).toMatchObject({ code: 5, stderr: '' });
    fixture.service.refusal = new NyxError('NYX_CLUSTER_NOT_QUORATE', 'One vote of three.');
    expect(await run(...move)).toMatchObject({ code: 4, stdout: '' });
    fixture.service.refusal = new NyxError('NYX_CLUSTER_OUTCOME_UNKNOWN', 'The membership changed.');
    expect(await run(...move)).toMatchObject({ code: 6, stderr: expect.stringContaining('may still take effect') });
  });

  it('exits with 0 if the reader closes the pipe early', async () => {
    for (let index = 0; index < 2000; index++) fixture.service.append('settled', 'x'.repeat(200));
    const reader = fixture.watch('events', '--since', '0');
    expect(await reader.closeOutput()).toBe(0);
  });
});

describe('remote access', () => {
  it('reports a missing fingerprint as an error, because the stable field is a string', async () => {
    const { code, stdout } = await fixture.ask('certificate', 'fingerprint', '--json');
    expect([code, JSON.parse(stdout).error?.code]).toEqual([4, 'NYX_API_LISTENER_DOWN']);
  });

  it('works with the token and fingerprint that token create prints', async () => {
    const path = join(fixture.directory, 'remote.sock');
    const api = await fixture.startApi({ socketPath: path, tls: () => ({ hosts: ['127.0.0.1'], port: 0 }) });
    const created = await fixture.run('--socket', path, 'token', 'create', 'alice', '--role', 'administrator');
    expect(created.code).toBe(0);
    const fingerprint = /--fingerprint (\S+)/.exec(created.stderr)?.[1] ?? '';
    const tokenFile = join(fixture.directory, 'token');
    writeFileSync(tokenFile, created.stdout, { mode: 0o600 });
    const url = `https://${api.certificate().address}`;
    const remote = ['--url', url, '--token-file', tokenFile, '--fingerprint', fingerprint];
    expect(await fixture.run('status', ...remote)).toMatchObject({ code: 0, stderr: '' });
    expect(await fixture.run('move', 'res_ip', ...remote)).toMatchObject({ code: 0 });
    expect((await fixture.run('quorum', ...remote)).stdout).toContain('2 of 3 votes are a majority');
    expect(await fixture.run('reload', ...remote)).toMatchObject({ code: 0, stdout: 'It was asked to reload.\n' });
    const wrong = await fixture.run('status', ...remote.slice(0, -1), '00'.repeat(32));
    expect(wrong.code).toBe(3);
    expect(wrong.stderr).toContain('NYX_API_CERTIFICATE_MISMATCH');
    expect(await fixture.run('--socket', path, 'token', 'remove', 'alice')).toMatchObject({ code: 0 });
    const revoked = await fixture.run('status', ...remote);
    expect(revoked.code).toBe(4);
    expect(revoked.stderr).toContain('NYX_API_UNAUTHENTICATED');
    expect((await fixture.run('--socket', path, 'certificate', 'fingerprint')).stdout).toContain(
      api.certificate().fingerprint,
    );
    expect((await fixture.run('--socket', path, 'certificate', 'show')).stdout).toBe(api.certificate().authority);
  });
});

describe('requests to the ring process', () => {
  it.each([
    [['key', 'rotate'], 'rotate-key', expect.stringMatching(/^It was asked to rotate-key.\nAll sessions/)],
    [['reload'], 'reload', 'It was asked to reload.\n'],
    [['votes', 'expect', '5'], 'expect-votes 5', 'Expected votes set to 5 and saved on every current member.\n'],
  ])('%j goes through the API', async (words, asked, stdout) => {
    expect(await fixture.ask(...words)).toEqual({ code: 0, stdout, stderr: '' });
    expect(fixture.service.ringRequests).toEqual([asked]);
  });

  it('exits with 5 until every member has saved the expected votes, and with 4 if refused', async () => {
    fixture.service.durable = false;
    expect(await fixture.ask('votes', 'expect', '5')).toMatchObject({ code: 5, stdout: '' });
    fixture.service.refusal = new NyxError('NYX_RING_QUORUM_IMPOSSIBLE', 'The expected votes cannot be 1.');
    expect(await fixture.ask('votes', 'expect', '1')).toMatchObject({ code: 4, stdout: '' });
  });
});

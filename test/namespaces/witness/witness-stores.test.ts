/** The contract of a witness store, checked against real servers on loopback addresses. */
import { execFile, spawn } from 'node:child_process';
import { randomInt, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { chownSync, globSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect as connectTls } from 'node:tls';
import { inspect, promisify } from 'node:util';
import { witnessFacts } from '@nyx/doctor';
import { openWitness, proveStore, type StoreLocation, type WitnessStore } from '@nyx/witness';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import {
  hasStoreProduct,
  NYXD_WITNESS,
  type StoreProduct,
  StoreServer,
} from '../../../tools/lab/servers/store-server.ts';
import { DEADLINE_MS } from '../support/lab-fixture.ts';

const UNPRIVILEGED_ID = 65_534;
const DENIED = { code: 'NYX_WITNESS_DENIED' };

function useServer(product: StoreProduct) {
  let server: StoreServer;
  beforeAll(async () => {
    const directory = mkdtempSync(join(tmpdir(), 'nyx-store-'));
    if (process.getuid?.() === 0) chownSync(directory, UNPRIVILEGED_ID, UNPRIVILEGED_ID);
    server = await StoreServer.begin(product, {
      address: `127.${randomInt(1, 255)}.${randomInt(256)}.1`,
      port: randomInt(12_000, 19_000),
      directory,
      spawn: ([program = '', ...words]) => spawn(program, words),
    });
    return async () => {
      await server.kill();
      rmSync(directory, { recursive: true });
      // SeaweedFS has no option for the location of these sockets.
      const ports = [0, 1, 2, 3].map((offset) => (server.host.port + offset) % 10_000);
      for (const socket of globSync(`/tmp/seaweedfs-*-[12]{${ports}}.sock`)) rmSync(socket);
    };
  });
  const open = (
    changes: Partial<StoreLocation> = {},
    credentials: string | null = server.credentials,
  ): WitnessStore => {
    const store = openWitness(
      { ...server, caFile: null, region: null, timeoutMs: DEADLINE_MS, ...changes },
      credentials,
    );
    onTestFinished(() => store.close());
    return store;
  };
  return { open, server: () => server };
}
type Fixture = ReturnType<typeof useServer>;

const versionOf = async (store: WitnessStore, key: string): Promise<string | null> =>
  (await store.read(key))?.version ?? null;

function commonContract({ open, server }: Fixture): void {
  it('writes a record only with its current version', async () => {
    const store = open();
    expect(await store.read('record')).toBeNull();
    expect(await store.swap('record', null, 'first')).toBe(true);
    const first = await versionOf(store, 'record');
    expect(await store.swap('record', null, 'again')).toBe(false);
    expect(await store.swap('record', first, '二番目')).toBe(true);
    expect(await store.swap('record', first, 'stale')).toBe(false);
    expect(await open().read('record')).toMatchObject({ text: '二番目' });
  });

  it('lets exactly one of two clients win each race', async () => {
    const clients = [open(), open()] as const;
    for (let round = 0; round < 8; round++) {
      const version = await versionOf(clients[0], 'race');
      const results = await Promise.all(clients.map((client) => client.swap('race', version, randomUUID())));
      expect(results.filter(Boolean)).toHaveLength(1);
    }
  });

  it('rejects wrong credentials without showing them', async () => {
    const store = open({}, `${server().credentials}0`);
    for (const call of [() => store.read('record'), () => store.swap('denied', null, 'text')]) {
      const error = await call().catch((thrown) => thrown);
      expect(error).toMatchObject(DENIED);
      expect(inspect(error)).not.toContain(server().credentials.slice(-12));
    }
    await expect(async () => open({}, null).read('record')).rejects.toMatchObject(DENIED);
  });

  it('does not mistake a wrong path or bucket for a missing record', async () => {
    const store = open({ url: new URL('/other', server().url).href });
    const message = expect.stringContaining(server().backend === 's3' ? 'does not exist' : '404');
    await expect(store.read('record')).rejects.toMatchObject({ code: 'NYX_WITNESS_UNUSABLE', message });
  });
}

function safeContract(fixture: Fixture): void {
  commonContract(fixture);
  it('passes the proof, also repeatedly and from two clients at once', async () => {
    await proveStore(fixture.open(), 'proof');
    await Promise.all([proveStore(fixture.open(), 'proof'), proveStore(fixture.open(), 'proof')]);
  });

  it("passes the doctor's test only with the right secret", async () => {
    const location = { ...fixture.server(), secret: 'witness', caFile: null, region: null, timeoutMs: DEADLINE_MS };
    const configuration = {
      cluster: 'web',
      witness: { location, watchdog: null, checkIntervalMs: 2000, isDisarmed: false },
    };
    const examine = (secret: string) =>
      witnessFacts({ node: 'alpha', resolveSecret: async () => secret }, configuration);
    expect(await examine(fixture.server().credentials)).toMatchObject({
      error: null,
      addresses: [new URL(location.url).hostname],
    });
    expect((await examine(`${fixture.server().credentials}0`))?.error?.message).toContain('credentials');
  });
}

function crashContract({ open, server }: Fixture): void {
  it('keeps a record and its version across a crash, and the same client continues', async () => {
    const store = open();
    await store.swap('crash', null, 'before');
    const version = await versionOf(store, 'crash');
    await server().kill();
    await expect(store.read('crash')).rejects.toMatchObject({ code: 'NYX_WITNESS_UNREACHABLE' });
    await server().start();
    await expect.poll(() => store.read('crash')).toEqual({ text: 'before', version });
    expect(await store.swap('crash', version, 'after')).toBe(true);
  });
}

describe('the Nyx witness server', () => {
  const fixture = useServer('nyx');
  const { open, server } = fixture;
  const pathOf = (file: string): string => join(server().host.directory, file);
  const nyxd = async (...words: readonly string[]): Promise<string> =>
    (await promisify(execFile)('env', [...NYXD_WITNESS, `--state-dir=${pathOf('')}`, ...words])).stdout;
  const tokenFor = async (name: string): Promise<string> => JSON.parse(await nyxd('token', name, '--json')).token;
  safeContract(fixture);
  crashContract(fixture);

  it('holds one record after several proofs, written as the owner of its directory', () => {
    expect(readdirSync(pathOf('records/lab')).filter((name) => name.startsWith('proof'))).toEqual(['proof.record']);
    expect(statSync(pathOf('records/lab/proof.record')).uid).not.toBe(0);
  });

  it('gives each cluster its own records and quota, and keeps them when the token is replaced', async () => {
    const token = await tokenFor('other');
    const other = open({}, token);
    expect(readFileSync(pathOf('tokens/other'), 'utf8')).not.toContain(token.slice(-12));
    await expect(open({}, token.replace('other', 'lab')).read('record')).rejects.toMatchObject(DENIED);
    await expect(other.read('../lab/record')).rejects.toThrow('404');
    await expect(other.swap('large', null, 'x'.repeat(5000))).rejects.toThrow('413');
    for (let index = 0; index < 64; index++) await other.swap(`key-${index}`, null, 'text');
    await expect(other.swap('key-64', null, 'text')).rejects.toMatchObject({ code: 'NYX_WITNESS_FULL' });
    expect(await other.swap('key-0', await versionOf(other, 'key-0'), 'replaced')).toBe(true);
    expect(await open().swap('key-0', null, 'separate')).toBe(true);
    await expect(tokenFor('other')).rejects.toThrow('already has a token');
    expect(await nyxd('remove', token)).toBe('Revoked the token for other.\n');
    expect(await nyxd('list')).toBe('lab\n');
    await expect(other.read('key-0')).rejects.toMatchObject(DENIED);
    expect(await open({}, await tokenFor('other')).read('key-0')).toMatchObject({ text: 'replaced' });
  });

  it('never reuses a version, and lets a cluster replace a damaged file', async () => {
    const store = open();
    await store.swap('reused', null, 'same');
    const version = await versionOf(store, 'reused');
    writeFileSync(pathOf('records/lab/reused.record'), '');
    expect(await store.swap('reused', await versionOf(store, 'reused'), 'same')).toBe(true);
    expect(await store.swap('reused', version, 'late')).toBe(false);
  });

  it('refuses a second server on its directory, and a name that is a path', async () => {
    await expect(nyxd('--address=127.0.0.1', '--port=0')).rejects.toThrow('another witness server');
    await expect(tokenFor('../escape')).rejects.toThrow('not a valid name');
  });
});

describe('the Nyx witness server under attack', () => {
  const { open, server } = useServer('nyx');
  const endpoint = () => ({ host: server().host.address, port: server().host.port });
  const request = (headers: string): string => `GET /v1/records/key HTTP/1.1\r\n${headers}\r\n`;
  const validRequest = (): string => request(`host: a\r\nauthorization: Bearer ${server().credentials}\r\n`);
  const closing = (socket: Socket) => new Promise((resolve) => socket.on('error', () => {}).on('close', resolve));

  async function connectSecurely(): Promise<Socket> {
    const socket = connectTls({ ...endpoint(), rejectUnauthorized: false });
    onTestFinished(() => void socket.destroy());
    await once(socket, 'secureConnect');
    return socket;
  }

  it.each([
    ['pipelined requests', () => validRequest().repeat(20)],
    ['requests that Node.js would answer itself', () => request('host: a\r\nexpect: a\r\n').repeat(20)],
    ['a request after too many empty lines', () => '\r\n'.repeat(20_000) + validRequest()],
  ])('closes a connection without answering %s', async (_name, text) => {
    const socket = await connectSecurely();
    const answers: string[] = [];
    socket.on('data', (chunk) => answers.push(String(chunk))).write(text());
    await closing(socket);
    expect(answers).toEqual([]);
    expect(await open().read('key')).toBeNull();
  });

  it('keeps and admits clusters while strangers at many addresses hold all connections', async () => {
    const established = await connectSecurely();
    const ask = async (): Promise<string> => {
      established.write(validRequest());
      return String(await once(established, 'data'));
    };
    await ask();
    const strangers: Socket[] = [];
    onTestFinished(() => {
      for (const socket of strangers) socket.destroy();
    });
    const evicted = Promise.withResolvers<unknown>();
    for (let index = 0; index < 1100; index++) {
      const socket = connect({ ...endpoint(), localAddress: `127.0.1.${1 + (index % 40)}` }).resume();
      strangers.push(socket);
      closing(socket).then(evicted.resolve);
      await once(socket, 'connect');
    }
    await evicted.promise;
    expect(await open().swap('held', null, 'text')).toBe(true);
    expect(strangers.filter(({ destroyed }) => !destroyed).length).toBeGreaterThan(1000);
    expect(await ask()).toContain('204');
  });
});

describe.skipIf(!hasStoreProduct('etcd'))('etcd', () => {
  const fixture = useServer('etcd');
  safeContract(fixture);
  crashContract(fixture);

  it('reports a full database in the proof, although reads still work', async () => {
    const { url, credentials } = fixture.server();
    const post = (route: string, body: object, headers = {}) =>
      fetch(`${url}/v3/${route}`, { method: 'POST', body: JSON.stringify(body), headers });
    const [name, password] = credentials.split(':');
    const { token } = JSON.parse(await (await post('auth/authenticate', { name, password })).text());
    await post('maintenance/alarm', { action: 'ACTIVATE', alarm: 'NOSPACE' }, { authorization: token });
    expect(await fixture.open().read('full')).toBeNull();
    await expect(proveStore(fixture.open(), 'full')).rejects.toMatchObject({ code: 'NYX_WITNESS_FULL' });
  });
});

describe.skipIf(!hasStoreProduct('seaweedfs'))('SeaweedFS', () => safeContract(useServer('seaweedfs')));

describe.skipIf(!hasStoreProduct('minio'))('a MinIO that accepts If-Match on a missing object', () => {
  const fixture = useServer('minio');
  commonContract(fixture);

  it('fails the proof every time', async () => {
    const refusal = {
      code: 'NYX_WITNESS_UNSAFE',
      message: 'the witness accepted a conditional write to a missing record',
    };
    await expect(proveStore(fixture.open(), 'proof')).rejects.toMatchObject(refusal);
    await expect(proveStore(fixture.open(), 'proof')).rejects.toMatchObject(refusal);
  });
});

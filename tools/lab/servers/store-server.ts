/** Runs a real server of each kind that can hold a witness record, with authentication, on this host or in a lab. */
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { DEADLINE_MS, waitFor } from '../deadline.ts';
import { findProgram } from '../packages.ts';
import { S3_PROGRAMS } from './s3-servers.ts';

export type StoreProduct = 'nyx' | 'etcd' | 'seaweedfs' | 'minio';

export interface StoreHost {
  readonly address: string;
  /** The server also uses the next few ports, and SeaweedFS the same ports plus 10,000. */
  readonly port: number;
  readonly directory: string;
  /** Starts a command with pipes as its standard streams. */
  spawn(command: readonly string[]): Promise<ChildProcess> | ChildProcess;
}

export const NYXD_WITNESS = [
  process.execPath,
  join(import.meta.dirname, '../../../packages/daemon/src/nyxd.ts'),
  'witness',
];
const PROGRAMS = { nyx: process.execPath, etcd: 'etcd', ...S3_PROGRAMS };
const [USER, PASSWORD] = ['root', 'lab-store-password'];

/** Returns whether the product is installed, and prints a notice if it is not. */
export function hasStoreProduct(product: StoreProduct): boolean {
  if (findProgram(PROGRAMS[product]) !== null) return true;
  process.stderr.write(`the tests with ${product} are skipped. Run: pnpm lab packages --install --software\n`);
  return false;
}

function commandOf(product: StoreProduct, { address, port, directory }: StoreHost): readonly string[] {
  const [url, peerUrl] = [`http://${address}:${port}`, `http://${address}:${port + 1}`];
  switch (product) {
    case 'nyx':
      return [...NYXD_WITNESS, `--state-dir=${directory}`, `--address=${address}`, `--port=${port}`];
    case 'etcd':
      return [
        ...['etcd', `--data-dir=${directory}`, '--bcrypt-cost=4', `--listen-peer-urls=${peerUrl}`],
        ...[`--listen-client-urls=${url}`, `--advertise-client-urls=${url}`],
      ];
    case 'seaweedfs':
      return [
        ...['env', `AWS_ACCESS_KEY_ID=${USER}`, `AWS_SECRET_ACCESS_KEY=${PASSWORD}`, PROGRAMS.seaweedfs],
        ...['-logtostderr', 'server', `-dir=${directory}`, `-ip=${address}`, '-s3', `-s3.port=${port}`],
        ...[`-master.port=${port + 1}`, `-volume.port=${port + 2}`, `-filer.port=${port + 3}`, '-s3.port.iceberg=0'],
        ...['-master.raftHashicorp', '-master.telemetry=false', '-volume.max=100', '-volume.minFreeSpace=0'],
      ];
    case 'minio':
      return [
        ...[
          'env',
          `MINIO_ROOT_USER=${USER}`,
          `MINIO_ROOT_PASSWORD=${PASSWORD}`,
          'MINIO_BROWSER=off',
          'MINIO_UPDATE=off',
        ],
        ...[
          PROGRAMS.minio,
          'server',
          `--address=${address}:${port}`,
          `--certs-dir=${directory}/certs`,
          `${directory}/data`,
        ],
      ];
  }
}

export class StoreServer {
  readonly backend: 'nyx' | 'etcd' | 's3';
  readonly url: string;
  readonly host: StoreHost;
  credentials = `${USER}:${PASSWORD}`;
  fingerprint: string | null = null;
  readonly #command: readonly string[];
  #kill: (() => Promise<unknown>) | null = null;
  #log = '';

  private constructor(product: StoreProduct, host: StoreHost) {
    this.backend = product === 'nyx' || product === 'etcd' ? product : 's3';
    this.url = `${product === 'nyx' ? 'https' : 'http'}://${host.address}:${host.port}${this.backend === 's3' ? '/witness' : ''}`;
    this.host = host;
    this.#command = commandOf(product, host);
  }

  /** Starts a new server, and creates its token, user or bucket. The server ends with this process at the latest. */
  static async begin(product: StoreProduct, host: StoreHost): Promise<StoreServer> {
    const server = new StoreServer(product, host);
    await server.#untilSucceeds('mkdir', '-p', host.directory);
    await server.start();
    await server.#prepare();
    return server;
  }

  /** Starts the server unless it is running, and resolves when it answers. */
  async start(): Promise<void> {
    if (this.#kill) return;
    // SeaweedFS has no option for the directory of its sockets.
    const sockets = [0, 1, 2, 3].flatMap((offset) =>
      [0, 10_000].map((base) => `/tmp/seaweedfs-*-${base + this.host.port + offset}.sock`),
    );
    const script = `"$@" 2>&1 & read -r _; kill -9 $!; wait; rm -f ${sockets.join(' ')}`;
    const child = await this.host.spawn(['sh', '-c', script, 'sh', ...this.#command]);
    const closed = once(child, 'close');
    child.stdout?.on('data', (chunk) => {
      this.#log = `${this.#log}${chunk}`.slice(-2000);
    });
    this.#kill = () => {
      child.stdin?.destroy();
      return closed;
    };
    await this.#curl('--insecure', this.url);
  }

  /** Ends the server with SIGKILL, and keeps its data. */
  async kill(): Promise<void> {
    await this.#kill?.();
    this.#kill = null;
  }

  async #prepare(): Promise<void> {
    if (this.backend === 'nyx') {
      const created = JSON.parse(await this.#untilSucceeds(...this.#command, 'token', 'lab', '--json'));
      this.credentials = created.token;
      this.fingerprint = created.fingerprint;
    } else if (this.backend === 'etcd') {
      const steps = {
        'user/add': { name: USER, password: PASSWORD },
        'user/grant': { user: USER, role: 'root' },
        enable: {},
      };
      for (const [route, body] of Object.entries(steps))
        await this.#curl('--fail', '--data', JSON.stringify(body), `${this.url}/v3/auth/${route}`);
    } else {
      const put = ['--fail', '-XPUT', '--aws-sigv4', 'aws:amz:us-east-1:s3', '--user', this.credentials];
      put.push('--header', 'x-amz-content-sha256: UNSIGNED-PAYLOAD');
      await this.#curl(...put, this.url);
      // SeaweedFS allocates volumes after the first write, which delays the second by up to 15 s.
      for (const key of ['first', 'second']) await this.#curl(...put, '--json', '{}', `${this.url}/${key}`);
    }
  }

  #curl(...words: readonly string[]): Promise<string> {
    return this.#untilSucceeds('curl', '--silent', '--noproxy', '*', '--max-time', '60', ...words);
  }

  #untilSucceeds(...command: readonly string[]): Promise<string> {
    const attempt = async (): Promise<string | null> => {
      const child = await this.host.spawn(command);
      const [[status], chunks = []] = await Promise.all([once(child, 'close'), child.stdout?.toArray()]);
      return status === 0 ? chunks.join('') : null;
    };
    return waitFor(command.join(' '), DEADLINE_MS, attempt, () => this.#log, 200);
  }
}

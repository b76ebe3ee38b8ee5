/** `database add`: prepares this host for a replicated database, and completes the setup once both hosts are prepared. */
import { join } from 'node:path';
import { type DatabaseKind, databaseNamed, placedPrimitives, SECRETS_DIRECTORY } from '@nyx/config';
import { marked, NyxError, shellWord } from '@nyx/foundation';
import { UsageError } from '../arguments/usage-error.ts';
import type { Command, CommandContext, GivenOptions } from '../command.ts';
import { floatingAddress } from '../database/database-entries.ts';
import type { DatabaseSetup } from '../database/database-setup.ts';
import { mariadbSetup } from '../database/mariadb-setup.ts';
import { postgresqlSetup } from '../database/postgresql-setup.ts';
import { redisSetup } from '../database/redis-setup.ts';
import { setupHost } from '../database/setup-host.ts';
import { type Addition, addDatabase, type Current, currentConfiguration, rejoin } from '../database/setup-steps.ts';
import { STALL_TIMEOUT } from '../database/watch-database.ts';
import { EXIT } from '../exit-code.ts';
import { hostInterfaces } from '../host/host-interfaces.ts';
import { sharedSecret } from '../host/shared-secret.ts';
import { YES } from '../terminal/confirmation.ts';
import { requireFencingOrConsent } from './replicate.ts';

const SETUPS: Readonly<Record<DatabaseKind, DatabaseSetup>> = {
  postgresql: postgresqlSetup,
  mariadb: mariadbSetup,
  redis: redisSetup,
};

const isKind = (word: string): word is DatabaseKind => Object.hasOwn(SETUPS, word);

/** Whether the cluster has this database already. Throws if its name, its server or its address is used otherwise. */
export function isConfigured(
  { configuration }: Pick<Current, 'configuration'>,
  { name, kind, address }: { readonly name: string; readonly kind: DatabaseKind; readonly address: string },
): boolean {
  const placed = placedPrimitives(configuration);
  const holder = placed.find(({ primitive }) => primitive.parameters.ip === address)?.primitive.id;
  if (databaseNamed(configuration, name)?.kind === kind) {
    if (holder !== undefined) return true;
    throw new UsageError(`The cluster has ${name}, but not the address ${address}.`, 'Name the address that it has.');
  }
  const ids = placed.flatMap(({ primitive, group, clone }) => [primitive.id, group, clone?.id]);
  const taken = ids.find((id) => id === name || id === `${name}-ip`);
  if (taken)
    throw new UsageError(
      `The cluster already has a different resource named ${taken}.`,
      'Choose another name with --name.',
    );
  const other = placed
    .map(({ primitive }) => databaseNamed(configuration, primitive.id))
    .find((each) => each?.kind === kind);
  if (other)
    throw new UsageError(
      `The cluster already runs this server as ${other.resource}.`,
      `Pass --name ${other.resource}.`,
    );
  const user = holder ?? configuration.nodes.find(({ links }) => links.some((link) => link === address))?.name;
  if (user) throw new UsageError(`${address} is the address of ${user}.`, 'Name an unused address.');
  return false;
}

/** Returns this node and its peer. */
async function pairOf(context: CommandContext, { configuration }: Current) {
  const { seenBy } = await context.api().status();
  const nodes = configuration.nodes.map(({ name, links }) => ({ name, addresses: links }));
  const [self, peer] = [nodes.find(({ name }) => name === seenBy), nodes.find(({ name }) => name !== seenBy)];
  if (nodes.length === 2 && self && peer) return { self, peer };
  const message = `A replicated database requires exactly two nodes, but the cluster has ${nodes.length}.`;
  throw new NyxError('NYX_CLI_DATABASE_FAILED', message);
}

async function passwordOf(context: CommandContext, { document }: Current, name: string, isInUse: boolean) {
  const remedy = marked`Enter the replication password, and repeat the command: [[nyxctl secret set ${name}]]`;
  const password = await sharedSecret(context.api(), document, { secret: name, kind: 'database', isInUse, remedy });
  if (/^[\w.,+=/@%!*^~?-]+$/.test(password)) return password;
  throw new UsageError(
    `The secret ${name} has characters that a database's configuration would misread.`,
    marked`Use letters, digits and hyphens: [[nyxctl secret set ${name}]]`,
  );
}

/** Omits `--overwrite`, because the operator has agreed only to the loss of this host's data. */
function commandForPeer(given: readonly string[], options: GivenOptions): string {
  const [kind, address] = given.map(shellWord);
  const name = options.has('name') ? ` --name ${shellWord(options.value('name') ?? '')}` : '';
  return `nyxctl database add ${kind} ${address}`.concat(name);
}

export const databaseAdd: Command = {
  argumentsUsage: 'KIND ADDRESS',
  options: {
    name: { value: 'NAME', help: 'Name of the resource and of the secret with its password (default: KIND)' },
    overwrite: { help: "Replace this host's user data with the other host's; the former files are kept" },
    ...YES,
    timeout: STALL_TIMEOUT,
  },
  details: [
    'Run this on both hosts, after you have installed the server. KIND is postgresql, mariadb or redis. ' +
      "ADDRESS is an unused IP address in the clients' network, which moves with the primary.",
    'The command configures the server, stops it, and masks its systemd units. On the second host, it also adds the database to the cluster, ' +
      'promotes the host that has user data, and copies that data to the other host. If the command is interrupted, run it again to resume.',
    'After you have replaced a host, repeat the command on it. That host then gets a copy, and never becomes the primary.',
  ],
  examples: ['nyxctl database add postgresql 192.168.2.235', 'nyxctl database add redis 192.168.2.236 --name cache'],
  async run(context, given, options) {
    const [{ terminal }, [kind = '', addressText = '']] = [context, given];
    if (!isKind(kind))
      throw new UsageError(`Unknown kind of database "${kind}".`, 'Name postgresql, mariadb or redis.');
    if (context.isRemote)
      throw new UsageError('database add must run on the host itself and does not work with --url.');
    const [setup, name] = [SETUPS[kind], options.value('name') ?? kind];
    if (!/^[a-z][\w-]{0,59}$/i.test(name))
      throw new UsageError(
        `"${name}" is not a valid name.`,
        'Use letters, digits and hyphens, and begin with a letter.',
      );
    const floating = floatingAddress(addressText, await hostInterfaces());
    const current = await currentConfiguration(context);
    const pair = await pairOf(context, current);
    const isInUse = isConfigured(current, { name, kind, address: floating.address });
    requireFencingOrConsent(current.document);
    const [steps, secrets]: [string[], string[]] = [[], []];
    const announce = (step: string): void => {
      steps.push(step);
      terminal.print(terminal.styles.dim(`  ${step}`));
    };
    const host = setupHost(announce, secrets);
    const release = await setup.release(host);
    if (release === null)
      throw new NyxError('NYX_CLI_DATABASE_FAILED', `${setup.title} is not installed on ${pair.self.name}.`, {
        remedy: marked`Install it, and repeat the command: [[apt install ${setup.packages}]]`,
      });
    const password = await passwordOf(context, current, name, isInUse);
    secrets.push(password);
    const site = { name, password, ...pair, address: floating.address, clientNetwork: floating.network };
    const database = `${setup.title} ${release} at ${floating.address}`;
    const addition: Addition = { context, options, setup, host, site, floating, database, steps };
    const { code, changed, configured } = await (isInUse ? rejoin : addDatabase)(addition, current);
    if (code === EXIT.done && !configured)
      terminal.print(marked`Next, on ${pair.peer.name}: [[${commandForPeer(given, options)}]]`);
    if (code === EXIT.done && configured && !isInUse)
      terminal.print(
        `Clients connect to ${floating.address}. The replication password is in ${join(SECRETS_DIRECTORY, name)}.`,
      );
    context.result({ changed: changed || steps.length > 0, name, configured, steps });
    return code;
  },
};

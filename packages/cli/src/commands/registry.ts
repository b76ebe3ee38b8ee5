/** `registry`: reads, writes and watches the keys of a node's registry. Entries are printed as `corosync-cmapctl` does. */
import { isNyxError, printable } from '@nyx/foundation';
import {
  parseRegistryValue,
  type RegistryChange,
  type RegistryEntry,
  type RegistryValue,
} from '@nyx/membership/client';
import { UsageError } from '../arguments/usage-error.ts';
import type { Command } from '../command.ts';
import { watchUntilAborted, withRegistry } from '../connection/registry-access.ts';
import { EXIT } from '../exit-code.ts';
import { showVerbatim } from '../terminal/output.ts';

const valueText = ({ value }: RegistryValue): string => printable(String(value));
const typedText = (value: RegistryValue): string => `(${value.type}) = ${valueText(value)}`;
const entryLine = (entry: RegistryEntry): string => `${entry.key} ${typedText(entry)}`;

function changeLine(change: RegistryChange): string {
  const values = [change.new, change.old].filter((value) => value !== null);
  return `${change.kind} ${change.key} ${values.map(typedText).join(', was ')}`;
}

export const registryList: Command = {
  argumentsUsage: '[PREFIX]',
  options: {},
  details: [
    "Each node has its own registry in memory. The ring's configuration (config.), the members and quorum (runtime.) and the statistics (stats.) are read-only keys.",
  ],
  examples: ['nyxctl registry list runtime.members.'],
  async run(context, [prefix]) {
    const entries = await withRegistry(context, (registry) => registry.list(prefix));
    return showVerbatim(context, { entries }, entries.map(entryLine));
  },
};

export const registryGet: Command = {
  argumentsUsage: 'KEY',
  options: {},
  details: ['Use --json for the type, and for the exact value of a string with control characters.'],
  examples: ['nyxctl registry get runtime.quorum.quorate'],
  async run(context, [key = '']) {
    const entry = await withRegistry(context, (registry) => registry.get(key));
    return showVerbatim(context, entry, [valueText(entry)]);
  },
};

export const registrySet: Command = {
  argumentsUsage: 'KEY TYPE VALUE',
  options: {},
  details: [
    'TYPE is i8, u8, i16, u16, i32, u32, i64, u64, flt, dbl, str, bin (base64) or bool. Put -- before a negative value.',
    'The key exists only on this node, until nyxd exits. Every API user can read it, so do not store secrets.',
  ],
  examples: ['nyxctl registry set backup.runs u32 0'],
  async run(context, [key = '', typeName = '', text = '']) {
    const { type, value } = parseRegistryValue(typeName, text);
    const entry = await withRegistry(context, (registry) => registry.set(key, type, value));
    return showVerbatim(context, entry, [`${entry.changed ? '' : 'unchanged: '}${entryLine(entry)}`]);
  },
};

export const registryIncrement: Command = {
  argumentsUsage: 'KEY',
  options: { by: { value: 'N', help: 'Add N instead of 1; --by=-1 decrements' } },
  details: ['The change is atomic. The key must exist, and the result must fit its type.'],
  examples: ['nyxctl registry inc backup.runs'],
  async run(context, [key = ''], options) {
    const by = options.value('by') ?? '1';
    if (!/^-?\d{1,15}$/.test(by))
      throw new UsageError(`Invalid value for --by: ${by}.`, 'Use an integer of at most 15 digits.');
    const entry = await withRegistry(context, (registry) => registry.increment(key, Number(by)));
    return showVerbatim(context, entry, [entryLine(entry)]);
  },
};

export const registryRemove: Command = {
  argumentsUsage: 'KEY',
  options: { prefix: { help: 'Delete every key that starts with KEY, one at a time' } },
  details: [],
  examples: ['nyxctl registry remove --prefix backup.'],
  async run(context, [given = ''], options) {
    // An unset shell variable must not delete the keys of every program.
    if (given === '') throw new UsageError('The key must not be empty.');
    return withRegistry(context, async (registry) => {
      const keys = options.has('prefix') ? (await registry.list(given)).map(({ key }) => key) : [given];
      const deleted: string[] = [];
      for (const key of keys) {
        try {
          await registry.delete(key);
          deleted.push(key);
        } catch (error) {
          if (!isNyxError(error) || error.code !== 'NYX_RING_REGISTRY_UNKNOWN_KEY') throw error;
        }
      }
      const changed = deleted.length > 0;
      const lines = changed ? deleted.map((key) => `deleted ${key}`) : [`unchanged: no key matches ${given}`];
      return showVerbatim(context, { changed, deleted }, lines);
    });
  },
};

export const registryWatch: Command = {
  argumentsUsage: '[PREFIX]',
  options: {},
  details: [
    'Prints each added, changed and deleted key with its new and old value. Statistics are sampled once a second. If the output is read too slowly, a line reports the number of missed changes.',
  ],
  examples: ['nyxctl registry watch stats.links.'],
  run: (context, [prefix = '']) =>
    withRegistry(context, async (registry) => {
      const { terminal, signal } = context;
      const print = (json: object, line: string) => {
        context.emit(json);
        terminal.printVerbatim(line);
      };
      for await (const { missed, changes } of await watchUntilAborted(registry, prefix, signal)) {
        if (missed > 0) print({ kind: 'missed', count: missed }, `missed ${missed} changes`);
        for (const change of changes) print(change, changeLine(change));
      }
      return EXIT.done;
    }),
};

/** Argument parsing and help text for `pnpm lab`. */
import { type ParseArgsConfig, parseArgs } from 'node:util';
import { NyxError, nearestWord } from '@nyx/foundation';
import { NETWORKS, type NetworkName, NODES_MAX } from './topology.ts';

export const LAB_HELP = `pnpm lab: run a test cluster in Linux namespaces on this machine

  up [--nodes N] [--config FILE] [--service CMD] [--fencing-takes S]
                          Start N nodes (default: 2), a client and three networks
  down                    Shut down the lab and delete its files
  status                  Show machines, networks and faults
  exec MACHINE -- CMD     Run a command on a node, or on "client"
  logs MACHINE            Show the output of a machine's service since "up"
  console NODE            Forward a local port to a node's web console, until Ctrl-C

  kill NODE               Cut the power: take the node's ports down and kill all its processes
  stop NODE [--timeout S] Stop nyxd gracefully, then power off the node
  start NODE              Boot a node; only /etc, /var and /srv persist across boots
  pause NODE              Freeze all processes of a node; undo with "resume NODE"

  cut NODE|A:B [--link N] [--oneway]
                          Drop all traffic on the cluster links of a node, or between two nodes.
                          --link selects one network: 0, 1 or service.
                          --oneway drops only traffic from NODE, or from A to B.
  lose NODE|A:B --link N --percent P [--oneway]
                          Drop P percent of the frames in each direction
  heal                    Undo all "cut" and "lose" commands

  break-fencing           Make fencing fail; undo with "repair-fencing"
  packages [--install] [--software]
                          List missing system packages, or install them without starting or enabling
                          their services. --software includes the packages that the tests need.

  --json                  Print the result as one JSON line
  NYX_LAB_DIR             The lab's directory; use different directories to run several labs at once

Exit status: 0 success, 1 failure, 2 usage error, 3 no lab is running or packages are missing.
"exec" exits with the status of CMD, or with 125 if CMD could not be run.
`;

export type Invocation =
  | {
      readonly command: 'up';
      readonly nodes: number;
      readonly config: string | null;
      readonly service: string | null;
      readonly fencingTakesSeconds: number;
    }
  | { readonly command: 'down' | 'status' | 'heal' | 'break-fencing' | 'repair-fencing' }
  | { readonly command: 'help' }
  | { readonly command: 'packages'; readonly install: boolean; readonly software: boolean }
  | { readonly command: 'exec'; readonly machine: string; readonly argv: readonly string[] }
  | { readonly command: 'console'; readonly machine: string }
  | { readonly command: 'logs'; readonly machine: string }
  | { readonly command: 'kill' | 'start' | 'pause' | 'resume'; readonly machine: string }
  | { readonly command: 'stop'; readonly machine: string; readonly timeoutMs: number }
  | {
      readonly command: 'fault';
      readonly node: string;
      readonly peer: string | null;
      readonly networks: readonly NetworkName[];
      readonly percent: number;
      readonly oneWay: boolean;
    };

export interface ParsedCommandLine {
  readonly invocation: Invocation;
  readonly json: boolean;
}

const COMMANDS = [
  'up',
  'down',
  'status',
  'exec',
  'logs',
  'console',
  'kill',
  'stop',
  'start',
  'pause',
  'resume',
  'cut',
  'lose',
  'heal',
  'break-fencing',
  'repair-fencing',
  'packages',
  'help',
];

const usage = (message: string, remedy?: string): NyxError =>
  new NyxError('NYX_LAB_USAGE', message, remedy === undefined ? {} : { remedy });

/** Parses the arguments after `lab`. Throws NYX_LAB_USAGE if they are invalid. */
export function parseCommandLine(words: readonly string[]): ParsedCommandLine {
  if (words.length === 0 || words.includes('--help') || words.includes('-h')) {
    if (!words.includes('exec')) return { invocation: { command: 'help' }, json: false };
  }
  const leading = words.findIndex((word) => !word.startsWith('-'));
  const command = words[leading];
  if (command === undefined) throw usage('no command given');
  const rest = [...words.slice(0, leading), ...words.slice(leading + 1)];
  if (command === 'exec') return parseExec(rest);
  if (!COMMANDS.includes(command)) {
    const nearest = nearestWord(command, COMMANDS);
    throw usage(`unknown command ${command}${nearest ? `; did you mean ${nearest}?` : ''}`);
  }
  return parseOther(command, rest);
}

/** Parses `exec`. All arguments after the machine name form the command to run; the `--` is optional. */
function parseExec(words: readonly string[]): ParsedCommandLine {
  const [machine, ...after] = words[0] === '--json' ? words.slice(1) : words;
  const argv = after[0] === '--' ? after.slice(1) : after;
  if (machine === undefined || machine.startsWith('-') || argv.length === 0) {
    throw usage('exec requires a machine and a command, for example: pnpm lab exec nyx-primary -- ip address');
  }
  return { invocation: { command: 'exec', machine, argv }, json: words[0] === '--json' };
}

const OPTIONS_OF: Readonly<Record<string, NonNullable<ParseArgsConfig['options']>>> = {
  up: {
    nodes: { type: 'string' },
    config: { type: 'string' },
    service: { type: 'string' },
    'fencing-takes': { type: 'string' },
  },
  stop: { timeout: { type: 'string' } },
  cut: { link: { type: 'string' }, oneway: { type: 'boolean' } },
  lose: { link: { type: 'string' }, percent: { type: 'string' }, oneway: { type: 'boolean' } },
  packages: { install: { type: 'boolean' }, software: { type: 'boolean' } },
};

function parseOther(command: string, words: readonly string[]): ParsedCommandLine {
  let values: Record<string, string | boolean | undefined>;
  let positionals: readonly string[];
  try {
    const options = { json: { type: 'boolean' as const }, ...OPTIONS_OF[command] };
    const parsed = parseArgs({ args: [...words], options, allowPositionals: true, strict: true });
    values = parsed.values as Record<string, string | boolean | undefined>;
    positionals = parsed.positionals;
  } catch (error) {
    throw usage(`${command}: ${(error as Error).message}`);
  }
  const text = (name: string): string | null => {
    const value = values[name];
    return typeof value === 'string' ? value : null;
  };
  const number = (name: string, unless: number, min: number, max: number): number =>
    numberOf(command, name, text(name), unless, min, max);
  const json = values.json === true;
  const takesMachine = ['logs', 'console', 'kill', 'stop', 'start', 'pause', 'resume', 'cut', 'lose'].includes(command);
  if (positionals.length !== (takesMachine ? 1 : 0)) {
    throw usage(takesMachine ? `${command} requires exactly one node name` : `${command} takes no arguments`);
  }
  const machine = positionals[0] ?? '';
  switch (command) {
    case 'up': {
      const nodes = number('nodes', 2, 1, NODES_MAX);
      const fencingTakesSeconds = number('fencing-takes', 0, 0, 600);
      const invocation = {
        command,
        nodes,
        config: text('config'),
        service: text('service'),
        fencingTakesSeconds,
      } as const;
      return { invocation, json };
    }
    case 'stop':
      return { invocation: { command, machine, timeoutMs: 1000 * number('timeout', 120, 1, 86_400) }, json };
    case 'packages':
      return { invocation: { command, install: values.install === true, software: values.software === true }, json };
    case 'cut':
    case 'lose': {
      if (command === 'lose' && text('percent') === null) throw usage('lose requires --percent P');
      if (command === 'lose' && text('link') === null) throw usage('lose requires --link N');
      const [node = '', peer = null] = machine.split(':');
      const percent = command === 'cut' ? 100 : number('percent', 0, 0, 100);
      const oneWay = values.oneway === true;
      return {
        invocation: { command: 'fault', node, peer, networks: networksOf(text('link')), percent, oneWay },
        json,
      };
    }
    case 'console':
    case 'logs':
    case 'kill':
    case 'start':
    case 'pause':
    case 'resume':
      return { invocation: { command, machine }, json };
    case 'down':
    case 'status':
    case 'heal':
    case 'break-fencing':
    case 'repair-fencing':
      return { invocation: { command }, json };
    default:
      return { invocation: { command: 'help' }, json };
  }
}

function numberOf(
  command: string,
  name: string,
  text: string | null,
  unless: number,
  min: number,
  max: number,
): number {
  if (text === null) return unless;
  const value = Number(text);
  if (/^\d+$/.test(text) && value >= min && value <= max) return value;
  throw usage(`${command}: --${name} must be a whole number from ${min} to ${max}, not ${text}`);
}

/** Returns the networks that `--link` selects. The default is both cluster links. */
function networksOf(link: string | null): readonly NetworkName[] {
  if (link === null) return ['link-0', 'link-1'];
  const name = link === '0' || link === '1' ? (`link-${link}` as const) : link;
  const found = NETWORKS.find((network) => network === name);
  if (!found) throw usage(`--link must be 0, 1 or service, not ${link}`);
  return [found];
}

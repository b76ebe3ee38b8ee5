/** Reads what the start of a systemd unit needs from `systemctl show`. See systemd.exec(5) and systemd.service(5). */
import { propertyItems, readUnitStates, UNIT_PROPERTIES, type UnitState, unitProperties } from './unit-state.ts';

/** The settings for the directories that systemd creates, and where it does so. */
const CREATED = {
  RuntimeDirectory: '/run',
  StateDirectory: '/var/lib',
  CacheDirectory: '/var/cache',
  LogsDirectory: '/var/log',
  ConfigurationDirectory: '/etc',
};
const COMMANDS = ['ExecCondition', 'ExecStartPre', 'ExecStart', 'ExecStartPost'];

export const NEEDS_PROPERTIES = [
  UNIT_PROPERTIES,
  ...COMMANDS,
  ...Object.keys(CREATED),
  ...['User', 'Group', 'SupplementaryGroups', 'DynamicUser', 'EnvironmentFiles', 'WorkingDirectory'],
  ...['RootDirectory', 'RootImage', 'CanReload', 'StateChangeTimestampMonotonic', 'ActiveEnterTimestampMonotonic'],
].join(',');

export interface UnitNeeds {
  readonly state: UnitState;
  /** The words of each command whose failure fails the start. The first is the program. */
  readonly commands: readonly (readonly string[])[];
  /** The other files and directories that must exist. */
  readonly paths: readonly string[];
  /** What the start may create before it needs it. */
  readonly preparedPaths: readonly string[];
  readonly users: readonly string[];
  readonly groups: readonly string[];
  /** Its paths are not those of the host. */
  readonly hasOwnRoot: boolean;
  readonly canReload: boolean;
  /** On systemd's monotonic clock. */
  readonly activeSince: number;
  readonly changedAt: number;
}

const COMMAND = /^Exec\w+=\{ path=(.*?) ; argv\[\]=(.*?) ; ignore_errors=no /gm;
const PREPARATION = /^ExecStartPre=\{ path=(.*?) ; argv\[\]=\S+ (.*?) ; ignore_errors=/gm;
const ENVIRONMENT_FILE = /^EnvironmentFiles=([^*?[\n]*) \(ignore_errors=no\)$/gm;
const INTERPRETER = /(?:^|\/)(?:(?:ba|da)?sh|python[\d.]*|perl|ruby[\d.]*|php[\d.]*|node(?:js)?|java)$/;

/** Other arguments can name files that the program creates. */
function scriptOf([program = '', ...words]: readonly string[]): readonly string[] {
  const script = program.endsWith('java') ? words[words.indexOf('-jar') + 1] : words[0];
  return INTERPRETER.test(program) && script?.startsWith('/') && !script.includes('$') ? [script] : [];
}

/** nginx's unit only tests the files that it names. */
const preparedBy = ([, program = '', words = '']: readonly string[]): readonly string[] =>
  program.endsWith('/nginx')
    ? []
    : (words.match(/(?<=^|[ =>])(?:\/[^ /;]+)+/g) ?? []).slice(scriptOf([program, ...words.split(' ')]).length);

function needsOf(printed: string, state: UnitState): UnitNeeds {
  const text = unitProperties(printed);
  const commands = [...printed.matchAll(COMMAND)].map(([, path = '', words = '']) => [
    path,
    ...words.split(' ').slice(1),
  ]);
  const created = Object.entries(CREATED).flatMap(([setting, place]) =>
    propertyItems(text, setting).map((name) => `${place}/${name}`),
  );
  const directory = [text('WorkingDirectory')].filter((path) => path.startsWith('/') && !created.includes(path));
  // systemd accepts a number without an entry in the user database.
  const names = (...properties: readonly string[]) =>
    properties
      .flatMap((each) => propertyItems(text, each))
      .filter((name) => text('DynamicUser') !== 'yes' && !/^\d+$/.test(name));
  return {
    state,
    commands,
    paths: [
      ...[...printed.matchAll(ENVIRONMENT_FILE)].map(([, path = '']) => path),
      ...directory,
      ...commands.flatMap(scriptOf),
    ],
    preparedPaths: [...created, ...printed.matchAll(PREPARATION).flatMap(preparedBy)],
    users: names('User'),
    groups: names('Group', 'SupplementaryGroups'),
    hasOwnRoot: text('RootDirectory') + text('RootImage') !== '',
    canReload: text('CanReload') === 'yes',
    activeSince: Number(text('ActiveEnterTimestampMonotonic')),
    changedAt: Number(text('StateChangeTimestampMonotonic')),
  };
}

/** Parses the output for several units, in their order. */
export const readUnitNeeds = (printed: string): readonly UnitNeeds[] =>
  printed
    .trim()
    .split(/\n\n+/)
    .flatMap((block) => readUnitStates(block).map((state) => needsOf(block, state)));

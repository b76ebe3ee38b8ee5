/**
 * The meta attributes of resources, as one table. Their schema, their conversion from the file and their conversion back
 * to it are derived from the table. See "Add a meta option" in `CONTRIBUTING.md`.
 */
import { formatDuration, t } from '@nyx/foundation';
import { type Static, type TObject, type TOptional, type TSchema, Type } from 'typebox';
import { type ResourceMeta, SCORE_INFINITY, type TimedSettings } from '../model/cluster-configuration.ts';
import { Duration, Entries, Mapping, milliseconds, OneOf } from './schema-vocabulary.ts';

const SECOND = 1000;
const DAY = 86_400_000;

type MetaName = keyof ResourceMeta;

interface MetaOption<Name extends MetaName, Key extends string, Schema extends TSchema> {
  /** The key in the file. */
  readonly key: Key;
  readonly schema: Schema;
  read(written: NoInfer<Static<Schema>>): ResourceMeta[Name];
  /** The inverse of `read`. `null` omits the key. The digest of the configuration covers the result. */
  write(value: ResourceMeta[Name]): NoInfer<Static<Schema>> | null;
  /** Whether the key may be written under `when`. If not, the advice for an operator who does so. */
  readonly when: Name extends keyof TimedSettings ? 'allowed' : () => string;
}

const option = <Name extends MetaName, const Key extends string, Schema extends TSchema>(
  name: Name,
  definition: MetaOption<NoInfer<Name>, Key, Schema>,
) => ({ name, ...definition });

const same = <Value>(value: Value): Value => value;
const UNCHANGED = { read: same, write: same };

const useMaintenance = (): string =>
  t`This setting cannot vary with time. Run \`nyxctl maintenance on\` when you need maintenance mode.`;

/** The keys are written to the file in this order. */
const META_OPTIONS = {
  priority: option('priority', {
    key: 'priority',
    schema: Type.Integer({
      minimum: -SCORE_INFINITY,
      maximum: SCORE_INFINITY,
      description:
        'If not all resources can run, those with a higher priority are placed first. They also start first. Default: 0.',
    }),
    ...UNCHANGED,
    when: 'allowed',
  }),
  stickiness: option('stickiness', {
    key: 'stickiness',
    schema: Type.Union([Type.Integer({ minimum: 0, maximum: SCORE_INFINITY }), Type.Literal('must')], {
      description: 'How strongly the resource prefers to stay on its current node. Default: 100.',
    }),
    read: (value) => (value === 'must' ? SCORE_INFINITY : value),
    write: (value) => (value >= SCORE_INFINITY ? 'must' : value),
    when: 'allowed',
  }),
  migrationThreshold: option('migrationThreshold', {
    key: 'migration-threshold',
    schema: Type.Union([Type.Integer({ minimum: 1, maximum: SCORE_INFINITY - 1 }), Type.Literal('never')], {
      description: 'The number of failures on a node after which the resource moves away. Default: 3.',
    }),
    read: (value) => (value === 'never' ? null : value),
    write: (value) => value ?? 'never',
    when: 'allowed',
  }),
  failureTimeoutMs: option('failureTimeoutMs', {
    key: 'failure-timeout',
    schema: Type.Union([Duration('', SECOND, 49 * DAY), Type.Literal('never')], {
      description:
        'How long after the last failure the fail count expires. Default: 1h, which is suspended while failures keep the resource stopped.',
    }),
    read: (value) => (value === 'never' ? null : milliseconds(value)),
    write: (value) => (value === 'default' ? null : value === null ? 'never' : formatDuration(value)),
    when: 'allowed',
  }),
  retry: option('retry', {
    key: 'retry',
    schema: Type.Boolean({
      description:
        'If false, a resource that failures have left without a node stays stopped until a cleanup. Default: true, but false for a shared disk, and for a promotable clone other than DRBD.',
    }),
    ...UNCHANGED,
    when: () => t`Move this setting out of \`when\`. It cannot vary with time.`,
  }),
  targetRole: option('targetRole', {
    key: 'target-role',
    schema: OneOf(
      ['Started', 'Unpromoted', 'Stopped'],
      'Whether the resource should run, and whether it may be promoted. Default: `Started`.',
    ),
    ...UNCHANGED,
    when: () => t`Write a constraint: \`{ locate: NAME, avoid: hours 8-17, score: must }\`.`,
  }),
  isManaged: option('isManaged', {
    key: 'is-managed',
    schema: Type.Boolean({
      description: 'If false, the resource is monitored but never started or stopped. Default: true.',
    }),
    ...UNCHANGED,
    when: useMaintenance,
  }),
  maintenance: option('maintenance', {
    key: 'maintenance',
    schema: Type.Boolean({
      description: 'If true, the resource is not started, stopped or monitored. Default: false.',
    }),
    ...UNCHANGED,
    when: useMaintenance,
  }),
  critical: option('critical', {
    key: 'critical',
    schema: Type.Boolean({
      description:
        'If false, a failing resource stops instead of making the resources that it is colocated with move. Default: true.',
    }),
    ...UNCHANGED,
    when: 'allowed',
  }),
  requires: option('requires', {
    key: 'requires',
    schema: OneOf(
      ['nothing', 'quorum', 'fencing', 'unfencing'],
      'The precondition for a start: `nothing`, `quorum`, `fencing` of lost nodes, or `unfencing` of its own node. Default: `fencing`, or `unfencing` if a device has `unfence`.',
    ),
    ...UNCHANGED,
    when: 'allowed',
  }),
  multipleActive: option('multipleActive', {
    key: 'multiple-active',
    schema: OneOf(
      ['stop-start', 'stop-unexpected', 'stop-only', 'block'],
      'What to do if the resource is active on too many nodes. Default: `stop-start` (stop it everywhere, then start it once).',
    ),
    ...UNCHANGED,
    when: 'allowed',
  }),
  liveMigration: option('liveMigration', {
    key: 'live-migration',
    schema: Type.Boolean({
      description:
        'If true, the resource is live-migrated instead of stopped and restarted, if its agent supports that. Has no effect in a clone. Experimental: any release may change or remove it. Default: false.',
    }),
    ...UNCHANGED,
    when: 'allowed',
  }),
  builtIn: option('builtIn', {
    key: 'built-in',
    schema: Type.Boolean({
      description:
        "If false, the agent's script runs even if Nyx has a built-in implementation. Default: true. Experimental.",
    }),
    ...UNCHANGED,
    when: () => t`Move this setting out of \`when\`. It cannot vary with time.`,
  }),
} satisfies { readonly [Name in MetaName]: { readonly name: Name } };

type Options = typeof META_OPTIONS;
type SchemasOf<Names extends MetaName> = {
  [Name in Names as Options[Name]['key']]: TOptional<Options[Name]['schema']>;
};

/** The rows without their individual types, which {@link option} has checked. */
const ROWS: readonly {
  readonly name: MetaName;
  readonly key: Options[MetaName]['key'];
  readonly schema: TSchema;
  read(written: unknown): unknown;
  write(value: unknown): string | number | boolean | null;
  readonly when: 'allowed' | (() => string);
}[] = Object.values(META_OPTIONS);

const schemasOf = <Names extends MetaName>(rows: typeof ROWS) =>
  Object.fromEntries(rows.map(({ key, schema }) => [key, Type.Optional(schema)])) as SchemasOf<Names>;

const Timed = Mapping(schemasOf<keyof TimedSettings>(ROWS.filter(({ when }) => when === 'allowed')), {
  nyx: {
    keysInstead: {
      ...Object.fromEntries(ROWS.flatMap(({ key, when }) => (when === 'allowed' ? [] : [[key, when]]))),
      parameters: () => t`Write time-dependent parameters under \`parameters-on\`, with the same condition.`,
    },
  },
});

/** The meta attributes, which can be set on resources and under `defaults`. */
export const meta = {
  ...schemasOf<MetaName>(ROWS),
  when: Type.Optional(
    Entries(
      'time-condition',
      Timed,
      'Time-dependent overrides, by condition, such as `{ weekdays 6: { stickiness: 0 } }`. If several match, the last one wins. Experimental.',
    ),
  ),
} satisfies Record<Options[MetaName]['key'] | 'when', TSchema>;

export type MetaValue = Static<TObject<typeof meta>>;

/** Converts the meta attributes that are set in a validated mapping, except `when`. */
export const readMetaOptions = (written: MetaValue): Partial<ResourceMeta> =>
  Object.fromEntries(
    ROWS.flatMap(({ name, key, read }) => (written[key] === undefined ? [] : [[name, read(written[key])]])),
  );

/** The inverse of {@link readMetaOptions}. The value is `null` for a key that is to be omitted. */
export const writeMetaOptions = (values: Partial<ResourceMeta>): Record<string, string | number | boolean | null> =>
  Object.fromEntries(
    ROWS.map(({ name, key, write }) => [key, values[name] === undefined ? null : write(values[name])]),
  );

/** Generates random configurations that cover every setting, including boundary values. */
import { nodeId, nodeName, resourceId } from '@nyx/foundation';
import { type Condition, conditionText, readCondition } from '@nyx/scheduler';
import * as fc from 'fast-check';
import {
  type AlertConfiguration,
  type AlertRecipient,
  type CloneConfiguration,
  type ClusterConfiguration,
  type ConfiguredColocation,
  type ConfiguredLocation,
  type ConfiguredOrder,
  type FenceDevice,
  type InstanceRole,
  type MonitorSettings,
  type OperationSettings,
  type ParameterValue,
  type PrimitiveConfiguration,
  type ResourceConfiguration,
  type ResourceMeta,
  SCORE_INFINITY,
  type TimingConfiguration,
  type WrittenMeta,
} from '../src/index.ts';

const identifier = fc.stringMatching(/^[A-Za-z_][A-Za-z0-9_.-]{0,12}$/).filter((text) => !(text in {}));
const hostName = fc
  .stringMatching(/^[a-z0-9]([a-z0-9-]{0,10}[a-z0-9])?$/)
  .filter((text) => /[a-z]/.test(text) && !(text in {}));

/** Any parameter value, without the control characters and noncharacters that a configuration file may not contain. */
const verbatim = fc
  .oneof(
    fc.string({ unit: 'binary', maxLength: 12 }),
    fc.constantFrom(
      '',
      ' ',
      '0755',
      '1e3',
      'null',
      'true',
      '~',
      '*a',
      '&a',
      '!a',
      '# a',
      'a: b',
      'a #b',
      '-',
      '...',
      '---',
    ),
    fc.constantFrom(
      '24',
      '0x1F',
      '0o17',
      '.inf',
      '-1',
      '+1',
      '1.',
      '{a}',
      '[a]',
      'a,b',
      '"',
      "'",
      '\\',
      'a\nb',
      '\t',
      '%a',
    ),
  )
  .map((text) => text.replace(/[^\P{Cc}\t\n]|[\ufdd0-\ufdef]/gu, ''));

const parameterValue: fc.Arbitrary<ParameterValue> = fc.oneof(
  verbatim,
  fc.record({ secret: fc.stringMatching(/^[A-Za-z0-9_][A-Za-z0-9_.-]{0,8}$/) }),
);
const parameters = fc
  .uniqueArray(fc.tuple(identifier, parameterValue), { selector: ([name]) => name, maxLength: 4 })
  .map((entries) => Object.fromEntries(entries));

const between = (minMs: number, maxMs: number) =>
  fc.oneof(fc.constantFrom(minMs, maxMs), fc.integer({ min: minMs, max: maxMs }));
const DAY = 86_400_000;

const operation = (onFail: readonly OperationSettings['onFail'][]): fc.Arbitrary<OperationSettings> =>
  fc.record({ timeoutMs: fc.option(between(100, DAY)), onFail: fc.option(fc.constantFrom(...onFail)) });
const anyOperation = operation(['ignore', 'block', 'stop', 'restart', 'standby', 'fence']);

/** Whether a resource is a plain resource, a clone or a promotable clone. */
type Kind = 'single' | 'clone' | 'promotable';

const monitors = (kind: Kind): fc.Arbitrary<readonly MonitorSettings[]> =>
  fc.uniqueArray(
    fc
      .tuple(
        anyOperation,
        between(100, DAY),
        fc.constantFrom(
          ...(kind === 'promotable' ? (['Started', 'Promoted', 'Unpromoted'] as const) : ['Started' as const]),
        ),
        fc.integer({ min: 0, max: 1000 }),
      )
      .map(([settings, intervalMs, role, checkLevel]) => ({ ...settings, intervalMs, role, checkLevel })),
    { selector: ({ intervalMs }) => intervalMs, maxLength: 3 },
  );

const conditions = (...texts: readonly string[]): readonly Condition[] =>
  texts.flatMap((text) => {
    const read = readCondition(text);
    return read.ok ? [read.condition] : [];
  });
const CONDITIONS = conditions('pingd < 1 or not defined pingd', 'rack = a and hours 9-17', 'kernel >= version 6.1');
const TIMES = conditions('weekdays 6 and hours 22-23', 'from 2030-01-31 or months 12');

const meta = {
  priority: fc.integer({ min: -SCORE_INFINITY, max: SCORE_INFINITY }),
  stickiness: fc.oneof(fc.constant(SCORE_INFINITY), fc.nat({ max: SCORE_INFINITY })),
  migrationThreshold: fc.option(fc.integer({ min: 1, max: SCORE_INFINITY - 1 })),
  failureTimeoutMs: fc.option(between(1000, 49 * DAY)),
  targetRole: fc.constantFrom('Started' as const, 'Stopped' as const),
  isManaged: fc.boolean(),
  maintenance: fc.boolean(),
  critical: fc.boolean(),
  requires: fc.constantFrom('nothing' as const, 'quorum' as const, 'fencing' as const, 'unfencing' as const),
  multipleActive: fc.constantFrom(
    'stop-start' as const,
    'stop-unexpected' as const,
    'stop-only' as const,
    'block' as const,
  ),
  liveMigration: fc.boolean(),
  builtIn: fc.boolean(),
  retry: fc.boolean(),
} satisfies Record<keyof ResourceMeta, unknown>;
const {
  targetRole: _role,
  isManaged: _managed,
  maintenance: _maintenance,
  builtIn: _builtIn,
  retry: _retry,
  ...timed
} = meta;
const when = fc.uniqueArray(
  fc.record({ condition: fc.constantFrom(...TIMES), settings: fc.record(timed, { requiredKeys: [] }) }),
  { selector: ({ condition }) => conditionText(condition), minLength: 1 },
);
const attributeName = fc.stringMatching(/^[a-zA-Z0-9_#][a-zA-Z0-9_.:#-]{0,6}$/).filter((text) => !(text in {}));
const quantities = fc.dictionary(attributeName, fc.nat(), { maxKeys: 2, noNullPrototype: true });
const promotableMeta: fc.Arbitrary<WrittenMeta> = fc.record(
  { ...meta, targetRole: fc.constantFrom('Started' as const, 'Unpromoted' as const, 'Stopped' as const), when },
  { requiredKeys: [] },
);
const allMeta: fc.Arbitrary<ResourceMeta> = fc.record(meta);
const someMeta: fc.Arbitrary<WrittenMeta> = fc.record({ ...meta, when }, { requiredKeys: [] });

const NO_SETTINGS: OperationSettings = { timeoutMs: null, onFail: null };
const timeoutAlone = fc.option(between(100, DAY)).map((timeoutMs) => ({ timeoutMs, onFail: null }));

const primitive = (id: string, kind: Kind): fc.Arbitrary<PrimitiveConfiguration> =>
  fc.record({
    kind: fc.constant('primitive'),
    id: fc.constant(resourceId(id)),
    agent: fc.constantFrom('ocf:heartbeat:IPaddr2', 'ocf:a-b.c:D_1', 'ocf:nyx:Mattermost'),
    parameters,
    parametersOn: fc.dictionary(fc.constantFrom('rack = a', 'hours 9-17 and disk = ssd'), parameters, {
      noNullPrototype: true,
    }),
    utilization: quantities,
    operations: fc.record({
      start: anyOperation,
      stop: operation(['ignore', 'block', 'fence']),
      promote: kind === 'promotable' ? anyOperation : fc.constant(NO_SETTINGS),
      demote: kind === 'promotable' ? anyOperation : fc.constant(NO_SETTINGS),
      notify: kind === 'single' ? fc.constant(NO_SETTINGS) : timeoutAlone,
      migrateTo: timeoutAlone,
      migrateFrom: timeoutAlone,
      probeTimeoutMs: fc.option(between(100, DAY)),
      monitors: fc.option(monitors(kind)),
    }),
    meta: someMeta,
  });

interface Chunk {
  readonly ids: readonly [string, ...string[]];
  readonly kind: Kind;
}

function single({ ids, kind }: Chunk): fc.Arbitrary<CloneConfiguration['copied']> {
  const [id, ...members] = ids;
  if (members.length === 0) return primitive(id, kind);
  return fc.record({
    kind: fc.constant('group'),
    id: fc.constant(resourceId(id)),
    members: fc.tuple(...members.map((member) => primitive(member, kind))),
    meta: someMeta,
  });
}

function resource(chunk: Chunk): fc.Arbitrary<ResourceConfiguration> {
  if (chunk.kind === 'single') return single(chunk);
  const isPromotable = chunk.kind === 'promotable';
  return fc
    .record({
      copied: single(chunk).map((copied) => ({ ...copied, meta: {} })),
      instances: fc.option(fc.integer({ min: 3, max: 30 })),
      perNode: fc.integer({ min: 1, max: 2 }),
      minimum: fc.integer({ min: 0, max: 3 }),
      unique: fc.boolean(),
      interleave: fc.boolean(),
      ordered: fc.boolean(),
      notify: fc.option(fc.boolean()),
      promotion: isPromotable
        ? fc.record({ maximum: fc.integer({ min: 1, max: 3 }), perNode: fc.constant(1), hasScores: fc.boolean() })
        : fc.constant(null),
      meta: isPromotable ? promotableMeta : someMeta,
    })
    .map((clone) => ({
      kind: 'clone',
      id: resourceId(chunk.ids[0]),
      ...clone,
      unique: clone.unique || clone.perNode > 1,
    }));
}

const timing: fc.Arbitrary<TimingConfiguration> = fc.record({
  profile: fc.constantFrom('fast', 'default', 'wide-area', 'vm'),
  values: fc.record(
    { heartbeatIntervalMs: between(5, 10_000), consensusTimeoutMs: between(10, 300_000) },
    { requiredKeys: [] },
  ),
});

const device = (id: string, names: readonly string[]): fc.Arbitrary<FenceDevice> =>
  fc.subarray([...names], { minLength: 1 }).chain((targets) =>
    fc
      .record({
        id: fc.constant(id),
        agent: fc.constantFrom('fence_ipmilan', 'fence_apc-snmp'),
        targets: fc.constant(targets.map(nodeName)),
        parameters,
        timeoutMs: between(1000, 3_600_000),
        action: fc.constantFrom('off', 'reboot'),
        with: fc.constant([]),
        delayMs: fc.constantFrom(0, 5000),
        plugs: fc.dictionary(fc.constantFrom(...targets), verbatim, { noNullPrototype: true }),
        unfence: fc.boolean(),
      })
      .map((each) => ({ ...each, unfence: each.unfence && each.action === 'off' })),
  );

const receiver: fc.Arbitrary<AlertRecipient> = fc.oneof(
  fc.record(
    {
      to: fc.constantFrom('mattermost', 'webhook'),
      webhook: fc.oneof(fc.webUrl(), fc.constant({ secret: 'hook' })),
      proxy: fc.constantFrom('http://proxy.example.org:3128', { secret: 'hook' }),
    },
    { requiredKeys: ['to', 'webhook'] },
  ),
  fc.record({
    to: fc.constant('mail'),
    recipients: fc.uniqueArray(fc.constantFrom('root', 'admin@example.org'), { minLength: 1 }),
  }),
  fc.record({
    to: fc.constant('ocf'),
    program: fc.constant('/etc/nyx/alert.sh'),
    recipients: fc.uniqueArray(verbatim),
    parameters,
    user: fc.constantFrom(null, 'nobody'),
  }),
);

const alert = (id: string): fc.Arbitrary<AlertConfiguration> =>
  fc.record({
    id: fc.constant(id),
    receiver,
    events: fc.subarray(['fencing-failed', 'failure', 'node-lost', 'operation-finished'] as const),
    timeoutMs: between(100, 300_000),
  });

/** A resource reference for a constraint, with a role if the resource is promotable. */
interface Subject {
  readonly id: string;
  readonly role: InstanceRole | null;
  readonly label: string;
}

const subjectsOf = (chunks: readonly Chunk[]): readonly Subject[] =>
  chunks.flatMap(({ ids: [id], kind }) => [
    { id, role: null, label: id },
    ...(kind === 'promotable' ? [{ id, role: 'Promoted' as const, label: `promoted-${id}` }] : []),
  ]);

function location(resources: readonly Subject[], nodes: readonly string[]): fc.Arbitrary<ConfiguredLocation> {
  const score = fc.oneof(fc.constant(SCORE_INFINITY), fc.constant(50), fc.integer({ min: 1, max: SCORE_INFINITY - 1 }));
  return fc
    .tuple(
      fc.constantFrom(...resources),
      fc.oneof(fc.constantFrom(...nodes.map(nodeName)), fc.constantFrom(...CONDITIONS)),
      score,
      fc.boolean(),
      fc.constantFrom('always' as const, 'never' as const, 'exclusive' as const),
      fc.constantFrom(null, null, 'speed'),
    )
    .map(([{ id, role, label }, nodes, strength, preferred, discovery, scoreAttribute]) => ({
      kind: 'location',
      id: `location-${label}-${typeof nodes === 'string' ? nodes : conditionText(nodes)}${scoreAttribute ? `-${scoreAttribute}` : ''}`,
      resource: resourceId(id),
      role,
      nodes,
      score: scoreAttribute ? 50 : preferred ? strength : -strength,
      scoreAttribute,
      discovery,
    }));
}

type Relation = ConfiguredColocation | ConfiguredOrder;

/** Generates colocations and orders between top-level resources, one per pair. Orders point forward to avoid cycles. */
function relations(chunks: readonly Chunk[]): fc.Arbitrary<readonly Relation[]> {
  const pairs = chunks.flatMap((chunk, index) =>
    subjectsOf([chunk]).flatMap((one) => subjectsOf(chunks.slice(index + 1)).map((other) => [one, other] as const)),
  );
  if (pairs.length === 0) return fc.constant([]);
  const score = fc.constantFrom(SCORE_INFINITY, -SCORE_INFINITY, 7, -50);
  const relation = fc
    .tuple(
      fc.constantFrom(...pairs),
      score,
      fc.boolean(),
      fc.constantFrom('mandatory' as const, 'optional' as const, 'serialize' as const),
      fc.boolean(),
      fc.boolean(),
    )
    .map(
      ([[one, other], strength, isOrder, strictness, symmetrical, isOneEnough]): Relation =>
        isOrder
          ? {
              kind: 'order',
              id: `order-${one.role ? 'promote-' : ''}${one.id}-stop-${other.id}`,
              stages: [
                {
                  steps: [{ action: one.role ? 'promote' : 'start', resource: resourceId(one.id) }],
                  isOneEnough: isOneEnough && one.role === null,
                },
                { steps: [{ action: 'stop', resource: resourceId(other.id) }], isOneEnough: false },
              ],
              strictness,
              symmetrical,
            }
          : {
              kind: 'colocation',
              id: `${strength > 0 ? 'colocation' : 'separation'}-${one.label}-${other.label}`,
              dependent: resourceId(one.id),
              dependentRole: one.role,
              primary: resourceId(other.id),
              primaryRole: other.role,
              score: strength,
              by: isOneEnough ? 'rack' : null,
              influence: symmetrical ? null : isOneEnough,
            },
    );
  return fc.uniqueArray(relation, { selector: ({ id }) => id.replace(/^separation/, 'colocation'), maxLength: 4 });
}

/** Unique names, and the assignment of resource IDs to groups. */
const skeleton = fc.record({
  names: fc.uniqueArray(hostName, { minLength: 2, maxLength: 4 }),
  numbers: fc.uniqueArray(fc.integer({ min: 1, max: 65_535 }), { minLength: 4, maxLength: 4 }),
  links: fc.integer({ min: 1, max: 3 }),
  ids: fc.uniqueArray(identifier, { minLength: 3, maxLength: 10 }),
  groupSizes: fc.array(fc.integer({ min: 1, max: 4 }), { minLength: 10, maxLength: 10 }),
  kinds: fc.array(fc.constantFrom('single' as const, 'single' as const, 'clone' as const, 'promotable' as const), {
    minLength: 10,
    maxLength: 10,
  }),
});

const withoutWitness: fc.Arbitrary<ClusterConfiguration> = skeleton.chain((shape) => {
  const { names, numbers, links, ids } = shape;
  const [firstDevice = 'a', secondDevice = 'b', ...rest] = ids;
  const chunks: Chunk[] = [];
  for (let used = 0; used < rest.length;) {
    const size = shape.groupSizes[chunks.length] ?? 1;
    const [id, ...members] = rest.slice(used, used + size);
    if (id !== undefined) chunks.push({ ids: [id, ...members], kind: shape.kinds[chunks.length] ?? 'single' });
    used += size;
  }
  return fc.record({
    cluster: fc.stringMatching(/^[A-Za-z0-9][A-Za-z0-9_.-]{0,8}$/),
    nodes: fc.array(between(1, 255), { minLength: names.length, maxLength: names.length }).map((votes) =>
      names.map((name, index) => ({
        name: nodeName(name),
        id: nodeId(numbers[index] ?? 1),
        links: Array.from({ length: links }, (_, link) =>
          link === 1 ? `fd00::${link}:${index + 1}` : `10.0.${link}.${index + 1}`,
        ),
        votes: names.length === 2 ? 1 : (votes[index] ?? 1),
        attributes: index === 0 ? { rack: 'a', '#health-disk': 'red' } : {},
        capacity: index === 1 ? { memory: 16_000 } : {},
        maintenance: index === 2,
      })),
    ),
    linkPolicy: fc.constantFrom('passive' as const, 'active' as const, 'round-robin' as const),
    multicast: fc.option(
      fc.record({
        group: fc.constantFrom(null, '239.1.2.3', 'ff15::1'),
        port: fc.constantFrom(null, 5600),
        ttl: fc.constantFrom(1, 8),
      }),
    ),
    ports: fc.record({ ring: fc.constantFrom(290, 5405), api: fc.constantFrom(2224, 2225) }),
    keyFile: fc.constantFrom('/etc/nyx/cluster.key', '/a b/c', '/ü/#'),
    timing,
    quorum: fc.boolean().map((waitForAll) => ({ twoNode: names.length === 2, waitForAll })),
    watchdog: fc.option(
      fc.record({
        device: fc.constantFrom('/dev/watchdog', '/dev/watchdog1'),
        timeoutMs: between(2000, 255_000),
        selfFencing: names.length === 2 ? fc.constant(false) : fc.boolean(),
      }),
    ),
    fencing: fc.oneof(
      fc.constant({ enabled: false, devices: [] }),
      fc.tuple(device(firstDevice, names), device(secondDevice, names)).map((devices) => ({ enabled: true, devices })),
    ),
    resources: fc.tuple(...chunks.map(resource)),
    constraints: fc
      .tuple(
        fc.uniqueArray(location(subjectsOf(chunks), names), { selector: ({ id }) => id, maxLength: 4 }),
        relations(chunks),
      )
      .map(([locations, between]) =>
        [...locations, ...between].map((constraint, index) => ({ ...constraint, id: String(index + 1) })),
      ),
    placement: fc.record({
      optIn: fc.boolean(),
      strategy: fc.constantFrom('default', 'utilization', 'minimal', 'balanced'),
      health: fc.record({
        strategy: fc.constantFrom('none', 'migrate-on-red', 'only-green', 'progressive', 'custom'),
        base: fc.constantFrom(0, 7, -SCORE_INFINITY),
        green: fc.constantFrom(0, 7),
        yellow: fc.constantFrom(0, -7),
        red: fc.constantFrom(0, -SCORE_INFINITY),
      }),
    }),
    maintenance: fc.boolean(),
    defaults: fc
      .tuple(
        allMeta,
        fc.record({
          operationTimeoutMs: fc.option(between(100, DAY)),
          startFailureIsFatal: fc.boolean(),
          concurrentStarts: between(1, 256),
          fencingGracePeriodMs: fc.option(between(0, 600_000)),
          acceptsDataLoss: fc.boolean(),
          withoutQuorum: fc.constantFrom('stop', 'freeze', 'demote', 'ignore'),
        }),
      )
      .map(([meta, more]) => ({ ...meta, ...more })),
    alerts: fc.tuple(alert('chat'), alert('_2')),
    clients: fc
      .subarray(chunks.map(({ ids: [id] }) => id))
      .map((services) =>
        services.map((service, index) =>
          index % 2 ? { service, address: 'tcp://[fd00::1]:80' } : { service, address: 'http://a/', status: 204 },
        ),
      ),
  });
});

const witness = fc.record({
  location: fc.record({
    backend: fc.constant('s3' as const),
    url: fc.constantFrom('https://s3.example.org/bucket', 'https://[fd00::9]:9000/bucket'),
    secret: fc.constant('witness'),
    fingerprint: fc.constantFrom(null, '01'.repeat(32), 'aB'.repeat(32)),
    caFile: fc.constant(null),
    region: fc.constantFrom(null, 'eu-west-1'),
    timeoutMs: fc.constantFrom(200, 1500),
  }),
  watchdog: fc.option(
    fc.record({ device: fc.constantFrom('/dev/watchdog', '/dev/watchdog1'), timeoutMs: fc.constantFrom(3000, 9000) }),
  ),
  checkIntervalMs: fc.constantFrom(2000, 60_000),
  isDisarmed: fc.boolean(),
});

export const arbitraryConfiguration: fc.Arbitrary<ClusterConfiguration> = fc
  .tuple(withoutWitness, fc.option(witness, { freq: 2 }), fc.constantFrom({}, { timeZone: 'Asia/Tokyo' }))
  .map(([base, witness, zone]) =>
    witness && base.quorum.twoNode && base.fencing.enabled
      ? { ...base, ...zone, witness, watchdog: null, timing: { profile: 'default', values: {} } }
      : { ...base, ...zone },
  );

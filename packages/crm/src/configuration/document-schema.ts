/**
 * The schema of the configuration file: its keys, their allowed values and their descriptions.
 *
 * The TypeScript type, the structural validation, the wording of its errors and the JSON Schema for editors are all
 * derived from it. `checks/` validates what a schema cannot express, such as references, files and agents.
 */
import { NODE_ID_MAX } from '@nyx/foundation';
import { type Static, type TSchema, Type } from 'typebox';
import { Constraint } from './constraint-schema.ts';
import { LIMITS } from './limits.ts';
import { meta } from './meta-schema.ts';
import { Placement } from './placement-schema.ts';
import { Duration, Entries, Mapping, OneOf, ParameterText, Text, VerbatimText } from './schema-vocabulary.ts';

const SECOND = 1000;
const HOUR = 3_600_000;
const DAY = 24 * HOUR;

/** The maximum number of links per node. A host is unlikely to have more independent network interfaces. */
const LINKS_MAX = 8;
/** The maximum votes per node. A higher number is almost certainly a typo. */
const VOTES_MAX = 255;

const Quantity = Type.Integer({ minimum: 0, maximum: Number.MAX_SAFE_INTEGER });

const Node = Mapping({
  id: Type.Integer({
    minimum: 1,
    maximum: NODE_ID_MAX,
    description: 'The number of the node, the same for ever; never that of a node that was removed.',
  }),
  links: Type.Array(Text('address', 'The IP address of the node on that link.'), {
    minItems: 1,
    maxItems: LINKS_MAX,
    description: 'One address a link, the first link first.',
  }),
  votes: Type.Optional(
    Type.Integer({ minimum: 0, maximum: VOTES_MAX, description: 'What the node counts in the quorum. 1 by default.' }),
  ),
  attributes: Type.Optional(
    Entries('attribute-name', VerbatimText, 'What conditions may ask of the node, by name: `{ rack: a }`.'),
  ),
  capacity: Type.Optional(
    Entries('attribute-name', Quantity, 'What the node has for resources to use, by name: `{ memory: 16000 }`.'),
  ),
  maintenance: Type.Optional(
    Type.Boolean({ description: 'True: what runs on it is left alone, neither started, stopped nor watched.' }),
  ),
});

const Timing = Type.Union([
  OneOf(['fast', 'default', 'wide-area'], 'A profile.'),
  Mapping(
    {
      profile: Type.Optional(OneOf(['fast', 'default', 'wide-area'], 'Where the other values come from.')),
      'heartbeat-interval': Type.Optional(Duration('The time between two heartbeats on a link.', 5, 10 * SECOND)),
      'suspicion-timeout': Type.Optional(
        Duration('A peer that is silent this long on every link is suspected.', 10, 60 * SECOND),
      ),
      'token-timeout': Type.Optional(Duration('The token is lost when it is away this long.', 10, 300 * SECOND)),
      'token-retransmit': Type.Optional(Duration('The token is sent again after this time.', 5, 60 * SECOND)),
      'join-timeout': Type.Optional(Duration('The time between two join messages.', 5, 60 * SECOND)),
      'consensus-timeout': Type.Optional(
        Duration('Members that have not agreed by then form a ring without the others.', 10, 300 * SECOND),
      ),
      'merge-interval': Type.Optional(
        Duration('The time between two messages that look for other rings.', 10, 300 * SECOND),
      ),
    },
    { description: 'Single values, which replace those of the profile.' },
  ),
]);

const Quorum = Mapping({
  'two-node': Type.Optional(
    Type.Boolean({ description: 'One of two nodes may go on alone. By default true with exactly two nodes.' }),
  ),
  'wait-for-all': Type.Optional(
    Type.Boolean({ description: 'After a start, wait until every node was seen. Follows two-node.' }),
  ),
});

const PARAMETERS = 'The parameters of the agent, by the names that the agent gives them.';

const FenceDevice = Mapping({
  agent: Text('fence-agent', 'The fence agent, such as fence_ipmilan.'),
  targets: Type.Optional(
    Type.Array(Text('node-reference', 'A node.'), { description: 'The nodes that it can isolate.' }),
  ),
  parameters: Type.Optional(Entries('attribute-name', ParameterText, PARAMETERS)),
  timeout: Type.Optional(Duration('How long one run of the agent may take. 60s by default.', SECOND, HOUR)),
  action: Type.Optional(OneOf(['off', 'reboot'], 'What isolates a node. `off` by default.')),
  plugs: Type.Optional(
    Entries('node-reference', VerbatimText, 'What the device calls its targets, where it does not use their names.'),
  ),
  with: Type.Optional(
    Type.Array(Text('identifier', 'Another fencing device.'), {
      description:
        'Devices that must switch the target off as well, as for two power supplies. They are not used alone.',
    }),
  ),
  delay: Type.Optional(Duration('How long a lost node is left alone before. No time by default.', 0, HOUR)),
  unfence: Type.Optional(
    Type.Boolean({
      description:
        'True: it cuts nodes off from a disk or a network and leaves them running, as fence_scsi does. Each node is unfenced through it before it runs anything. False by default.',
    }),
  ),
});

const Fencing = Type.Union([
  Type.Literal('unfenced', {
    description: 'Take over from a lost node without isolating it. Both may then run the same resources.',
  }),
  Entries('identifier', FenceDevice, 'The devices that can isolate nodes, by id.', LIMITS.fenceDevices),
]);

const OperationTimeout = Duration(
  'How long it may take. By default what the agent advises, else defaults.operation-timeout.',
  100,
  DAY,
);

const ON_FAIL = ['ignore', 'block', 'demote', 'stop', 'restart', 'standby', 'fence'] as const;

const Operation = Mapping({
  timeout: Type.Optional(OperationTimeout),
  'on-fail': Type.Optional(OneOf(ON_FAIL, 'What follows a failure. `restart` by default.')),
});

const Stop = Mapping({
  timeout: Type.Optional(OperationTimeout),
  'on-fail': Type.Optional(
    OneOf(['ignore', 'block', 'fence'], 'What follows a failure. By default `fence`, and `block` when unfenced.'),
  ),
});

const Monitor = Mapping({
  interval: Duration('The time between two runs.', 100, DAY),
  timeout: Type.Optional(OperationTimeout),
  role: Type.Optional(
    OneOf(
      ['Started', 'Promoted', 'Unpromoted', 'Stopped'],
      'The role in which it runs. In any by default; `Stopped`: where the resource does not run, to see that it stays so.',
    ),
  ),
  'on-fail': Type.Optional(OneOf(ON_FAIL, 'What follows a failure. `restart` by default.')),
  'check-level': Type.Optional(
    Type.Integer({ minimum: 0, maximum: 1000, description: 'How thoroughly it looks, as the agent defines it.' }),
  ),
});

const Operations = Mapping({
  start: Type.Optional(Mapping(Operation.properties, { description: 'The start.' })),
  stop: Type.Optional(Mapping(Stop.properties, { description: 'The stop.' })),
  promote: Type.Optional(Mapping(Operation.properties, { description: 'The promotion of an instance.' })),
  demote: Type.Optional(Mapping(Operation.properties, { description: 'The demotion of an instance.' })),
  notify: Type.Optional(
    Mapping({ timeout: Type.Optional(OperationTimeout) }, { description: 'Telling an instance what others do.' }),
  ),
  'migrate-to': Type.Optional(
    Mapping({ timeout: Type.Optional(OperationTimeout) }, { description: 'Sending it away in a live migration.' }),
  ),
  'migrate-from': Type.Optional(
    Mapping({ timeout: Type.Optional(OperationTimeout) }, { description: 'Receiving it in a live migration.' }),
  ),
  monitor: Type.Optional(
    Type.Union([
      Type.Array(Monitor, {
        description: 'The monitors. By default those that the agent advises; an empty list: none.',
      }),
      Monitor,
    ]),
  ),
});

const settings = {
  parameters: Type.Optional(Entries('attribute-name', ParameterText, PARAMETERS)),
  'parameters-on': Type.Optional(
    Entries(
      'nodes',
      Entries('attribute-name', ParameterText, PARAMETERS),
      'Parameters that are different on some nodes or at some times, by node or condition. The last that holds has the say.',
    ),
  ),
  utilization: Type.Optional(
    Entries('attribute-name', Quantity, 'What it uses of the capacity of its node, by name: `{ memory: 4000 }`.'),
  ),
  operations: Type.Optional(
    Mapping(Operations.properties, { description: 'Timeouts, monitors, and what follows a failure.' }),
  ),
};
const agent = {
  agent: Text('agent', 'The agent: ocf:PROVIDER:TYPE, systemd:UNIT, lsb:SCRIPT or service:NAME.'),
  ...settings,
};
const primitive = { ...agent, ...meta };

/** Used only for messages and editors, because `templates.ts` expands templates before validation. */
const fromTemplate = (others: Record<string, TSchema>) =>
  Type.Unsafe<never>(
    Mapping(
      { template: Text('identifier', 'The template whose keys it has, where it does not write its own.'), ...others },
      { description: 'A primitive made from a template.', nyx: { chosenBy: 'template' } },
    ),
  );
const FromTemplate = fromTemplate({ ...settings, ...meta });

const Primitive = Mapping(primitive, {
  description: 'A primitive.',
  nyx: {
    chosenBy: 'agent',
    keysInstead: {
      'remote-node': 'Guest nodes cannot be run yet: install Nyx in the guest and add it under `nodes`.',
    },
  },
});

const Members = Entries(
  'identifier',
  Type.Union([Primitive, FromTemplate]),
  'Members start in this order, on one node, and stop in reverse.',
);
const Group = Mapping({ group: Members, ...meta }, { description: 'A group.', nyx: { chosenBy: 'group' } });

/** Builds a `keysInstead` table with a hint for each of the keys. */
const insteadOf = (keys: readonly string[], advice: (key: string) => string): Readonly<Record<string, string>> =>
  Object.fromEntries(keys.map((key) => [key, advice(key)]));

/** The resource that a clone wraps. Exactly one of these two keys must be set. */
const copied = {
  primitive: Type.Optional(
    Type.Union([
      Mapping(agent, {
        description: 'The primitive that runs in several instances.',
        nyx: {
          chosenBy: 'agent',
          keysInstead: insteadOf(Object.keys(meta), (key) => `Write \`${key}\` beside \`primitive\`.`),
        },
      }),
      fromTemplate(settings),
    ]),
  ),
  group: Type.Optional(Members),
};
const COPIED_INSTEAD = insteadOf(Object.keys(agent), (key) => `Write \`${key}\` under \`primitive\`.`);

const INSTANCES_MAX = 1000;
const Instances = (minimum: number, description: string) =>
  Type.Optional(Type.Integer({ minimum, maximum: INSTANCES_MAX, description }));

const cloneSettings = {
  instances: Instances(1, 'How many there are, at most. As many as nodes by default.'),
  'per-node': Instances(1, 'How many of them run on one node, at most. 1 by default.'),
  minimum: Instances(0, 'With so many running, what is ordered after them starts. By default all that can run.'),
  unique: Type.Optional(
    Type.Boolean({ description: 'Each instance does something else. True by default where several run on one node.' }),
  ),
  interleave: Type.Optional(
    Type.Boolean({
      description: 'What is ordered after them waits for the instance on its own node alone. True by default.',
    }),
  ),
  ordered: Type.Optional(Type.Boolean({ description: 'They start one after the other. False by default.' })),
  notify: Type.Optional(
    Type.Boolean({ description: 'They are told of what others do. By default where their agent wants to know.' }),
  ),
};

const Clone = Mapping(
  {
    clone: Mapping(cloneSettings, { description: 'How many instances there are, and how they relate.' }),
    ...copied,
    ...meta,
  },
  {
    description: 'A clone: a primitive or group that runs on several nodes.',
    nyx: { chosenBy: 'clone', keysInstead: COPIED_INSTEAD },
  },
);

const Promotable = Mapping(
  {
    promotable: Mapping(
      {
        promoted: Instances(1, 'How many instances are promoted, at most. 1 by default.'),
        'promoted-per-node': Instances(1, 'How many of them on one node, at most. 1 by default.'),
        ...cloneSettings,
      },
      { description: 'How many instances there are and how many are promoted, and how they relate.' },
    ),
    ...copied,
    ...meta,
  },
  {
    description: 'A clone some of whose instances are promoted.',
    nyx: {
      chosenBy: 'promotable',
      keysInstead: { ...COPIED_INSTEAD, clone: 'Write the settings of the clone under `promotable`.' },
    },
  },
);

const notYet = (chosenBy: string, notYet: string) =>
  Type.Unsafe<never>({ type: 'object', not: {}, nyx: { chosenBy, notYet } });

const Resource = Type.Union([Primitive, FromTemplate, Group, Clone, Promotable, notYet('bundle', 'a bundle')]);

const Defaults = Mapping({
  ...meta,
  'operation-timeout': Type.Optional(
    Duration('For operations with no timeout of their own or from the agent. 20s by default.', 100, DAY),
  ),
  'without-quorum': Type.Optional(
    OneOf(
      ['stop', 'freeze', 'demote', 'ignore'],
      'What nodes without quorum do with what they run: stop it (the default), keep it and recover nothing, demote and keep it, or keep and recover it.',
    ),
  ),
  'start-failure-is-fatal': Type.Optional(
    Type.Boolean({
      description:
        'Whether a resource moves with its first failed start, whatever its `migration-threshold` is. True by default.',
    }),
  ),
  'fencing-grace-period': Type.Optional(
    Duration('How long a node is silent before it is isolated, unless it has no power.', 0, 600 * SECOND),
  ),
});

const Alert = Mapping({
  to: OneOf(
    ['mattermost', 'webhook', 'mail', 'ocf'],
    'Who is told: a channel of Mattermost, whoever takes JSON by POST, people by mail, or an alert agent as Pacemaker has them.',
  ),
  webhook: Type.Optional(ParameterText),
  recipients: Type.Optional(
    Type.Array(VerbatimText, {
      minItems: 1,
      description: 'Addresses of mail; what an alert agent takes as recipients.',
    }),
  ),
  program: Type.Optional(Text('path', 'The alert agent, which is there on every node.')),
  parameters: Type.Optional(
    Entries('attribute-name', ParameterText, 'What the alert agent is given besides the event.'),
  ),
  user: Type.Optional(VerbatimText),
  events: Type.Optional(
    Type.Array(
      OneOf(['service', 'redundancy', 'failover', 'fencing', 'failure', 'node', 'operation'], 'A kind of event.'),
      {
        description:
          'What is told. By default `service` and `redundancy`; to an alert agent `fencing`, `node` and `operation`.',
      },
    ),
  ),
  timeout: Type.Optional(Duration('How long one delivery may take. 10s by default.', 100, 5 * 60 * SECOND)),
});

const Port = (description: string) => Type.Integer({ minimum: 1, maximum: 65_535 - LINKS_MAX, description });

const Watchdog = Mapping({
  device: Type.Optional(Text('path', 'The device of the watchdog. /dev/watchdog by default.')),
  timeout: Type.Optional(
    Duration('Not fed for so long, it resets the host. 10s by default.', 2 * SECOND, 255 * SECOND),
  ),
  'self-fencing': Type.Optional(
    Type.Boolean({
      description: 'A lost node counts as fenced once its watchdog has reset it. Not with two-node. False by default.',
    }),
  ),
});

/** The schema of the whole configuration file. */
export const DocumentSchema = Mapping({
  cluster: Text('cluster-name', 'The name of the cluster. Nodes with another one are strangers.'),
  nodes: Entries('node-name', Node, 'The nodes, by their host names.', LIMITS.nodes),
  key: Type.Optional(Text('path', 'The file with the cluster key. /etc/nyx/cluster.key by default.')),
  'link-policy': Type.Optional(
    OneOf(
      ['passive', 'active', 'round-robin'],
      'On which of the links that are up a frame travels: the first, all, or each in turn. `passive` by default.',
    ),
  ),
  ports: Type.Optional(
    Mapping(
      {
        ring: Type.Optional(
          Port('The UDP port of the first link; each further link has the next one. 5405 by default.'),
        ),
        api: Type.Optional(Port('The TCP port of the API and the console. 2224 by default.')),
      },
      { description: 'The ports of the ring and of the API.' },
    ),
  ),
  timing: Type.Optional(Timing),
  quorum: Type.Optional(
    Mapping(Quorum.properties, { description: 'When the nodes that are there may decide for the cluster.' }),
  ),
  watchdog: Type.Optional(
    Mapping(Watchdog.properties, { description: 'The device that resets a host whose ring process hangs.' }),
  ),
  fencing: Type.Optional(Fencing),
  templates: Type.Optional(
    Entries(
      'identifier',
      Mapping({ agent: Type.Optional(agent.agent), ...settings, ...meta }),
      'What several primitives have in common, by the name that they give under `template`.',
      LIMITS.templates,
    ),
  ),
  resources: Type.Optional(Entries('identifier', Resource, 'What the cluster runs, by id.', LIMITS.resources)),
  constraints: Type.Optional(
    Type.Array(Constraint, { description: 'Where resources run, and in which order.', maxItems: LIMITS.constraints }),
  ),
  placement: Type.Optional(
    Mapping(Placement.properties, { description: 'How nodes are chosen where no constraint decides.' }),
  ),
  maintenance: Type.Optional(
    Type.Boolean({ description: 'True: everything is left alone, neither started, stopped nor watched.' }),
  ),
  defaults: Type.Optional(
    Mapping(Defaults.properties, { description: 'What holds for all resources that do not say otherwise.' }),
  ),
  alerts: Type.Optional(Entries('identifier', Alert, 'Who is told of events, by id.', LIMITS.alerts)),
  clients: Type.Optional(
    Entries(
      'identifier',
      Text('service-address', 'What its clients ask.'),
      'Where clients reach a service, by its resource: `{ site: http://192.168.2.235/ }`. People are told for how long they got no answer.',
      LIMITS.clients,
    ),
  ),
});

/** The parsed configuration file after it has passed schema validation. */
export type DocumentValue = Static<typeof DocumentSchema>;

/** The parsed configuration file with its invalid parts left out. */
export type PartialDocument = AsFarAsRead<DocumentValue>;
export type AsFarAsRead<Value> = Value extends string | number | boolean
  ? Value
  : Value extends readonly (infer Item)[]
    ? readonly (AsFarAsRead<Item> | undefined)[]
    : { readonly [Key in keyof Value]?: AsFarAsRead<Value[Key]> | undefined };

/** The keys that `nyxctl` treats as settings. Any other key given for a resource or device is an agent parameter. */
export const SETTINGS = {
  resource: Object.keys(primitive),
  fenceDevice: Object.keys(FenceDevice.properties),
  alert: Object.keys(Alert.properties),
  node: Object.keys(Node.properties),
  defaults: Object.keys(Defaults.properties),
  constraint: [...new Set(Constraint.anyOf.flatMap(({ properties }) => Object.keys(properties)))],
} as const;

/**
 * The schema of the configuration file. The TypeScript type, the structural validation and the JSON Schema for editors
 * are derived from it. `checks/` validates what a schema cannot express, such as references, files and agents.
 */

import { NODE_ID_MAX, t } from '@nyx/foundation';
import { type Static, type TSchema, Type } from 'typebox';
import { ALERT_EVENTS } from '../model/alert-events.ts';
import { SCORE_INFINITY } from '../model/cluster-configuration.ts';
import { LIMITS } from '../model/limits.ts';
import { TIMING_PROFILES } from '../model/timing-keys.ts';
import { Constraint } from './constraint-schema.ts';
import { meta } from './meta-schema.ts';
import { Operations } from './operation-schema.ts';
import { Duration, Entries, Flag, Mapping, OneOf, ParameterText, Text, VerbatimText } from './schema-vocabulary.ts';
import { NODE_LINKS_MAX, Port, RingPortSchema, TransportSchema } from './transport-schema.ts';
import { WitnessSchema } from './witness.ts';

const SECOND = 1000;
const MINUTE = 60 * SECOND;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;

/** The maximum votes per node. A higher number is almost certainly a typo. */
const VOTES_MAX = 255;

const Quantity = Type.Integer({ minimum: 0, maximum: Number.MAX_SAFE_INTEGER });

const Node = Mapping({
  id: Type.Integer({
    minimum: 1,
    maximum: NODE_ID_MAX,
    description: 'The node ID. Never change it, and never reuse the ID of a removed node.',
  }),
  links: Type.Array(Text('address', "The node's IP address on this link, or a host name that nyxctl resolves once."), {
    minItems: 1,
    maxItems: NODE_LINKS_MAX,
    description: 'One IP address per link, in link order.',
  }),
  votes: Type.Optional(
    Type.Integer({ minimum: 0, maximum: VOTES_MAX, description: "The node's quorum votes. Default: 1." }),
  ),
  attributes: Type.Optional(
    Entries('attribute-name', VerbatimText, 'Node attributes that conditions can test, such as `{ rack: a }`.'),
  ),
  capacity: Type.Optional(
    Entries('attribute-name', Quantity, "The node's capacity for resource utilization, such as `{ memory: 16000 }`."),
  ),
  maintenance: Flag('If true, resources on this node are not started, stopped or monitored.'),
});

const Profile = (description: string) => OneOf(TIMING_PROFILES, description);

const Timing = Type.Union([
  Profile('A timing profile.'),
  Mapping(
    {
      profile: Type.Optional(
        Profile('The timing profile that supplies the timing values that are not set explicitly.'),
      ),
      'heartbeat-interval': Type.Optional(Duration('The interval between heartbeats on each link.', 5, 10 * SECOND)),
      'suspicion-timeout': Type.Optional(
        Duration('A peer is suspected to have failed after this long without a packet on any link.', 10, 60 * SECOND),
      ),
      'token-timeout': Type.Optional(
        Duration(
          "The ring protocol's token is declared lost if it does not arrive within this time.",
          10,
          300 * SECOND,
        ),
      ),
      'token-retransmit': Type.Optional(
        Duration("The ring protocol's token is retransmitted after this time.", 5, 60 * SECOND),
      ),
      'join-timeout': Type.Optional(
        Duration('The interval between join messages while the nodes agree on a new membership.', 5, 60 * SECOND),
      ),
      'consensus-timeout': Type.Optional(
        Duration(
          'How long to wait for agreement on the membership before forming a ring without the unresponsive nodes.',
          10,
          300 * SECOND,
        ),
      ),
      'merge-interval': Type.Optional(
        Duration('The interval between messages that look for other rings to merge with.', 10, 300 * SECOND),
      ),
    },
    { description: 'Individual timing values that override those of the timing profile.' },
  ),
]);

const Quorum = Mapping({
  'two-node': Flag('Lets one of two nodes keep quorum alone. Default: true with exactly two nodes.'),
  'wait-for-all': Flag(
    'After startup, withhold quorum until every node has been seen. Default: the value of `two-node`.',
  ),
});

const PARAMETERS = "The agent's parameters, with the names from its metadata.";

const FenceDevice = Mapping({
  agent: Text('fence-agent', 'The fence agent, such as fence_ipmilan.'),
  targets: Type.Optional(
    Type.Array(Text('node-reference', 'A node to fence.'), { description: 'The nodes that this device can fence.' }),
  ),
  parameters: Type.Optional(Entries('attribute-name', ParameterText, PARAMETERS)),
  timeout: Type.Optional(Duration('The timeout for one run of the fence agent. Default: 60s.', SECOND, HOUR)),
  action: Type.Optional(OneOf(['off', 'reboot'], 'The fencing action. Default: `off`.')),
  plugs: Type.Optional(
    Entries(
      'node-reference',
      VerbatimText,
      "The device's plug or port name for each target, if it differs from the node name.",
    ),
  ),
  with: Type.Optional(
    Type.Array(Text('identifier', 'Another fence device that must also fence the target.'), {
      description:
        'Other devices that must also fence the target, as with two power supplies. They are never used alone.',
    }),
  ),
  delay: Type.Optional(
    Duration('How long to wait after a node is lost before using this fence device. Default: no delay.', 0, HOUR),
  ),
  unfence: Flag(
    'Set to true for fabric fencing that requires unfencing, such as fence_scsi. Each node is unfenced before it runs resources. Default: false.',
  ),
});

const Fencing = Type.Union([
  Type.Literal('unfenced', {
    description: 'Disable fencing. After a network failure, two nodes may run the same resources (split brain).',
  }),
  Entries('identifier', FenceDevice, 'The fence devices, by ID.', LIMITS.fenceDevices),
]);

const settings = {
  parameters: Type.Optional(Entries('attribute-name', ParameterText, PARAMETERS)),
  'parameters-on': Type.Optional(
    Entries(
      'nodes',
      Entries('attribute-name', ParameterText, PARAMETERS),
      'Parameter overrides, by node name or condition. If several match, the last one wins.',
    ),
  ),
  utilization: Type.Optional(
    Entries(
      'attribute-name',
      Quantity,
      "How much of its node's capacity the resource uses, such as `{ memory: 4000 }`.",
    ),
  ),
  operations: Type.Optional(
    Mapping(Operations.properties, { description: 'Timeouts, monitors and failure handling.' }),
  ),
  'monitor-url': Type.Optional(
    Type.String({
      description: 'For a systemd unit, a URL on loopback that its monitor requests. Any HTTP response is a success.',
      nyx: { form: 'verbatim', since: 2 },
    }),
  ),
};
const SharedPath = Text('tree', 'A file, or a directory with all that is in it.');
const files = Type.Optional(
  Type.Union([SharedPath, Type.Array(SharedPath, { minItems: 1 })], {
    description: 'The paths that must be equal on all nodes. Nyx compares them, and `nyxctl files push` copies them.',
    nyx: { since: 2 },
  }),
);
const agent = {
  agent: Text('agent', 'The resource agent: ocf:PROVIDER:TYPE, systemd:UNIT, lsb:SCRIPT or service:NAME.'),
  ...settings,
};
const primitive = { ...agent, ...meta, files };

/**
 * The schema of a resource that uses a template. It serves only error messages and editors, because `document/templates.ts`
 * expands templates before validation.
 */
const fromTemplate = (others: Record<string, TSchema>) =>
  Type.Unsafe<never>(
    Mapping(
      {
        template: Text('identifier', 'The template that supplies the keys that this resource does not set.'),
        ...others,
      },
      { description: 'A primitive based on a template.', nyx: { chosenBy: 'template' } },
    ),
  );

/** Only a top-level resource is a service, so only it has a client probe. */
const clients = Type.Optional(
  Type.Union(
    [
      Text('service-address', 'The address that clients connect to.'),
      Mapping({
        url: Text('service-address', 'The address that clients connect to.'),
        status: Type.Optional(
          Type.Integer({
            minimum: 200,
            maximum: 599,
            description: 'The expected HTTP status. Default: 200 to 399, or 401.',
          }),
        ),
      }),
    ],
    { description: 'The address at which clients reach this service. Nyx probes it to report downtime.' },
  ),
);
const whereClientsBelong = () =>
  t`Write \`clients\` directly under the top-level resource, group or clone that clients connect to.`;

const Primitive = <Properties extends Record<string, TSchema>>(properties: Properties) =>
  Mapping(properties, {
    description: 'A primitive.',
    nyx: {
      chosenBy: 'agent',
      keysInstead: {
        'remote-node': () => t`Guest nodes are not supported yet. Install Nyx in the guest and add it under \`nodes\`.`,
        clients: whereClientsBelong,
      },
    },
  });

const Members = Entries(
  'identifier',
  Type.Union([Primitive(primitive), fromTemplate({ ...settings, ...meta, files })]),
  'The members run on one node, start in this order and stop in reverse order.',
);
const Group = Mapping(
  { group: Members, ...meta, files, clients },
  { description: 'A group.', nyx: { chosenBy: 'group' } },
);

/** Builds a `keysInstead` table: the hint to show when an operator writes one of these unsupported keys. */
const insteadOf = (keys: readonly string[], advice: (key: string) => string): Readonly<Record<string, () => string>> =>
  Object.fromEntries(keys.map((key) => [key, () => advice(key)]));

/** The resource that a clone wraps. Exactly one of these two keys must be set. */
const copied = {
  primitive: Type.Optional(
    Type.Union([
      Mapping(agent, {
        description: 'The primitive to clone.',
        nyx: {
          chosenBy: 'agent',
          keysInstead: insteadOf(
            Object.keys({ ...meta, files, clients }),
            (key) => t`Write \`${key}\` at the same level as \`primitive\`.`,
          ),
        },
      }),
      fromTemplate(settings),
    ]),
  ),
  group: Type.Optional(Members),
};
const COPIED_INSTEAD = insteadOf(Object.keys(agent), (key) => t`Write \`${key}\` under \`primitive\`.`);

const INSTANCES_MAX = 1000;
const Instances = (minimum: number, description: string) =>
  Type.Optional(Type.Integer({ minimum, maximum: INSTANCES_MAX, description }));

const cloneSettings = {
  instances: Instances(1, 'The maximum number of instances. Default: the number of nodes.'),
  'per-node': Instances(1, 'The maximum number of instances per node. Default: 1.'),
  minimum: Instances(
    0,
    'How many instances must run before resources ordered after the clone start. Default: all that can run.',
  ),
  unique: Flag('Whether each instance is distinct (globally unique). Default: true if `per-node` is above 1.'),
  interleave: Flag(
    'Whether a resource ordered after the clone waits only for the instance on its own node. Default: true.',
  ),
  ordered: Flag('Whether instances start one at a time. Default: false.'),
  notify: Flag('Whether instances receive clone notifications. Default: true if the agent supports `notify`.'),
};

const Clone = Mapping(
  {
    clone: Mapping(cloneSettings, { description: 'The number of instances and other clone options.' }),
    ...copied,
    ...meta,
    files,
    clients,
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
        promoted: Instances(1, 'The maximum number of promoted instances. Default: 1.'),
        'promoted-per-node': Instances(1, 'The maximum number of promoted instances per node. Default: 1.'),
        'promotion-scores': Flag(
          'Whether the agent sets promotion scores. If false, a location of the promoted role allows a promotion. Default: true.',
        ),
        ...cloneSettings,
      },
      { description: 'The number of instances and promoted instances, and other clone options.' },
    ),
    ...copied,
    ...meta,
    files,
    clients,
  },
  {
    description: 'A promotable clone: some of its instances are promoted.',
    nyx: {
      chosenBy: 'promotable',
      keysInstead: { ...COPIED_INSTEAD, clone: () => t`Write the clone options under \`promotable\`.` },
    },
  },
);

const notYet = (chosenBy: string, notYet: () => string) =>
  Type.Unsafe<never>({ type: 'object', not: {}, nyx: { chosenBy, notYet } });

const Resource = Type.Union([
  Primitive({ ...primitive, clients }),
  fromTemplate({ ...settings, ...meta, files, clients }),
  Group,
  Clone,
  Promotable,
  notYet('bundle', () => t`a bundle`),
]);

const Options = Mapping({
  'without-quorum': Type.Optional(
    OneOf(
      ['stop', 'freeze', 'demote', 'ignore'],
      'What a partition without quorum does with its resources: `stop` them (the default), `freeze` (keep them, recover nothing), `demote` and keep them, or `ignore` the loss of quorum.',
    ),
  ),
  'start-failure-is-fatal': Flag(
    'Whether one failed start moves a resource, regardless of its `migration-threshold`. Default: true.',
  ),
  'concurrent-starts': Type.Optional(
    Type.Integer({
      minimum: 1,
      maximum: LIMITS.concurrentStarts,
      description:
        'How many starts and promotions may run on one node at once. The others wait by `priority`. Default: 16.',
    }),
  ),
  'accept-data-loss': Flag(
    'Allow replicated or shared data with `fencing: unfenced`, although a network partition can then destroy it. Default: false.',
  ),
  'fencing-grace-period': Type.Optional(
    Duration(
      'How long a node must be unreachable before it is fenced, unless it is known to be powered off. With `fencing: unfenced`, the takeover waits that long.',
      0,
      600 * SECOND,
    ),
  ),
});

const Defaults = Mapping({
  ...meta,
  'operation-timeout': Type.Optional(
    Duration(
      "The timeout of an operation that has none of its own, unless its agent recommends more. Default: the agent's recommendation, or else 20s.",
      100,
      DAY,
    ),
  ),
});

const Watchdog = Mapping({
  device: Type.Optional(Text('path', 'The watchdog device. Default: /dev/watchdog.')),
  timeout: Type.Optional(
    Duration(
      'The watchdog resets the host if it is not fed for this long. Default: 10s, or 3s for self-fencing with a witness.',
      2 * SECOND,
      255 * SECOND,
    ),
  ),
  'self-fencing': Flag(
    'Treat a lost node as fenced after enough time has passed for its watchdog to reset it. With `two-node`, it needs a witness. Default: false.',
  ),
});

const AlertSchema = Mapping({
  to: OneOf(
    ['mattermost', 'webhook', 'mail', 'ocf'],
    'The recipient type: a Mattermost channel, a webhook that accepts JSON, email, or a Pacemaker-style alert agent.',
  ),
  webhook: Type.Optional(ParameterText),
  proxy: Type.Optional(
    Type.Union([...ParameterText.anyOf], {
      description: 'The URL of the HTTP proxy through which the webhook is reached. Default: none.',
      nyx: { since: 2 },
    }),
  ),
  recipients: Type.Optional(
    Type.Array(VerbatimText, {
      minItems: 1,
      description: 'Email addresses, or the recipients to pass to an alert agent.',
    }),
  ),
  program: Type.Optional(Text('path', 'The path of the alert agent, which must exist on every node.')),
  parameters: Type.Optional(Entries('attribute-name', ParameterText, 'Additional parameters for the alert agent.')),
  user: Type.Optional(VerbatimText),
  events: Type.Optional(
    Type.Array(OneOf(ALERT_EVENTS, 'A kind of event, as in `nyxctl events`.'), {
      description:
        'The kinds of events to send. Default: outages and problems; for an alert agent, the events of fencing, nodes and operations.',
    }),
  ),
  language: Type.Optional(OneOf(['en', 'ja'], 'The language of the alerts: English or Japanese. Default: `en`.')),
  timeout: Type.Optional(Duration('The timeout for one attempt to deliver an alert. Default: 10s.', 100, 5 * MINUTE)),
});

const ListenerSchema = Mapping(
  {
    port: Type.Optional(Port('The TCP port. Default: 2224.')),
    addresses: Type.Optional(
      Type.Union(
        [
          Type.Literal('all'),
          Type.Literal('none'),
          Type.Array(Text('network', 'An IP address or a network.'), { minItems: 1, maxItems: 128 }),
        ],
        {
          description:
            '`all` (the default), `none`, or a list of addresses and networks. Each node listens on its own addresses that match.',
        },
      ),
    ),
    'exclude-floating': Flag('Do not listen on the floating addresses of resources. Default: false.'),
  },
  { description: 'The port and the addresses on which the nodes serve the API and the web console.' },
);

const HealthScore = (description: string) =>
  Type.Optional(
    Type.Union([Type.Integer({ minimum: 1 - SCORE_INFINITY, maximum: SCORE_INFINITY - 1 }), Type.Literal('never')], {
      description,
    }),
  );

const Placement = Mapping({
  'opt-in': Flag('If true, a resource runs only on nodes that a location constraint prefers. Default: false.'),
  strategy: Type.Optional(
    OneOf(
      ['default', 'utilization', 'minimal', 'balanced'],
      'How node capacity is used: ignored (`default`), enforced (`utilization`), enforced while using few nodes (`minimal`), or enforced while spreading the load (`balanced`).',
    ),
  ),
  health: Type.Optional(
    Mapping(
      {
        strategy: OneOf(
          ['none', 'migrate-on-red', 'only-green', 'progressive', 'custom'],
          'How `#health*` node attributes affect placement. Their values are `red`, `yellow`, `green` or a score.',
        ),
        base: HealthScore('The base health score of every node with the `progressive` strategy. Default: 0.'),
        green: HealthScore('The score of a node health attribute that is `green`. Default: 0.'),
        yellow: HealthScore('The score of a node health attribute that is `yellow`. Default: 0.'),
        red: HealthScore('The score of a node health attribute that is `red`. Default: `never`.'),
      },
      { description: 'Node health settings, which apply to attributes whose names begin with #health.' },
    ),
  ),
});

const sections = {
  cluster: Text('cluster-name', 'The cluster name. Nodes with a different cluster name cannot join.'),
  nodes: Entries('node-name', Node, 'The nodes, by node name.', LIMITS.nodes),
  'key-file': Type.Optional(Text('path', 'The path of the cluster key file. Default: /etc/nyx/cluster.key.')),
  'link-policy': Type.Optional(
    OneOf(
      ['passive', 'active', 'round-robin'],
      'Which working links carry cluster traffic: the first (`passive`, the default), all (`active`), or each in turn (`round-robin`).',
    ),
  ),
  transport: Type.Optional(TransportSchema),
  'ring-port': Type.Optional(RingPortSchema),
  listener: Type.Optional(ListenerSchema),
  timing: Type.Optional(Timing),
  quorum: Type.Optional(Mapping(Quorum.properties, { description: 'The rules for when a partition has quorum.' })),
  watchdog: Type.Optional(
    Mapping(Watchdog.properties, {
      description: 'The watchdog, which resets a host whose ring process hangs, or that must fence itself.',
    }),
  ),
  witness: Type.Optional(WitnessSchema),
  fencing: Type.Optional(Fencing),
  templates: Type.Optional(
    Entries(
      'identifier',
      Mapping({ agent: Type.Optional(agent.agent), ...settings, ...meta }),
      'Settings shared by several primitives, by template name. A primitive selects one with `template`.',
      LIMITS.templates,
    ),
  ),
  resources: Type.Optional(
    Entries('identifier', Resource, 'The resources that the cluster manages, keyed by resource ID.', LIMITS.resources),
  ),
  constraints: Type.Optional(
    Type.Array(Constraint, {
      description: 'Location, colocation and order constraints.',
      maxItems: LIMITS.constraints,
    }),
  ),
  placement: Type.Optional(
    Mapping(Placement.properties, {
      description: 'Cluster-wide settings for choosing the nodes that resources run on. Experimental.',
    }),
  ),
  'time-zone': Type.Optional(
    Text(
      'time-zone',
      'The time zone of all time conditions, as an IANA name such as `Asia/Tokyo`. Default: UTC. Experimental.',
    ),
  ),
  maintenance: Flag('Cluster-wide maintenance mode. If true, no resource is started, stopped or monitored.'),
  observing: Type.Optional(
    Entries(
      'identifier',
      VerbatimText,
      'Present while Pacemaker manages the resources, with a checksum of each imported section. Only `nyxctl adopt` adds or removes it.',
    ),
  ),
  options: Type.Optional(
    Mapping(Options.properties, {
      description: 'Cluster options.',
      nyx: {
        keysInstead: insteadOf(
          Object.keys(Defaults.properties),
          (key) =>
            t`\`${key}\` is a resource default. Write it under \`defaults\`, or use: [[nyxctl defaults set KEY=VALUE]]`,
        ),
      },
    }),
  ),
  defaults: Type.Optional(
    Mapping(Defaults.properties, {
      description: 'Defaults for all resources.',
      nyx: {
        keysInstead: insteadOf(
          Object.keys(Options.properties),
          (key) =>
            t`\`${key}\` is a cluster option. Write it under \`options\`, or use: [[nyxctl options set KEY=VALUE]]`,
        ),
      },
    }),
  ),
  alerts: Type.Optional(Entries('identifier', AlertSchema, 'Alert recipients, by ID.', LIMITS.alerts)),
};

/** The schema of the whole configuration file. */
export const DocumentSchema = Mapping(sections, {
  nyx: {
    keysInstead: {
      key: () => t`Did you mean ${'`key-file`'}?`,
      ports: () => t`Write \`ring-port\`, or \`port\` under \`listener\`.`,
      clients: whereClientsBelong,
    },
  },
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
  resource: Object.keys({ ...primitive, clients }),
  fenceDevice: Object.keys(FenceDevice.properties),
  alert: Object.keys(AlertSchema.properties),
  node: Object.keys(Node.properties),
  options: Object.keys(Options.properties),
  defaults: Object.keys(Defaults.properties),
  constraint: [...new Set(Constraint.anyOf.flatMap(({ properties }) => Object.keys(properties)))],
} as const;

/** The schemas of the `ring-port` and `transport` keys, and the limits for links and ports. */
import { Type } from 'typebox';
import { Mapping, Text } from './schema-vocabulary.ts';

/** The maximum number of links per node. A host is unlikely to have more independent network interfaces. */
export const NODE_LINKS_MAX = 8;
export const PORT_MAX = 65_535 - NODE_LINKS_MAX;
export const TTL_MAX = 255;

export const Port = (description: string) => Type.Integer({ minimum: 1, maximum: PORT_MAX, description });

export const RingPortSchema = Port(
  'The UDP port of the first link. Each further link uses the next port. Default: 290.',
);

export const TransportSchema = Type.Union(
  [
    Type.Literal('unicast'),
    Type.Literal('multicast'),
    Mapping({
      multicast: Mapping(
        {
          group: Type.Optional(Text('multicast-group', 'The group address. Default: derived from the cluster name.')),
          port: Type.Optional(Port("The group's UDP port on the first link. Default: `ring-port`.")),
          ttl: Type.Optional(
            Type.Integer({
              minimum: 1,
              maximum: TTL_MAX,
              description: 'The time to live. Default: 1, which crosses no router.',
            }),
          ),
        },
        { description: 'Use multicast with these settings.' },
      ),
    }),
  ],
  { description: 'How cluster messages reach the other nodes: `unicast` (the default) or `multicast`.' },
);

/** The schema of the `listener` key. */
import { Type } from 'typebox';
import { Mapping, Text } from './schema-vocabulary.ts';

export const ListenerSchema = Mapping(
  {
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
    'exclude-floating': Type.Optional(
      Type.Boolean({ description: 'Do not listen on the floating addresses of resources. Default: false.' }),
    ),
  },
  { description: 'The addresses on which the nodes serve the API and the web console.' },
);

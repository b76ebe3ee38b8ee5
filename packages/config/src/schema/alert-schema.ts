/** The schema of an entry under `alerts`. */
import { Type } from 'typebox';
import { Duration, Entries, Mapping, OneOf, ParameterText, Text, VerbatimText } from './schema-vocabulary.ts';

const MINUTE = 60_000;

export const AlertSchema = Mapping({
  to: OneOf(
    ['mattermost', 'webhook', 'mail', 'ocf'],
    'The recipient type: a Mattermost channel, a webhook that accepts JSON, email, or a Pacemaker-style alert agent.',
  ),
  webhook: Type.Optional(ParameterText),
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
    Type.Array(
      OneOf(
        ['service', 'redundancy', 'failover', 'fencing', 'failure', 'node', 'operation'],
        'A category of events to send to this alert recipient.',
      ),
      {
        description:
          'The events to send. Default: `service` and `redundancy`; for an alert agent, `fencing`, `node` and `operation`.',
      },
    ),
  ),
  language: Type.Optional(OneOf(['en', 'ja'], 'The language of the alerts: English or Japanese. Default: `en`.')),
  timeout: Type.Optional(Duration('The timeout for one attempt to deliver an alert. Default: 10s.', 100, 5 * MINUTE)),
});

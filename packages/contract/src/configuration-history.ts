/** The configuration history: each applied version with its author, time and reason. */

import { type Static, Type } from 'typebox';
import { Requester } from './commands.ts';
import { Named } from './schema-vocabulary.ts';

const EDITION = {
  version: Type.Integer({ description: 'The version number that this configuration got when it was applied.' }),
  at: Type.String({ format: 'date-time' }),
  by: Requester.properties.by,
  reason: Requester.properties.reason,
  origin: Type.String({ description: 'The source of the configuration, such as a file name.' }),
};

export const ConfigurationRevision = Named('ConfigurationRevision', EDITION);
export type ConfigurationRevision = Static<typeof ConfigurationRevision>;

export const RevisionWithDocument = Named('RevisionWithDocument', {
  ...EDITION,
  document: Type.String({ description: 'The YAML file as it was submitted.' }),
});
export type RevisionWithDocument = Static<typeof RevisionWithDocument>;

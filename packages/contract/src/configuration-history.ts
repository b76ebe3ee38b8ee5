/** The configuration history: each applied version with its author, time and reason. */
import { type Static, Type } from 'typebox';
import { Requester } from './commands.ts';

const EDITION = {
  version: Type.Integer({ description: 'The version number that this configuration got when it was applied.' }),
  at: Type.String({ format: 'date-time' }),
  ...Requester.properties,
  origin: Type.String({ description: 'The source of the configuration, such as a file name.' }),
};

export const ConfigurationRevision = Type.Object(EDITION, {
  $id: 'ConfigurationRevision',
  additionalProperties: false,
});
export type ConfigurationRevision = Static<typeof ConfigurationRevision>;

export const RevisionWithDocument = Type.Object(
  { ...EDITION, document: Type.String({ description: 'The YAML file as it was submitted.' }) },
  { $id: 'RevisionWithDocument', additionalProperties: false },
);
export type RevisionWithDocument = Static<typeof RevisionWithDocument>;

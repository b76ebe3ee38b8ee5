/** The configuration history: each applied version with its author, time and reason. */
import { type Static, Type } from 'typebox';
import { Requester } from './commands.ts';

const EDITION = {
  version: Type.Integer({ description: 'The version of the configuration with which it came into force.' }),
  at: Type.String({ format: 'date-time' }),
  ...Requester.properties,
  origin: Type.String({ description: 'What the document was called, such as a file name.' }),
};

export const ConfigurationRevision = Type.Object(EDITION, {
  $id: 'ConfigurationRevision',
  additionalProperties: false,
});
export type ConfigurationRevision = Static<typeof ConfigurationRevision>;

export const RevisionWithDocument = Type.Object(
  { ...EDITION, document: Type.String({ description: 'As people wrote it.' }) },
  { $id: 'RevisionWithDocument', additionalProperties: false },
);
export type RevisionWithDocument = Static<typeof RevisionWithDocument>;

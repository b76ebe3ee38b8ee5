/** The result of validating a configuration. */

import { type Static, Type } from 'typebox';
import { Named, Nullable, Ref } from './schema-vocabulary.ts';

export const ConfigurationProblem = Named('ConfigurationProblem', {
  severity: Type.Union([Type.Literal('error'), Type.Literal('warning')]),
  code: Type.String({ description: 'A code from the error catalog.' }),
  line: Type.Integer({ description: 'The line number, starting at 1.' }),
  column: Type.Integer({ description: 'The column in characters, starting at 1.' }),
  message: Type.String({ description: 'What is wrong, in one sentence.' }),
  allowed: Nullable(Type.String({ description: 'The allowed values.' })),
  remedy: Type.String(),
  command: Nullable(Type.String(), {
    description: 'A command that fixes the problem when run on the checked host; null if there is none.',
  }),
  rendered: Type.String({
    description: 'The full message for display: position, problem, source line with a marker, allowed values and fix.',
  }),
});
export type ConfigurationProblem = Static<typeof ConfigurationProblem>;

export const ConfigurationCheck = Named('ConfigurationCheck', {
  valid: Type.Boolean({ description: 'True if the configuration would be accepted. It may still have warnings.' }),
  featureLevel: Nullable(
    Type.Integer({
      description: 'The feature level that a Nyx release needs to read the configuration, if it is valid.',
    }),
  ),
  problems: Type.Array(Ref(ConfigurationProblem), {
    description: 'All errors and warnings, in file order.',
  }),
});
export type ConfigurationCheck = Static<typeof ConfigurationCheck>;

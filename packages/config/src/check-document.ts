/** Validates a configuration and returns the result in the format of the API. */
import type { ConfigurationCheck } from '@nyx/contract';
import type { ValidationEnvironment } from './document/validation-environment.ts';
import { readNewConfiguration } from './read-configuration.ts';

/**
 * Returns the errors and warnings for `document`. `origin` is its name in messages. Checks that need a missing part of
 * `surroundings` are skipped.
 */
export function checkDocument(
  document: string | Uint8Array,
  origin: string,
  surroundings: ValidationEnvironment,
): ConfigurationCheck {
  const result = readNewConfiguration(document, origin, surroundings);
  const problems = result.ok ? result.warnings : result.errors;
  return {
    valid: result.ok,
    featureLevel: result.ok ? result.featureLevel : null,
    problems: problems.map(({ severity, code, line, column, message, allowed, remedy, command, rendered }) => {
      return { severity, code, line, column, message, allowed, remedy, command, rendered };
    }),
  };
}

/** What would be said of a document, as callers are told it. */
import type { ConfigurationCheck } from '../contract/configuration-check.ts';
import { readNewConfiguration } from './read-configuration.ts';
import type { Surroundings } from './surroundings.ts';

/** The mistakes and warnings of `document`, which messages call `origin`. What `surroundings` leaves out is not checked. */
export function checkDocument(document: string, origin: string, surroundings: Surroundings): ConfigurationCheck {
  const result = readNewConfiguration(document, origin, surroundings);
  const problems = result.ok ? result.warnings : result.errors;
  return {
    valid: result.ok,
    problems: problems.map(({ severity, code, line, column, message, remedy, command, rendered }) => {
      return { severity, code, line, column, message, remedy, command, rendered };
    }),
  };
}

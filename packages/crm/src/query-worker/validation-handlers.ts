/**
 * The queries that validate a configuration. Every change waits for them, usually in a thread that has just started, so
 * this file imports neither the scheduler nor the replicated state.
 */

import { agentsNamed, checkDocument, type ValidationEnvironment } from '@nyx/config';
import type { CheckScope, ConfigurationCheck } from '@nyx/contract';

/** The part of the validation environment that the main thread collects for each change. */
export type ChangeFacts = Pick<ValidationEnvironment, 'agents' | 'previous' | 'addressesOfNodes'>;

/** Returns the handlers by name. `surroundings` describes this host, except for its agents. */
export function validationHandlers(surroundings: Omit<ValidationEnvironment, 'agents'>) {
  const { files: _, ...withoutFiles } = surroundings;
  return {
    agentsNamed,
    check: (document: string, origin: string, facts: ChangeFacts, scope?: CheckScope): ConfigurationCheck =>
      checkDocument(document, origin, { ...(scope === 'document' ? withoutFiles : surroundings), ...facts }),
    /** Validates the configuration without the checks that depend on this host. */
    checkAlone: (document: string, origin: string, previous?: string): ConfigurationCheck =>
      checkDocument(document, origin, { previous }),
  };
}

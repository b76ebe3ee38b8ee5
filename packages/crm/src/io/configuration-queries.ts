/** Checks, previews and edits configurations in the query worker, with the metadata of this host's agents. */

import { randomBytes } from 'node:crypto';
import { isAddressAgent, type KnownAgents, mayFollow, splitVersionComment } from '@nyx/config';
import type { ClusterService, ConfigurationChange } from '@nyx/contract';
import { selectedLanguage } from '@nyx/foundation';
import type { Readings } from '../environment.ts';
import type { DryRunBasis } from '../member/dry-run.ts';
import type { QueryWorker } from '../query-worker/index.ts';
import type { ChangeFacts } from '../query-worker/validation-handlers.ts';
import type { KeptDocument } from '../replicated/state/document-revisions.ts';
import { agentVerdicts, type ValidationPorts } from './agent-validation.ts';
import { revisionAt } from './configuration-history.ts';
import type { LocalFileOptions } from './local-file.ts';
import { previousDocument, withBase } from './proposed-change.ts';

type Language = ReturnType<typeof selectedLanguage>;

interface QuerySources {
  readonly ask: QueryWorker['ask'];
  agentsOf(names: readonly string[]): Promise<KnownAgents> | undefined;
  addressesOfNodes(): Promise<ReadonlyMap<string, readonly string[]>>;
  ports(): ValidationPorts;
  revisions(): readonly KeptDocument[];
  version(): number;
  basis(): DryRunBasis;
}

/** Compares the texts of the local file. The worker parses only a text that this thread has not already read. */
export function fileQueries(
  { known }: Readings,
  worker: Pick<QueryWorker, 'ask'>,
  caller: string,
  gone: () => readonly string[],
): Pick<LocalFileOptions, 'digestOf' | 'mayFollow'> {
  return {
    digestOf: async (text) =>
      known(splitVersionComment(text).document)?.digest ?? worker.ask(caller, 'digestOf', () => [text]),
    async mayFollow(before, after) {
      const [one, other] = [known(before), known(after)];
      if (one && other) return mayFollow(one.configuration, other.configuration, gone());
      return worker.ask(caller, 'mayFollow', () => [before, after, gone()]);
    },
  };
}

export function configurationQueries(
  sources: QuerySources,
): Pick<ClusterService, 'checkConfiguration' | 'planConfiguration' | 'validateWithAgents' | 'editor'> {
  const { ask, revisions, basis } = sources;
  const at = (version: number) => revisionAt(revisions(), version, sources.version());
  /** With `edit`, the facts are for a change that is yet to be made to `document`, and that may add an agent. */
  const factsOf = async (
    document: string,
    caller: string,
    edit?: { added: string | undefined },
  ): Promise<ChangeFacts> => {
    const named = await ask(caller, 'agentsNamed', () => [document]);
    const names = edit?.added ? [...new Set([...named, edit.added])] : named;
    const previous = previousDocument(revisions(), document);
    const mayAddAddress = names.some(isAddressAgent) && previous !== undefined && (edit || document !== previous);
    const [agents, addressesOfNodes] = await Promise.all([
      sources.agentsOf(names),
      mayAddAddress ? sources.addressesOfNodes() : undefined,
    ]);
    return { previous, ...(agents && { agents }), ...(addressesOfNodes && { addressesOfNodes }) };
  };
  const planWith = (change: ConfigurationChange, facts: ChangeFacts, caller: string, language: Language) =>
    ask(caller, 'plan', () => [basis(), withBase(revisions(), change), change.document, facts], language);
  return {
    async checkConfiguration(document, origin, caller, scope) {
      if (scope === 'document')
        return ask(caller, 'check', () => [
          document,
          origin,
          { previous: previousDocument(revisions(), document) },
          scope,
        ]);
      const [language, facts] = [selectedLanguage(), await factsOf(document, caller)];
      return ask(caller, 'check', () => [document, origin, facts, scope], language);
    },
    async planConfiguration(change, caller) {
      const [language, facts] = [selectedLanguage(), await factsOf(change.document, caller)];
      return planWith(change, facts, caller, language);
    },
    async validateWithAgents(change, caller) {
      const [language, facts] = [selectedLanguage(), await factsOf(change.document, caller)];
      const { agents } = facts;
      const plan = await planWith(change, facts, caller, language);
      // Agents run as root, so they get only the parameters of a configuration that would be accepted.
      const work = plan.changed && (await ask(caller, 'changedHere', () => [basis(), change.document]));
      if (!agents || !work) return { ...plan, validated: [], unvalidated: [] };
      const { rejections, ...resources } = await agentVerdicts(sources.ports(), agents, work);
      if (rejections.size === 0) return { ...plan, ...resources };
      const judged = { ...facts, agents: { ...agents, rejections } };
      return { ...(await planWith(change, judged, caller, language)), ...resources };
    },
    editor: {
      entries: (caller) => ask(caller, 'editableEntries', () => [at(sources.version()).document, sources.version()]),
      differences: (version, caller) =>
        ask(caller, 'entryDifferences', () => [at(version - 1).document, at(version).document]),
      async draft(request, caller) {
        const { base, change } = request;
        const source = { ...request, document: at(base).document, secretSuffix: randomBytes(3).toString('hex') };
        const added = change.noun === 'constraint' ? undefined : (change.agent ?? change.set?.agent);
        const [language, facts] = [selectedLanguage(), await factsOf(source.document, caller, { added })];
        return ask(caller, 'draft', () => [basis(), source, facts], language);
      },
    },
  };
}

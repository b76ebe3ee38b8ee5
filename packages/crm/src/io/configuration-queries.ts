/** Checks, previews and edits configurations in the query worker, with the metadata of this host's agents. */
import { randomBytes } from 'node:crypto';
import { type KnownAgents, mayFollow, splitVersionComment } from '@nyx/config';
import type { ClusterService } from '@nyx/contract';
import { selectedLanguage } from '@nyx/foundation';
import type { Readings } from '../environment.ts';
import type { DryRunBasis } from '../member/dry-run.ts';
import type { QueryWorker } from '../query-worker/index.ts';
import type { KeptDocument } from '../replicated/state/document-revisions.ts';
import { agentVerdicts, type ValidationPorts } from './agent-validation.ts';
import { revisionAt } from './configuration-history.ts';
import type { LocalFileOptions } from './local-file.ts';

interface QuerySources {
  readonly ask: QueryWorker['ask'];
  agentsOf(names: readonly string[]): Promise<KnownAgents> | undefined;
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
  const agentsIn = async (document: string, caller: string, more: readonly string[] = []) =>
    sources.agentsOf([...new Set([...(await ask(caller, 'agentsNamed', () => [document])), ...more])]) ?? null;
  return {
    async checkConfiguration(document, origin, caller, scope) {
      if (scope === 'document') return ask(caller, 'check', () => [document, origin, null, scope]);
      const [language, agents] = [selectedLanguage(), await agentsIn(document, caller)];
      return ask(caller, 'check', () => [document, origin, agents, scope], language);
    },
    async planConfiguration(change, caller) {
      const [language, agents] = [selectedLanguage(), await agentsIn(change.document, caller)];
      return ask(caller, 'plan', () => [basis(), change, agents], language);
    },
    async validateWithAgents(change, caller) {
      const [language, agents] = [selectedLanguage(), await agentsIn(change.document, caller)];
      const planWith = (known: KnownAgents | null) => ask(caller, 'plan', () => [basis(), change, known], language);
      const plan = await planWith(agents);
      // Agents run as root, so they get only the parameters of a configuration that would be accepted.
      const work = plan.changed && (await ask(caller, 'changedHere', () => [basis(), change.document]));
      if (!agents || !work) return { ...plan, validated: [], unvalidated: [] };
      const { rejections, ...resources } = await agentVerdicts(sources.ports(), agents, work);
      return { ...(rejections.size === 0 ? plan : await planWith({ ...agents, rejections })), ...resources };
    },
    editor: {
      entries: (caller) => ask(caller, 'editableEntries', () => [at(sources.version()).document, sources.version()]),
      differences: (version, caller) =>
        ask(caller, 'entryDifferences', () => [at(version - 1).document, at(version).document]),
      async draft(request, caller) {
        const { base, change } = request;
        const source = { ...request, document: at(base).document, secretSuffix: randomBytes(3).toString('hex') };
        const added = change.noun === 'constraint' ? undefined : (change.agent ?? change.set?.agent);
        const [language, agents] = [selectedLanguage(), await agentsIn(source.document, caller, added ? [added] : [])];
        return ask(caller, 'draft', () => [basis(), source, agents], language);
      },
    },
  };
}

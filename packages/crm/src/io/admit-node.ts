/** Admits a host to the running cluster, as a new node or in place of an old host, and returns the files that it needs. */
import { type ClusterConfiguration, nodeOfHost, SECRETS_DIRECTORY } from '@nyx/config';
import type { ClusterService, JoiningNode, JoinPreview, NodeFiles, Submitter } from '@nyx/contract';
import { joinSentences, type Log, marked, NyxError, t } from '@nyx/foundation';
import { readSecretFile } from '@nyx/foundation/files';
import type { ResolveSecret } from '../ports.ts';
import type { QueryWorker } from '../query-worker/index.ts';
import { isOnline } from '../replicated/machines/node-machine.ts';
import { replacementRefusal } from '../replicated/rules/replacement.ts';
import { type ClusterState, findNode } from '../replicated/state/cluster-state.ts';
import type { KeptDocument } from '../replicated/state/document-revisions.ts';

type ListedCluster = Pick<ClusterConfiguration, 'cluster' | 'nodes' | 'keyFile'> & { readonly document: string };

export interface AdmissionHost {
  readonly service: Pick<ClusterService, 'submit' | 'status'>;
  readonly queryWorker: Pick<QueryWorker, 'ask'>;
  readonly resolveSecret: ResolveSecret;
  readonly log: Log;
  /** The current configuration, or `null` if this node does not have it yet. */
  configuration(): ClusterConfiguration | null;
  /** The file with which this node has started. */
  readonly initial: ListedCluster;
  /** The configuration history, newest first. */
  revisions(): readonly KeptDocument[];
  state(): Readonly<ClusterState>;
  /** Resolves once this node's local file and ring reflect the current configuration. */
  followed(): Promise<void>;
}

/**
 * Rejects the join if an existing member's local configuration file differs from the current configuration. Nyx does
 * not overwrite an edited file, so that member's ring process would never learn of the new node.
 */
function refuseChangedFiles({ nodes, committed }: Readonly<ClusterState>): void {
  const changed = nodes.filter(isOnline).find(({ file }) => file && file.digest !== committed.documentDigest);
  if (!changed?.file) return;
  const [node, { path }] = [changed.name, changed.file];
  throw new NyxError('NYX_CLUSTER_FILE_DIFFERS', t`${path} on ${node} differs from the current configuration`, {
    remedy: marked`To discard the local changes, run on ${node}: [[${node}# nyxctl config show --output ${path}]]. Then join the new host again.`,
  });
}

/** A ring that needs a restart refuses every reload, so it would not learn of the new node even with a current file. */
function refusePendingSettings({ service }: AdmissionHost): void {
  const code = 'NYX_CLUSTER_SETTINGS_PENDING';
  const pending = service.status().verdict.problems.find((problem) => problem.code === code);
  if (!pending) return;
  const remedy = joinSentences([t`Put the setting into effect before the host joins.`, pending.nextStep?.text ?? null]);
  throw new NyxError(code, pending.summary, { remedy });
}

const identityOf = ({ name, addresses }: JoiningNode) => ({
  hostName: name,
  addresses: addresses.map((each) => each.replace(/\/.*/, '')),
});

function refuseKnown({ name }: JoiningNode, { nodes }: Readonly<ClusterState>): void {
  const known = nodes.find((node) => node.name === name);
  if (!known || known.condition === 'never-seen') return;
  throw new NyxError('NYX_CLUSTER_NODE_EXISTS', `${name} has already joined this cluster`);
}

/** A reinstalled host can have another name, but keeps the addresses of its node. */
function refuseKnownAddress(host: AdmissionHost, newcomer: JoiningNode): void {
  const node = nodeOfHost(host.configuration()?.nodes ?? [], identityOf(newcomer));
  if (!node || node.name === newcomer.name || findNode(host.state(), node.name)?.condition === 'never-seen') return;
  throw new NyxError(
    'NYX_CLUSTER_NODE_EXISTS',
    t`${newcomer.name} has the name or an address of the node ${node.name}`,
    {
      remedy: t`A new node needs its own. If this host replaces ${node.name}, join with another invitation. To create it, run on a node of the cluster: [[?# nyxctl invitation create --replace ${node.name}]]`,
    },
  );
}

function refuseUnlessReplaceable(name: string, state: ClusterState): void {
  const refusal = replacementRefusal(state, name);
  if (refusal) throw new NyxError(refusal.code, refusal.message, refusal);
}

async function secretsOf(host: AdmissionHost, names: readonly string[]): Promise<Record<string, string>> {
  const found: Record<string, string> = {};
  for (const name of names) {
    try {
      found[name] = await host.resolveSecret(name);
    } catch (error) {
      // Let the node join anyway. Its own configuration check will report the missing secret.
      host.log.log('warn', 'could not read a secret for the joining node', { name, reason: String(error) });
    }
  }
  return found;
}

/**
 * Returns the configuration if the host must join it as it is, or else `null`: before the cluster is created nothing can
 * be changed, and an observer's nodes and links are those of Corosync. Throws if the host is not listed.
 */
function fixedCluster(host: AdmissionHost, newcomer: JoiningNode): ListedCluster | null {
  const [state, configuration] = [host.state(), host.configuration()];
  const { version, document } = state.committed;
  const fixed = version === null ? host.initial : configuration?.observing && { ...configuration, document };
  if (!fixed) return null;
  const node = nodeOfHost(fixed.nodes, identityOf(newcomer));
  if (!node)
    throw new NyxError(
      'NYX_CLUSTER_UNKNOWN_NODE',
      t`${newcomer.name} has neither the name nor an address of a configured node`,
    );
  refuseKnown({ ...newcomer, name: node.name }, state);
  return fixed;
}

async function filesOf(
  host: AdmissionHost,
  { cluster, document, keyFile }: ListedCluster,
  { by }: Submitter,
): Promise<NodeFiles> {
  const secrets = await secretsOf(host, await host.queryWorker.ask(by, 'secretsNamed', () => [document]));
  return { cluster, document, keyFile, key: (await readSecretFile(keyFile)).text, secrets };
}

async function draftAdmission(host: AdmissionHost, newcomer: JoiningNode, requester: Submitter, replaces?: string) {
  if (replaces === undefined) {
    refuseKnown(newcomer, host.state());
    refuseKnownAddress(host, newcomer);
  } else refuseUnlessReplaceable(replaces, host.state());
  const revisions = host.revisions();
  const [current] = revisions;
  const keyFile = host.configuration()?.keyFile;
  if (!current || !keyFile)
    throw new NyxError('NYX_CLUSTER_NOT_READY', 'this node does not have the cluster state yet');
  const documents = revisions.map(({ document }) => document);
  const document = await (replaces === undefined
    ? host.queryWorker.ask(requester.by, 'withJoiningNode', () => [documents, newcomer])
    : host.queryWorker.ask(requester.by, 'withReplacedHost', () => [current.document, replaces, newcomer]));
  if (document !== current.document) refusePendingSettings(host);
  refuseChangedFiles(host.state());
  return { current, document, keyFile };
}

/** Implements `ClusterMembers.previewJoin`. */
export async function previewAdmission(
  host: AdmissionHost,
  newcomer: JoiningNode,
  requester: Submitter,
  replaces?: string,
): Promise<JoinPreview> {
  const { document, keyFile } =
    (replaces === undefined && fixedCluster(host, newcomer)) ||
    (await draftAdmission(host, newcomer, requester, replaces));
  const secrets = await secretsOf(host, await host.queryWorker.ask(requester.by, 'secretsNamed', () => [document]));
  const paths = [keyFile, ...Object.keys(secrets).map((name) => `${SECRETS_DIRECTORY}/${name}`)];
  return { document, paths, replaces: replaces ?? null };
}

/** Implements `ClusterMembers.admit`. */
export async function admitNode(
  host: AdmissionHost,
  newcomer: JoiningNode,
  requester: Submitter,
  replaces?: string,
): Promise<NodeFiles> {
  const fixed = replaces === undefined && fixedCluster(host, newcomer);
  if (fixed) return filesOf(host, fixed, requester);
  const name = replaces ?? newcomer.name;
  const { current, document } = await draftAdmission(host, newcomer, requester, replaces);
  if (document !== current.document) {
    const { version: base } = current.documentRevision;
    await host.service.submit({ type: 'configure', document, origin: t`the join of ${name}`, base }, requester);
  }
  await host.followed();
  // The old host may have returned during the change.
  if (replaces !== undefined) refuseUnlessReplaceable(replaces, host.state());
  const configuration = host.configuration();
  if (!configuration?.nodes.some((node) => node.name === name)) {
    throw new NyxError('NYX_CLUSTER_OVERTAKEN', `${name} was removed from the configuration while it was joining`);
  }
  return filesOf(host, { ...configuration, document: host.revisions()[0]?.document ?? document }, requester);
}

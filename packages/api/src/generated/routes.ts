/** The routes of the REST API, with their inputs and responses. `pnpm gen` writes this file from the OpenAPI document. */
import type * as contract from '@nyx/contract';

export interface Routes {
  'GET live': { query: { after: number }; answer: string };
  'GET status': { answer: StatusView };
  'GET views': { answer: { views: Array<PeerView> } };
  'GET addresses': { answer: { nodes: Array<{ node: string; hosts: Array<string> }> } };
  'GET nodes': { answer: { nodes: Array<NodeStatus> } };
  'POST nodes/standby': { query?: { wait?: "settled" | undefined; timeout?: string | undefined; reason?: string | undefined }; body: { nodes: ReadonlyArray<string> | "all"; stopServices?: boolean | undefined }; answer: CommandAnswer };
  'POST nodes/unstandby': { query?: { wait?: "settled" | undefined; timeout?: string | undefined; reason?: string | undefined }; body: { nodes: ReadonlyArray<string> | "all" }; answer: CommandAnswer };
  'POST nodes/{name}/standby': { path: { name: string }; query?: { wait?: "settled" | undefined; timeout?: string | undefined; reason?: string | undefined }; body?: { stopServices?: boolean | undefined } | null; answer: CommandAnswer };
  'POST nodes/{name}/unstandby': { path: { name: string }; query?: { wait?: "settled" | undefined; timeout?: string | undefined; reason?: string | undefined }; answer: CommandAnswer };
  'POST nodes/{name}/fence': { path: { name: string }; query?: { wait?: "settled" | undefined; timeout?: string | undefined; reason?: string | undefined }; body: { confirm: string }; answer: CommandAnswer };
  'POST nodes/{name}/power-on': { path: { name: string }; query?: { wait?: "settled" | undefined; timeout?: string | undefined; reason?: string | undefined }; body?: { device?: string | undefined } | null; answer: CommandAnswer };
  'GET recovery': { answer: Recovery };
  'POST recovery': { query?: { wait?: "settled" | undefined; timeout?: string | undefined; reason?: string | undefined }; body: { confirm: ReadonlyArray<string> }; answer: CommandAnswer };
  'POST recovery/local-data': { query?: { wait?: "settled" | undefined; timeout?: string | undefined; reason?: string | undefined }; body: { resources: ReadonlyArray<string>; confirm: ReadonlyArray<string> }; answer: CommandAnswer };
  'POST databases/{id}/promote': { path: { id: string }; query?: { wait?: "settled" | undefined; timeout?: string | undefined; reason?: string | undefined }; body: { node: string; acceptDataLoss?: boolean | undefined }; answer: CommandAnswer };
  'POST databases/{id}/rebuild': { path: { id: string }; query?: { wait?: "settled" | undefined; timeout?: string | undefined; reason?: string | undefined }; body: { node: string }; answer: CommandAnswer };
  'POST doctor': { answer: Examination };
  'POST checks': { answer: { checks: Array<{ resource: string; node: string; result: "passed" | "failed" | "not-checked"; reason: string }> } };
  'POST resources/{id}/reload': { path: { id: string }; answer: { reloaded: Array<{ resource: string; node: string }> } };
  'POST report': { body?: { hours?: number | undefined } | null; answer: unknown };
  'GET agents': { answer: InstalledAgents };
  'GET agents/{id}': { path: { id: string }; answer: AgentManual };
  'POST fence-devices/{id}/test': { path: { id: string }; answer: TestReport };
  'GET alerts': { answer: { alerts: Array<AlertRecipientSummary> } };
  'POST alerts/{id}/test': { path: { id: string }; answer: TestReport };
  'GET attributes': { answer: { attributes: Array<NotedAttribute> } };
  'GET incidents': { query?: { resource?: string | undefined; node?: string | undefined; since?: string | undefined; until?: string | undefined; only?: "outages" | "problems" | undefined; search?: string | undefined; limit?: number | undefined }; answer: { incidents: Array<{ id: number; level: "info" | "warning" | "error"; cause: { seq: number; at: string; lastAt: string; count: number; level: "info" | "warning" | "error"; message: string }; error: { seq: number; at: string; lastAt: string; count: number; level: "info" | "warning" | "error"; message: string } | null; ongoing: boolean; recoveredAt: string | null; outage: { services: Array<string>; startedAt: string; endedAt: string | null; downtimeMs: number | null; estimated: boolean; certain: boolean } | null; eventCount: number }> } };
  'GET incidents/{id}': { path: { id: number }; answer: { id: number; level: "info" | "warning" | "error"; cause: { seq: number; at: string; lastAt: string; count: number; level: "info" | "warning" | "error"; message: string }; error: { seq: number; at: string; lastAt: string; count: number; level: "info" | "warning" | "error"; message: string } | null; ongoing: boolean; recoveredAt: string | null; outage: { services: Array<string>; startedAt: string; endedAt: string | null; downtimeMs: number | null; estimated: boolean; certain: boolean } | null; eventCount: number; phases: Array<{ kind: "detection" | "fencing" | "link" | "outage" | "operation"; subject: string; service: string | null; operation: string | null; failed: boolean; startedAt: string; endedAt: string | null }>; steps: Array<{ seq: number; at: string; lastAt: string; count: number; level: "info" | "warning" | "error"; message: string }>; events: Array<JournalEntry> } };
  'POST nodes/{name}/failover-test': { path: { name: string }; query?: { wait?: "settled" | undefined; timeout?: string | undefined; reason?: string | undefined }; answer: CommandAnswer };
  'POST nodes/{name}/fence-measurement': { path: { name: string }; query?: { wait?: "settled" | undefined; timeout?: string | undefined; reason?: string | undefined }; body: { device: string }; answer: CommandAnswer };
  'PUT nodes/{name}/failover-test/result': { path: { name: string }; query?: { wait?: "settled" | undefined; timeout?: string | undefined; reason?: string | undefined }; body: { downtimeMs: number | null; slowest?: { kind: "fencing" | "start" | "promote"; subject: string; durationMs: number } | undefined; rejoined: boolean; failure?: string | undefined }; answer: CommandAnswer };
  'POST maintenance': { query?: { wait?: "settled" | undefined; timeout?: string | undefined; reason?: string | undefined }; body: { on: boolean; nodes?: ReadonlyArray<string> | undefined; resources?: ReadonlyArray<string> | undefined }; answer: CommandAnswer };
  'GET resources': { answer: { resources: Array<ResourceStatus> } };
  'GET resources/{id}': { path: { id: string }; answer: { id: string; settings: Record<string, unknown>; constraints: Array<string>; resources: Array<ResourceStatus>; failures: Array<FailureStatus>; placement: WhyAnswer | null; arrivals: Array<{ at: string; resource: string; from: string | null; to: string; cause: string | null }>; operations: Array<JournalEntry> } };
  'POST resources/{id}/move': { path: { id: string }; query?: { wait?: "settled" | undefined; timeout?: string | undefined; reason?: string | undefined }; body?: { node?: string | null | undefined } | null; answer: CommandAnswer };
  'POST resources/{id}/stop': { path: { id: string }; query?: { wait?: "settled" | undefined; timeout?: string | undefined; reason?: string | undefined }; answer: CommandAnswer };
  'POST resources/{id}/start': { path: { id: string }; query?: { wait?: "settled" | undefined; timeout?: string | undefined; reason?: string | undefined }; answer: CommandAnswer };
  'POST resources/{id}/restart': { path: { id: string }; query?: { wait?: "settled" | undefined; timeout?: string | undefined; reason?: string | undefined }; answer: CommandAnswer };
  'POST resources/{id}/cleanup': { path: { id: string }; query?: { wait?: "settled" | undefined; timeout?: string | undefined; reason?: string | undefined }; body?: { node?: string | null | undefined; acceptDataLoss?: boolean | undefined } | null; answer: CommandAnswer };
  'POST cleanup': { query?: { wait?: "settled" | undefined; timeout?: string | undefined; reason?: string | undefined }; body?: { node?: string | null | undefined; acceptDataLoss?: boolean | undefined } | null; answer: CommandAnswer };
  'GET resources/{id}/logs': { path: { id: string }; query?: { node?: string | undefined; since?: string | undefined; lines?: number | undefined }; answer: { lines: Array<{ at: string; node: string; resource: string; action: string; level: "info" | "warn" | "error"; message: string }>; truncated: boolean; missingNodes: Array<string> } };
  'GET drbd/layouts': { answer: { nodes: Array<{ node: string; layouts: Array<{ name: string; hosts: Array<{ address: string | null; port: number | null; nodeId: number | null; minors: Array<number> }> }> }> } };
  'GET events': { query?: { after?: number | undefined; resource?: string | undefined; node?: string | undefined; since?: string | undefined; until?: string | undefined; format?: "json" | "stream" | undefined }; answer: EventList };
  'GET configuration': { answer: CurrentConfiguration };
  'PUT configuration': { query?: { wait?: "settled" | undefined; timeout?: string | undefined; reason?: string | undefined; origin?: string | undefined; base?: number | undefined }; body: { document: string; origin?: string | undefined; base?: number | undefined }; answer: CommandAnswer };
  'POST configuration/check': { query?: { origin?: string | undefined }; body: { document: string; origin?: string | undefined }; answer: ConfigurationCheck };
  'POST configuration/plan': { query?: { origin?: string | undefined; base?: number | undefined }; body: { document: string; origin?: string | undefined; base?: number | undefined }; answer: ConfigurationPlan };
  'POST configuration/validate-all': { query?: { origin?: string | undefined; base?: number | undefined }; body: { document: string; origin?: string | undefined; base?: number | undefined }; answer: ConfigurationPlan };
  'GET configuration/versions': { answer: { versions: Array<ConfigurationRevision> } };
  'GET configuration/versions/{version}': { path: { version: number }; answer: RevisionWithDocument };
  'GET configuration/entries': { answer: { version: number; resources: Array<{ id: string; group: string; mode: "single" | "clone" | "promotable"; settings: Record<string, string>; inherited: Record<string, string> }>; fenceDevices: Array<{ id: string; group: string; mode: "single" | "clone" | "promotable"; settings: Record<string, string>; inherited: Record<string, string> }>; constraints: Array<{ text: string; value: Record<string, unknown> }>; defaults: Record<string, string>; secrets: Array<string> } };
  'POST configuration/draft': { body: { base: number; change: { noun: "resource" | "fence-device" | "node" | "alert" | "defaults" | "options"; verb: "add" | "set" | "remove"; id: string; agent?: string | undefined; set?: Record<string, string> | undefined; unset?: ReadonlyArray<string> | undefined; when?: string | undefined; group?: string | undefined; before?: string | undefined; after?: string | undefined; mode?: "single" | "clone" | "promotable" | undefined; replace?: boolean | undefined } | { noun: "constraint"; add?: string | undefined; remove?: string | undefined }; secretKeys?: ReadonlyArray<string> | undefined }; answer: { problems: Array<{ severity: "error" | "warning"; field: string; message: string; allowed: string | null; remedy: string }>; proposal: { data: { document: string; origin: string; base: number }; command: string; secrets: Record<string, string>; differences: Array<{ change: "added" | "removed" | "changed"; section: string; id: string; keys: Array<string> }>; plan: ConfigurationPlan } | null } };
  'GET configuration/versions/{version}/changes': { path: { version: number }; answer: { changes: Array<{ change: "added" | "removed" | "changed"; section: string; id: string; keys: Array<string> }> } };
  'GET secrets': { answer: { secrets: Array<{ name: string; changedAt: string | null; usedBy: Array<{ kind: "resource" | "fence-device" | "alert" | "witness"; id: string }>; missingOn: Array<string>; revision: string }> } };
  'PUT secrets/{name}': { path: { name: string }; query?: { revision?: string | undefined }; body: { value: string }; answer: { changed: boolean; usedBy: Array<{ kind: "resource" | "fence-device" | "alert" | "witness"; id: string }>; missingOn: Array<string>; advice: Array<string> } };
  'DELETE secrets/{name}': { path: { name: string }; query?: { revision?: string | undefined }; answer: { changed: boolean; usedBy: Array<{ kind: "resource" | "fence-device" | "alert" | "witness"; id: string }>; missingOn: Array<string> } };
  'POST acknowledgments/{id}': { path: { id: string }; query?: { wait?: "settled" | undefined; timeout?: string | undefined; reason?: string | undefined }; answer: CommandAnswer };
  'DELETE acknowledgments/{id}': { path: { id: string }; query?: { wait?: "settled" | undefined; timeout?: string | undefined; reason?: string | undefined }; answer: CommandAnswer };
  'POST simulate': { body: { assume: ReadonlyArray<string>; failures: ReadonlyArray<string>; fencingFails: ReadonlyArray<string>; run: boolean; at?: string | undefined }; answer: Simulation };
  'POST plan': { body: { type: "standby"; nodes: ReadonlyArray<string> | "all"; stopServices: boolean } | { type: "unstandby"; nodes: ReadonlyArray<string> | "all" } | { type: "move"; resource: string; node: string | null } | { type: "maintenance"; begins: boolean; nodes: ReadonlyArray<string>; resources: ReadonlyArray<string> } | { type: "stop"; resource: string } | { type: "start"; resource: string } | { type: "restart"; resource: string } | { type: "cleanup"; acceptDataLoss?: boolean | undefined; skipsFenceDevices?: true | undefined; resource: string | null; node: string | null } | { type: "fence"; node: string; confirm: string } | { type: "power-on"; node: string; device?: string | undefined } | { type: "recover"; confirm: ReadonlyArray<string> }; answer: { changes: Array<{ sentence: string; interrupts: boolean; actions: Array<string> | null }>; blocked: Array<{ resource: string; sentence: string }>; uncertainty: string | null; removedAddresses: Array<string> } };
  'POST plan/refusals': { body: { commands: ReadonlyArray<{ type: "standby"; nodes: ReadonlyArray<string> | "all"; stopServices: boolean } | { type: "unstandby"; nodes: ReadonlyArray<string> | "all" } | { type: "move"; resource: string; node: string | null } | { type: "maintenance"; begins: boolean; nodes: ReadonlyArray<string>; resources: ReadonlyArray<string> } | { type: "stop"; resource: string } | { type: "start"; resource: string } | { type: "restart"; resource: string } | { type: "cleanup"; acceptDataLoss?: boolean | undefined; skipsFenceDevices?: true | undefined; resource: string | null; node: string | null } | { type: "fence"; node: string; confirm: string } | { type: "power-on"; node: string; device?: string | undefined } | { type: "recover"; confirm: ReadonlyArray<string> }> }; answer: { refusals: Array<{ code: string; message: string; remedy: string } | null> } };
  'GET resources/{id}/why': { path: { id: string }; answer: WhyAnswer };
  'GET resources/{id}/why-not': { path: { id: string }; query: { node: string; role?: "Promoted" | undefined }; answer: WhyNotAnswer };
  'POST what-if': { body: { assume: ReadonlyArray<string> }; answer: WhatIfAnswer };
  'POST daemon/stop': { query?: { wait?: "settled" | undefined; timeout?: string | undefined; reason?: string | undefined }; body?: { stopServices?: boolean | undefined } | null; answer: CommandAnswer };
  'POST announce-restart': { query?: { wait?: "settled" | undefined; timeout?: string | undefined; reason?: string | undefined }; body: { withinMs: number }; answer: CommandAnswer };
  'GET certificate': { answer: CertificateView };
  'PUT certificate': { query?: { scope?: "cluster" | "node" | undefined }; body: { keyPem: string; certificatePem: string }; answer: { changed: boolean; missingOn: Array<string>; fingerprint: string | null; startsAt: string | null; expiresAt: string | null; authority: string | null; node: { issuer: "cluster" | "site"; fingerprint: string } | null; address: string | null; names: Array<string> } };
  'DELETE certificate': { query?: { scope?: "cluster" | "node" | undefined }; answer: { changed: boolean; missingOn: Array<string>; fingerprint: string | null; startsAt: string | null; expiresAt: string | null; authority: string | null; node: { issuer: "cluster" | "site"; fingerprint: string } | null; address: string | null; names: Array<string> } };
  'GET ring': { answer: RingView };
  'POST ring/rotate-key': { answer: RingReport };
  'POST ring/reload': { answer: RingReport };
  'PUT ring/expected-votes': { body: { votes: number }; answer: ExpectedVotes };
  'GET registry': { query?: { prefix?: string | undefined }; answer: { entries: Array<RegistryEntry> } };
  'GET registry/{key}': { path: { key: string }; answer: RegistryEntry };
  'PUT registry/{key}': { path: { key: string }; body: { type: "i8" | "u8" | "i16" | "u16" | "i32" | "u32" | "i64" | "u64" | "flt" | "dbl" | "str" | "bin" | "bool"; value: string | number | boolean }; answer: { changed: boolean; key: string; type: "i8" | "u8" | "i16" | "u16" | "i32" | "u32" | "i64" | "u64" | "flt" | "dbl" | "str" | "bin" | "bool"; value: string | number | boolean } };
  'DELETE registry/{key}': { path: { key: string }; answer: null };
  'POST registry/{key}/increment': { path: { key: string }; body: { by: number }; answer: RegistryEntry };
  'GET status/trends': { answer: { samples: Array<ClusterSample> } };
  'GET ring/trends': { answer: { links: Array<LinkTrend> } };
  'GET tokens': { answer: { tokens: Array<TokenSummary>; missingNodes: Array<string> } };
  'POST tokens': { body: { name: string; role: "viewer" | "operator" | "administrator"; user?: string | undefined; expiresIn?: string | undefined }; answer: CreatedToken };
  'DELETE tokens/{name}': { path: { name: string }; query?: { revision?: string | undefined }; answer: { changed: boolean; name: string | null } };
  'POST session': { body: { name?: string | undefined; password?: string | undefined; code?: string | undefined }; answer: CreatedSession };
  'GET session': { answer: SessionView };
  'DELETE session': { answer: null };
  'POST session/codes': { body?: { name?: string | undefined } | null; answer: SignInCode };
  'PUT session/password': { body: { old: string; new: string }; answer: { token: string; name: string; role: "viewer" | "operator" | "administrator"; expiresAt: string; advice: Array<string> } };
  'GET users': { answer: { users: Array<User> } };
  'PUT users/{name}': { path: { name: string }; query?: { wait?: "settled" | undefined; timeout?: string | undefined; reason?: string | undefined; revision?: string | undefined }; body: { password?: string | undefined; role?: "viewer" | "operator" | "administrator" | undefined; createOnly?: boolean | undefined }; answer: CommandAnswer };
  'DELETE users/{name}': { path: { name: string }; query?: { wait?: "settled" | undefined; timeout?: string | undefined; reason?: string | undefined; revision?: string | undefined }; answer: CommandAnswer };
  'DELETE users/{name}/sessions': { path: { name: string }; query?: { wait?: "settled" | undefined; timeout?: string | undefined; reason?: string | undefined; revision?: string | undefined }; answer: CommandAnswer };
  'GET audit': { query?: { user?: string | undefined; since?: string | undefined; until?: string | undefined; failed?: boolean | undefined; limit?: number | undefined }; answer: { records: Array<{ id: string; at: string; node: string; user: string | null; credential: { kind: string; id: string } | null; address: string | null; action: string; object: Record<string, string>; result: string; count: number }>; truncated: boolean; missingNodes: Array<string> } };
  'POST audit': { body: { action: "backup" | "prepareWitness" | "rotateKey" | "reloadFiles" | "expectVotes"; result: string }; answer: null };
  'GET invitations': { answer: { invitations: Array<InvitationSummary> } };
  'POST invitations': { query?: { replaces?: string | undefined }; answer: CreatedInvitation };
  'DELETE invitations/{id}': { path: { id: string }; answer: { changed: boolean; name: string | null } };
  'POST join/preview': { body: { name: string; addresses: ReadonlyArray<string>; links?: ReadonlyArray<string> | undefined }; answer: { document: string; replaces: string | null; paths: Array<string> } };
  'POST join': { body: { name: string; addresses: ReadonlyArray<string>; links?: ReadonlyArray<string> | undefined }; answer: NodeFiles };
  'POST handover/steps': { body: { step: "inspect" | "begin" | "swap-handlers" | "set-drbd-fencing" | "stop-pacemaker" | "stop-corosync" | "end-handover" | "start-pacemaker" | "restore-files" | "end-undo"; volumes?: ReadonlyArray<string> | undefined }; answer: { nodes: Array<{ node: string; state: { begun: boolean; pacemaker: "stopped" | "maintenance" | "managing"; pacemakerInstalled: boolean; units: Array<string>; dependents: Array<string>; filesToEdit: Array<string>; handlers: Array<{ volume: string; path: string; kind: string; needs: string | null }>; stockHandler: string; weakVolumes: Array<string>; manualVolumes: Array<string>; unsupportedDrbd: Array<{ name: string; feature: "third-host" | "quorum" }>; unrestorableFiles: Array<string> } | null }> } };
  'POST handover/plan': { body: { document: string; base: number }; answer: ConfigurationPlan };
  'POST handover/claims': { query?: { wait?: "settled" | undefined; timeout?: string | undefined; reason?: string | undefined }; body: { resource: string; node: string }; answer: CommandAnswer };
  'POST handover': { query?: { wait?: "settled" | undefined; timeout?: string | undefined; reason?: string | undefined }; body: { document: string; base: number }; answer: CommandAnswer };
}
type StatusView = {
  cluster: string;
  seenBy: string;
  at: string;
  verdict: ClusterVerdict;
  services: Array<ServiceStatus>;
  manager: { state: "dc" | "member" | "joining" | "refused" | "down"; reason: string };
  quorum: { quorate: boolean; votes: number; expectedVotes: number; twoNode: boolean; waitingFor: Array<string>; reason: string };
  dc: string | null;
  settled: boolean;
  configuration: { version: number; digest: string; author: string };
  requiredFeatureLevel: number | null;
  observing: { mayEnd: boolean } | null;
  overrides: Array<Override>;
  fencing: FencingStatus;
  witness: WitnessStatus | null;
  nodes: Array<NodeStatus>;
  resources: Array<ResourceStatus>;
  replicas: Array<ReplicaStatus>;
  databases: Array<DatabaseStatus>;
  takeoverGaps: Array<TakeoverGap> | null;
  lastFailoverTest: FailoverTestResult | null;
  failures: Array<FailureStatus>;
  lastEvent: number;
};
type ClusterVerdict = {
  state: "healthy" | "degraded" | "no-redundancy" | "down" | "unknown" | "stopped" | "maintenance";
  severity: "ok" | "warning" | "critical" | "unknown";
  headline: string;
  takeover: string | null;
  problems: Array<{ id: string; state: "healthy" | "degraded" | "no-redundancy" | "down" | "unknown" | "stopped" | "maintenance"; severity: "ok" | "warning" | "critical" | "unknown"; code: string | null; summary: string; cause: string | null; countdown: { label: string; endsAt: string } | null; nextStep: { text: string; steps: Array<{ text: string; commands: Array<{ line: string; hosts: Array<string> }> }>; action: { type: "start" | "restart" | "cleanup" | "unstandby" | "power-on" | "fence" | "end-maintenance" | "test-fencing" | "recover" | "explain"; resource: string | null; node: string | null } | null } | null; details: string | null; services: Array<string>; nodes: Array<string>; failure: { resource: string; node: string; operation: string } | null; acknowledgeable: boolean; acknowledgment: { by: string; reason: string; at: string } | null }>;
};
type ServiceStatus = {
  id: string;
  state: "healthy" | "degraded" | "no-redundancy" | "down" | "unknown" | "stopped" | "maintenance";
  severity: "ok" | "warning" | "critical" | "unknown";
  resources: Array<string>;
  dependencies: Array<string>;
  nodes: Array<string>;
  addresses: Array<string>;
  since: string | null;
  failCount: number;
  takeoverNode: string | null;
  cause: string | null;
  nextStep: { text: string; steps: Array<{ text: string; commands: Array<{ line: string; hosts: Array<string> }> }>; action: { type: "start" | "restart" | "cleanup" | "unstandby" | "power-on" | "fence" | "end-maintenance" | "test-fencing" | "recover" | "explain"; resource: string | null; node: string | null } | null } | null;
};
type NodeStatus = {
  name: string;
  id: number;
  version: string | null;
  state: "online" | "standby" | "joining" | "lost" | "fencing" | "fenced" | "left" | "never-seen";
  standby: boolean;
  unfit: boolean;
  dc: boolean;
  links: Array<LinkStatus>;
  downLinks: Array<{ link: number; peer: string }>;
  pending: string | null;
};
type NodeState = "online" | "standby" | "joining" | "lost" | "fencing" | "fenced" | "left" | "never-seen";
type LinkStatus = {
  peer: string;
  link: number;
  localAddress: string;
  peerAddress: string;
  state: "up" | "down";
  changedMsAgo: number;
  roundTripUs: number | null;
  flaps: number;
  heardMsAgo: number;
  repliedMsAgo: number | null;
  unansweredMs: number | null;
  localProblem: string | null;
  multicast: { group: string; state: "active" | "unverified" | "failed" | "disabled-on-peer" } | null;
};
type InstanceStatus = {
  id: string;
  node: string;
  role: "Started" | "Unpromoted" | "Promoted";
  failed: boolean;
};
type FailoverTestResult = {
  node: string;
  at: string;
  downtimeMs: number | null;
  rejoined: boolean;
  failure: string | null;
};
type WitnessStatus = {
  backend: string;
  url: string;
  state: "ready" | "changing" | "degraded" | "disarmed" | "alone" | "blocked";
  reason: string;
  arbiter: "witness" | "casting-vote" | "fencing";
  castingVote: string | null;
  identity: string;
  generation: number;
  recorded: Array<string>;
  nodes: Array<{ name: string; problem: string | null; watchdog: { armed: boolean; driver: string | null; timeoutMs: number | null; tested: boolean; error: string | null } | null; takeoverMs: number | null }>;
};
type ResourceStatus = {
  id: string;
  agent: string;
  group: string | null;
  state: "started" | "stopped" | "starting" | "stopping" | "failed" | "blocked" | "maintenance" | "unknown";
  managed: boolean;
  node: string | null;
  since: string | null;
  activeOn: Array<string>;
  instances: Array<InstanceStatus> | null;
  lastSeen: Array<InstanceStatus>;
  operation: { name: string; node: string; migration: { source: string; target: string } | null } | null;
  failCounts: Record<string, number>;
  detection: { kind: "kernel-event" } | { kind: "monitor"; intervalMs: number } | { kind: "suspended" } | null;
  implementation: { kind: "built-in" } | { kind: "script"; cause: string } | null;
  why: string;
};
type ResourceState = "started" | "stopped" | "starting" | "stopping" | "failed" | "blocked" | "maintenance" | "unknown";
type TakeoverGap = {
  node: string;
  resources: Array<string>;
  why: string;
  uncertain: boolean;
};
type FencingStatus = {
  enabled: boolean;
  devices: Array<{ id: string; agent: string; targets: Array<string>; state: "unknown" | "working" | "failing"; lastOffMs: number | null }>;
  delay: { ms: number; origin: string; except: Array<string> };
  pending: Array<{ target: string; attempt: number; state: "delayed" | "running" | "retrying" | "no-device" | "self-fencing"; reason: string; lastError: string | null }>;
};
type ReplicaStatus = {
  resource: string;
  node: string;
  disk: string;
  peerDisk: string | null;
  outdated: boolean;
  connection: string;
  donePercent: number | null;
  paused: boolean;
  verifying: boolean;
  differingKib: number;
  frozen: boolean;
};
type DatabaseCopyStatus = {
  node: string;
  state: "primary" | "current" | "catching-up" | "broken" | "rebuilding" | "held" | "outdated" | "stopped" | "unknown";
  dataPresent: boolean | null;
  empty: boolean;
  description: string | null;
  lagMs: number | null;
  error: string | null;
  rebuild: { running: boolean; copiedBytes: number; totalBytes: number; error: string | null; formerDirectory: string | null } | null;
};
type DatabaseStatus = {
  resource: string;
  primary: string | null;
  commitsWait: boolean;
  copies: Array<DatabaseCopyStatus>;
};
type FailureStatus = {
  resource: string;
  node: string;
  operation: string;
  exitCode: number | null;
  reason: string;
  at: string;
};
type Override = {
  kind: "maintenance" | "stop" | "promotion";
  node: string | null;
  resource: string | null;
  at: string;
  by: string;
  reason: string;
};
type RingView = contract.RingReading;
type RingReport = {
  done: Array<string>;
};
type RegistryEntry = contract.RegistryEntry;
type ExpectedVotes = {
  changed: boolean;
  votes: number;
  committed: boolean;
};
type JournalKind = "node-joined" | "node-lost" | "node-left" | "shutdown-failed" | "node-unfit" | "node-fit" | "link-down" | "link-up" | "network" | "quorum" | "dc" | "fencing-delayed" | "fencing-started" | "fencing-succeeded" | "fencing-failed" | "powered-on" | "power-on-failed" | "unfencing-succeeded" | "unfencing-failed" | "transition-started" | "operation-started" | "operation-finished" | "operation-failed" | "failure" | "retry" | "launch-failed" | "launch-recovered" | "multiple-active" | "failover" | "service-down" | "service-back" | "outage" | "problem" | "problem-resolved" | "witness" | "settled" | "configuration" | "command" | "attribute" | "data" | "divergence" | string;
type JournalEntry = contract.JournalEntry;
type UnconfirmedNode = {
  name: string;
  how: string;
  at: string | null;
  addresses: Array<string>;
  answers: string | null;
  mayRun: Array<string>;
};
type Recovery = {
  seenBy: string;
  at: string;
  blockedBy: string | null;
  absent: Array<UnconfirmedNode>;
  needsRoot: boolean;
  lastRan: Array<{ resource: string; node: string }>;
  disks: Array<{ node: string; version: number; decidedWith: Array<string>; lastEventAt: string | null }>;
  risk: string | null;
};
type HostFinding = {
  kind: string;
  severity: "fault" | "warning" | "hint";
  nodes: Array<string>;
  message: string;
  remedy: string;
  commands: Array<{ node: string; command: string }>;
};
type Examination = {
  at: string;
  seenBy: string;
  nodes: Array<string>;
  findings: Array<HostFinding>;
  passed: Array<string>;
};
type InstalledAgents = {
  resourceAgents: Array<string>;
  fenceAgents: Array<string>;
};
type AgentManual = {
  agent: string;
  description: string;
  parameters: Array<{ name: string; description: string; longDescription: string; type: "string" | "integer" | "boolean" | "select" | "duration"; secret: boolean; required: boolean; defaultValue: string | null; values: Array<string> }>;
  actions: Array<{ name: string; timeout: string; interval: string }>;
};
type AlertRecipientSummary = {
  id: string;
  to: string;
  events: Array<string>;
};
type TestReport = {
  works: boolean;
  attempts: Array<{ works: boolean; message: string }>;
};
type CommandAcceptance = {
  seq: number;
  version: number;
  summary: string;
  mustShutDown: boolean;
  interruptsServices: boolean;
};
type CommandOutcome = {
  settled: boolean;
  errors: Array<{ kind: "fencing" | "not-stopped" | "not-running" | "not-restarted" | "not-moved" | "not-powered-on"; node: string | null; resources: Array<string>; message: string }>;
  moved: Array<{ resource: string; from: string | null; to: string | null; promotion: boolean; removed: boolean }>;
  restarted: Array<{ resource: string; on: string }>;
  blocked: Array<{ resource: string; why: string; wasBefore: boolean }>;
  incidents: Array<{ resource: string; message: string }>;
};
type ConfigurationCheck = {
  valid: boolean;
  featureLevel: number | null;
  problems: Array<ConfigurationProblem>;
};
type ConfigurationProblem = {
  severity: "error" | "warning";
  code: string;
  line: number;
  column: number;
  message: string;
  allowed: string | null;
  remedy: string;
  command: string | null;
  rendered: string;
};
type ConfigurationRevision = {
  version: number;
  at: string;
  by: string;
  reason: string;
  origin: string;
};
type RevisionWithDocument = {
  version: number;
  at: string;
  by: string;
  reason: string;
  origin: string;
  document: string;
};
type ConfigurationPlan = {
  changed: boolean | null;
  version: number;
  check: ConfigurationCheck;
  refusal: { code: string; message: string; remedy: string } | null;
  consequences: { changes: Array<{ sentence: string; interrupts: boolean; actions: Array<string> | null }>; blocked: Array<{ resource: string; sentence: string }>; uncertainty: string | null; removedAddresses: Array<string> } | null;
  restartKeys: Array<string>;
  validated: Array<string> | null;
  unvalidated: Array<string> | null;
};
type CandidateReasons = {
  node: string;
  verdict: "chosen" | "possible" | "forbidden" | "unavailable";
  score: number;
  parts: Array<{ kind: string; source: string; score: number; sentence: string }>;
  lostBecause: string | null;
};
type WhyAnswer = contract.WhyAnswer;
type WhyNotAnswer = contract.WhyNotAnswer;
type WhatIfAnswer = contract.WhatIfAnswer;
type Simulation = contract.Simulation;
type CommandAnswer = {
  changed: boolean;
  acceptance: CommandAcceptance;
  outcome: CommandOutcome | null;
  advice: Array<string>;
};
type EventList = {
  oldest: number;
  missed: boolean;
  events: Array<JournalEntry>;
};
type CurrentConfiguration = {
  version: number;
  digest: string;
  document: string;
};
type TokenSummary = {
  name: string;
  user: string;
  role: "viewer" | "operator" | "administrator";
  createdAt: string;
  expiresAt: string | null;
  revision: string;
  lastUsedAt: string | null;
};
type CreatedToken = {
  changed: boolean;
  name: string;
  user: string;
  role: "viewer" | "operator" | "administrator";
  createdAt: string;
  expiresAt: string | null;
  revision: string;
  token: string;
};
type CreatedInvitation = {
  id: string;
  invitation: string;
  expiresAt: string;
  replaces: string | null;
};
type InvitationSummary = {
  id: string;
  user: string;
  expiresAt: string;
  node: string | null;
  replaces: string | null;
};
type User = {
  name: string;
  role: "viewer" | "operator" | "administrator";
  passwordSet: boolean;
  createdBy: string | null;
  revision: string;
};
type CreatedSession = {
  token: string;
  name: string;
  role: "viewer" | "operator" | "administrator";
  expiresAt: string;
};
type SessionView = {
  name: string;
  role: "viewer" | "operator" | "administrator";
  expiresAt: string | null;
};
type SignInCode = {
  code: string;
  user: string;
  expiresAt: string;
};
type NodeFiles = {
  cluster: string;
  document: string;
  keyFile: string;
  key: string;
  secrets: Record<string, string>;
};
type CertificateView = {
  fingerprint: string | null;
  startsAt: string | null;
  expiresAt: string | null;
  authority: string | null;
  node: { issuer: "cluster" | "site"; fingerprint: string } | null;
  address: string | null;
  names: Array<string>;
};
type PeerView = {
  node: string;
  status: StatusView | null;
  reason: string | null;
};
type ClusterSample = {
  nodesOnline: number;
  resourcesStarted: number;
  failures: number;
};
type LinkTrend = {
  peer: string;
  link: number;
  roundTripUs: Array<number | null>;
};
type NotedAttribute = {
  node: string;
  name: string;
  value: string;
};
type Health = {
  status: "ok";
};
type Problem = {
  type: string;
  title: string;
  status: number;
  detail: string;
  instance: string;
  code: string;
  remedy: string;
  data: Record<string, string | number | boolean | null | Array<string>>;
};

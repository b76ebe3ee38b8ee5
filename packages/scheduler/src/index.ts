/** The public API of the scheduler, a pure function that computes a plan and its explanations from a cluster model. */

export { parseXml } from './cib/parse-xml.ts';
export { type ReadCibOptions, readCib } from './cib/read-cib.ts';
export { readDate } from './cib/read-rules.ts';
export type { XmlElement } from './cib/xml-tree.ts';
export { assume } from './explain/assumption.ts';
export { type Consequences, consequences } from './explain/consequences.ts';
export { failureWords, noTakeoverWords, placementWords } from './explain/placement-words.ts';
export type {
  ActionReason,
  CandidateReasons,
  MemberReasons,
  ScorePart,
  WhatIfAnswer,
  WhyAnswer,
  WhyNotAnswer,
} from './explain/reasons.ts';
export {
  type SimulatedAction,
  type SimulatedScore,
  type SimulatedTransition,
  type Simulation,
  type SimulationInput,
  simulate,
} from './explain/simulate.ts';
export { whatIf } from './explain/what-if.ts';
export { why, whyNot } from './explain/why.ts';
export { intervalWords, operationWords, reasonWords } from './explain/words.ts';
export type { EndedOperation, FailureSelection, OperationHistory, RecordingRules } from './history/record-result.ts';
export type { ResultMeaning } from './history/result.ts';
export type { ClusterModel, FenceDeviceModel, FencingLevel, OverrideModel } from './model/cluster-model.ts';
export type {
  ColocationConstraint,
  ColocationSetConstraint,
  ConstraintRole,
  ConstraintsModel,
  LocationConstraint,
  LocationRule,
  OrderConstraint,
  OrderedOperation,
  OrderKind,
  OrderSetConstraint,
  ResourceSet,
  TicketConstraint,
  TicketModel,
} from './model/constraint.ts';
export type {
  FailCount,
  InFlightAction,
  OperationRecord,
  ParameterDigests,
  RecordStatus,
  ResourceHistory,
} from './model/history.ts';
export type { NodeKind, NodeModel, NodePresence } from './model/node.ts';
export type { OnFail } from './model/on-fail.ts';
export type { ClusterOptions, NodeHealthStrategy, NoQuorumPolicy, PlacementStrategy } from './model/options.ts';
export type {
  CloneModel,
  ConditionalMeta,
  GroupModel,
  MetaAttributes,
  OperationModel,
  Parameters,
  PrimitiveModel,
  ResourceAgent,
  ResourceModel,
  Role,
} from './model/resource.ts';
export type { Condition } from './model/rule.ts';
export { addScores, formatScore, parseScore } from './model/score.ts';
export { withSharedNames } from './model/shared-names.ts';
export type {
  ActionKind,
  AssignedRole,
  Assignment,
  Candidate,
  GraphAction,
  GraphEdge,
  NodeVerdict,
  ResourceAssignment,
  Schedule,
  ScoreContribution,
  SummaryEntry,
  SummaryVerb,
  TransitionGraph,
} from './plan/schedule.ts';
export * from './replay/index.ts';
export type { PresentFailure, ResourceActivity } from './replay/resource-activity.ts';
export { parseIntervalMs } from './rules/calendar.ts';
export { type ConditionReading, conditionText, readCondition } from './rules/condition-text.ts';
export { isKnownTimeZone, utcOffsetMs } from './rules/time-zone.ts';
export { schedule } from './schedule.ts';
export { type Applied, type ApplyOptions, applyPlan, type Execution } from './simulate/apply-plan.ts';
export { inject } from './simulate/inject.ts';
export type { InjectedNodeState, Injection } from './simulate/injection.ts';
export { withMaskedDigests } from './simulate/mask-digests.ts';
export { type Round, type Settled, settle } from './simulate/settle.ts';
export { withPresentSettings } from './state/present-settings.ts';
export type {
  ClusterStatus,
  CollectiveStatus,
  DescribedNode,
  DescribedResource,
  InstancesStatus,
  PrimitiveStatus,
} from './status/cluster-status.ts';
export { describeStatus } from './status/describe-status.ts';

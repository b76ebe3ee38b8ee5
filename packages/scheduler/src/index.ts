/** The public API of the scheduler, a pure function that computes a plan and its explanations from a cluster model. */

export { parseXml } from './cib/parse-xml.ts';
export { type Cib, type FencingLevel, readCib } from './cib/read-cib.ts';
export { readDate } from './cib/read-rules.ts';
export type { XmlElement } from './cib/xml-tree.ts';
export {
  type AssumedEdit,
  type AssumedEvent,
  type Assumptions,
  isReplacedBy,
  readAssumptions,
} from './explain/assumption.ts';
export { attributeScores } from './explain/attribute-scores.ts';
export { type Consequences, consequences, type Planned } from './explain/consequences.ts';
export { attributesSet } from './explain/diagnosis/attribute-sources.ts';
export { isLeftByMove } from './explain/diagnosis/locations.ts';
export { failureWords, noTakeoverWords, placementWords } from './explain/placement-words.ts';
export { type Faults, modelPredictor, type Predictor } from './explain/predictor.ts';
export type * from './explain/reasons.ts';
export * from './explain/simulate.ts';
export { whatIf } from './explain/what-if.ts';
export { rootCause, why, whyNot } from './explain/why.ts';
export { configuredIntervalMs, operationWords, reasonWords } from './explain/words.ts';
export type { EndedOperation, FailureSelection, OperationHistory, RecordingRules } from './history/record-result.ts';
export type { ResultMeaning } from './history/result-meaning.ts';
export type { ClusterModel, FenceDeviceModel, OverrideModel } from './model/cluster-model.ts';
export type * from './model/constraint.ts';
export type * from './model/history.ts';
export type { NodeModel, NodePresence } from './model/node.ts';
export type { OnFail } from './model/on-fail.ts';
export type { ClusterOptions, NodeHealthStrategy, NoQuorumPolicy, PlacementStrategy } from './model/options.ts';
export type * from './model/resource.ts';
export { primitivesIn } from './model/resource-tree.ts';
export type { Condition } from './model/rule.ts';
export { addScores, formatScore, parseScore } from './model/score.ts';
export { setsPromotionScores } from './model/scoring-agents.ts';
export { inherit, RESOURCE_DEFAULTS, type ResourceSettings, type Settings } from './model/settings.ts';
export { uncleanNodes } from './observe/observe.ts';
export type { PresentFailure, ResourceActivity } from './observe/resource-activity.ts';
export type * from './plan/comparison.ts';
export { type MoveForRoom, movesForRoom } from './plan/lookups.ts';
export type * from './plan/schedule.ts';
export * from './replay.ts';
export { parseIntervalMs } from './rules/calendar.ts';
export { type ConditionReading, conditionText, readCondition } from './rules/condition-text.ts';
export { isKnownTimeZone, utcOffsetMs } from './rules/time-zone.ts';
export { schedule } from './schedule.ts';
export { metaAttributes, readFlag, settingsIn } from './settings/meta-attributes.ts';
export { withPresentSettings } from './settings/present-settings.ts';
export { type Applied, type ApplyOptions, applyPlan, type Execution } from './simulate/apply-plan.ts';
export { inject } from './simulate/inject.ts';
export type { InjectedNodeState, Injection, OperationOutcome } from './simulate/injection.ts';
export { withMaskedDigests } from './simulate/mask-digests.ts';
export { hasWork, type Round, type Settled, settle } from './simulate/settle.ts';

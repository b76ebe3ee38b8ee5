export { type AgentName, listedAgents, parseAgentName, probeDaemons, systemdUnit } from './agent-name.ts';
export { AssertionFailure, assert, assertNever } from './assert.ts';
export * from './device-host-names.ts';
export {
  describeDuration,
  describeRoundTrip,
  durationInWords,
  formatDuration,
  parseDurationMs,
} from './duration.ts';
export { ERROR_CATALOGUE, type NyxErrorCode } from './errors/catalogue.ts';
export type { ErrorDescription } from './errors/error-description.ts';
export * from './errors/nyx-error.ts';
export * from './identifiers.ts';
export { indexBy } from './index-by.ts';
export { instructionsOf, paragraphsOf, spansOf, stepsOf, withoutCommandMarks } from './language/commands.ts';
export {
  forAnyReader,
  forPrograms,
  inEnglish,
  keepCommandMarks,
  keepMessagesAsData,
  keepsCommandMarks,
  type MessageLanguage,
  marked,
  selectedLanguage,
  t,
  toEnglish,
  translated,
  translatedResponse,
  truncated,
} from './language/message.ts';
export {
  capitalized,
  inParagraphs,
  inSteps,
  joinClauses,
  joinSentences,
  listed,
  listedInFull,
  withoutPeriod,
  withPeriod,
} from './listed.ts';
export { codePointName, firstLookAlike } from './look-alikes.ts';
export { memoized } from './memoized.ts';
export { misspelledWord, nearestWord } from './nearest.ts';
export { hasNewerFormat } from './newer-format.ts';
export { type Log, type LogLevel, type MonotonicClock, type Random, silentLog, type WallClock } from './ports.ts';
export { printable, printableMessage, quoted, shellWord, withoutArrows } from './printable.ts';
export { RecentResults } from './recent-results.ts';
export { type ResponseReport, ResponseTracker } from './response-tracker.ts';
export { type Exposure, restrictAccess } from './secrets/exposure.ts';
export { KnownSecrets, replaceMatches } from './secrets/known-secrets.ts';
export * from './secrets/recognition.ts';
export { shared } from './shared.ts';
export { decodeText, notUtf8 } from './text.ts';
export { within } from './within.ts';

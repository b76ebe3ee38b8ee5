/** Translates the messages in a JSON value that was built before its reader was known. */
import { selectedLanguage, translated } from './message.ts';

/** The fields of responses that hold a message, or a list of messages. */
const MESSAGE_FIELDS = new Set([
  'answers',
  'blockedBy',
  'cause',
  'detail',
  'error',
  'exitReason',
  'headline',
  'how',
  'lastError',
  'message',
  'origin',
  'passed',
  'pending',
  'reason',
  'remarks',
  'remedy',
  'risk',
  'sentence',
  'summary',
  'problem',
  'why',
  'assumed',
  'detection',
  'witness',
]);
/** The fields whose content is for programs, or is named by the operator. */
const DATA_FIELDS = new Set(['attributes', 'data', 'meta', 'object', 'parameters', 'params', 'settings']);

function translateField(value: unknown, field: string): unknown {
  if (typeof value === 'string') return MESSAGE_FIELDS.has(field) ? translated(value) : value;
  if (typeof value !== 'object' || value === null || DATA_FIELDS.has(field)) return value;
  if (Array.isArray(value)) return value.map((each) => translateField(each, field));
  return Object.fromEntries(Object.entries(value).map(([name, each]) => [name, translateField(each, name)]));
}

/** Returns a response with its English messages in the selected language. `response` is not modified. */
export const translatedResponse = <Response>(response: Response): Response =>
  selectedLanguage() === 'en' ? response : (translateField(response, '') as Response);

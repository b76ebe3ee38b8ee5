/** Bounds the cost of parsing a JSON body. One megabyte of `{},` becomes tens of megabytes of objects in the manager. */
import { NyxError, t } from '@nyx/foundation';

/** Only a configuration makes a body large, and that is a single string. */
const ENTRIES_MAX = 8192;

/** Throws `NYX_API_INVALID_REQUEST` if the text has too many entries at all depths together. The text may be invalid JSON. */
export function refuseManyEntries(json: string): void {
  let entries = 0;
  let isInString = false;
  for (let index = 0; index < json.length; index++) {
    const character = json[index];
    if (character === '"') isInString = !isInString;
    else if (character === '\\') index++;
    else if (!isInString && (character === ',' || character === '[' || character === '{')) entries++;
    if (entries > ENTRIES_MAX)
      throw new NyxError('NYX_API_INVALID_REQUEST', t`The body has more than ${ENTRIES_MAX} keys or entries.`);
  }
}

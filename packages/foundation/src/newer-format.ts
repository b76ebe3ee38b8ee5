/** Recognizes a file of a later release. Unlike a damaged file, it must not be replaced, because that release may return. */

/** True if `json` is an object whose `format` or `formatVersion` is a number above `supported`. */
export function hasNewerFormat(json: string, supported: number): boolean {
  try {
    const { format, formatVersion = format } = JSON.parse(json);
    return typeof formatVersion === 'number' && formatVersion > supported;
  } catch {
    return false;
  }
}

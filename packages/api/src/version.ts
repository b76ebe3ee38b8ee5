/** The Nyx version that the API and its clients report. A test checks that it matches the root package.json. */
export const VERSION = '0.2.0';

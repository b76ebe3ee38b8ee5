/** Recognizes the software watchdog. It is apart from the schemas, so that `nyxctl status` does not load them. */

/** Whether a watchdog driver, given by its module name or its identity, is the kernel's software watchdog. */
export const isSoftdog = (driver: string | null): boolean => driver === 'softdog' || driver === 'Software Watchdog';

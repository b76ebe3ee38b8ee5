/** Locates this package's scripts. This file is directly in `src`, so that the same relative path holds for the bundle. */
import { fileURLToPath } from 'node:url';

export const CALL_IPMITOOL = fileURLToPath(new URL('../programs/call-ipmitool', import.meta.url));

/** The directory of the OCF scripts that come with Nyx, such as `ocf:nyx:pgsqlms`. */
export const NYX_OCF_SCRIPTS = fileURLToPath(new URL('../programs/ocf', import.meta.url));

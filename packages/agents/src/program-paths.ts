/** Locates this package's scripts. This file is directly in `src`, so that the same relative path holds for the bundle. */
import { fileURLToPath } from 'node:url';

export const CALL_IPMITOOL = fileURLToPath(new URL('../programs/call-ipmitool', import.meta.url));

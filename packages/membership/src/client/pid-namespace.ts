/** Identifies the PID namespace of this process, outside of which its PID names another process (namespaces(7)). */
import { readlinkSync } from 'node:fs';

/** Returns a text such as `pid:[4026531836]`, or an empty text without `/proc`. */
export function ownPidNamespace(): string {
  try {
    return readlinkSync('/proc/self/ns/pid');
  } catch {
    return '';
  }
}

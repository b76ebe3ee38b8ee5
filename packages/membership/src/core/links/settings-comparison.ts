/**
 * Compares the local settings of two nodes and describes the differences.
 *
 * Nodes with different node lists or quorum settings cannot safely form a ring. They reject each other, and both report which
 * settings differ.
 */
import { t } from '@nyx/foundation';

const DIFFERENCES_SHOWN = 3;

/** Returns a canonical serialization of the settings: equal settings give equal strings. */
export function settingsText(settings: Readonly<Record<string, string>>): string {
  const entries = Object.entries(settings).sort(([a], [b]) => (a < b ? -1 : 1));
  return JSON.stringify(entries);
}

/** Rejection reason for a peer that does not list this node. */
export const notListedReason = (): string => t`the peer does not have this node in its node list`;

/** Returns one sentence with both values of each differing setting, or an empty string if none differs. */
export function describeDifferences(
  own: Readonly<Record<string, string>>,
  other: ReadonlyMap<string, string>,
  otherName: string,
): string {
  const names = [...new Set([...Object.keys(own), ...other.keys()])].sort();
  const differing = names.filter((name) => own[name] !== other.get(name));
  const described = differing
    .slice(0, DIFFERENCES_SHOWN)
    .map((name) => t`${name} is ${own[name] ?? 'not set'} here and ${other.get(name) ?? 'not set'} on ${otherName}`);
  if (differing.length > DIFFERENCES_SHOWN)
    described.push(t`and ${differing.length - DIFFERENCES_SHOWN} more settings differ`);
  return described.join('; ');
}

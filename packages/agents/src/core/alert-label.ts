import { t } from '@nyx/foundation';
import type { AlertPayload } from '../contract.ts';

/** Returns the name of the alert's kind for a subject or title, or `null` if its text is self-explanatory. */
export function alertLabel({ kind }: AlertPayload): string | null {
  if (isAboutFencing(kind)) return t`fencing`;
  if (kind.startsWith('node-')) return t`node`;
  if (kind.startsWith('operation-')) return t`operation`;
  if (kind === 'failover') return t`failover`;
  return kind === 'failure' ? t`failure` : null;
}

export const isAboutFencing = (kind: string): boolean => /^(fencing|unfencing|power)/.test(kind);

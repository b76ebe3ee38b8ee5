import { t } from '@nyx/foundation';
import type { AlertPayload } from '../contract.ts';

/** Returns the name of the alert's kind for a subject or title, or `null` if its text is self-explanatory. */
export function alertLabel({ kind }: AlertPayload): string | null {
  const labels: Partial<Record<AlertPayload['kind'], string>> = {
    failover: t`failover`,
    fencing: t`fencing`,
    failure: t`failure`,
    node: t`node`,
    operation: t`operation`,
  };
  return labels[kind] ?? null;
}

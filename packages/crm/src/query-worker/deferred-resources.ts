/** Explains a resource that is committed, but unknown to the scheduler until a removal ends. See `docs/internals/crm/removal.md`. */

import type { WhyAnswer } from '@nyx/contract';
import { isNyxError, listed, t } from '@nyx/foundation';
import type { ClusterModel } from '@nyx/scheduler';
import { readDocument } from '../environment.ts';
import { primitivesNamed } from '../replicated/apply/names.ts';

type Explanation = Omit<WhyAnswer, 'actions' | 'orders'>;

/** Replaces the scheduler's `error` about an unknown resource if the committed `document` has it. Otherwise throws that error. */
export function explainDeferred(
  error: unknown,
  { retired = [] }: ClusterModel,
  resource: string,
  document: string,
): Explanation {
  const [first] = retired;
  const isUnknown = isNyxError(error) && error.code === 'NYX_CLUSTER_UNKNOWN_RESOURCE';
  if (!isUnknown || first === undefined) throw error;
  const reading = readDocument(document, '');
  if (!reading.ok || primitivesNamed(reading.configuration, resource).length === 0) throw error;
  return {
    resource,
    sentence: t`${resource} is configured, but takes effect only after the resources that it replaces or is connected to have stopped`,
    reasons: [{ sentence: t`these removed or replaced resources are still in effect: ${listed(retired)}`, depth: 0 }],
    remarks: [],
    suggestion: { instructions: null, command: retired.length === 1 ? `why ${first}` : 'status', assumption: null },
    decidedByScore: false,
    members: [],
    promotions: [],
  };
}

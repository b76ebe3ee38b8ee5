import type { AlertPayload } from '../contract.ts';

/** True if the alert's text is self-explanatory, so the message need not show the alert kind. */
export const isSelfExplanatory = ({ kind }: AlertPayload): boolean => ['service', 'redundancy', 'test'].includes(kind);

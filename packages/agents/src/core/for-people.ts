import type { AlertNews } from '../contract.ts';

/** What the event means is all that it says: nobody need know its kind to understand it. */
export const isForPeople = ({ kind }: AlertNews): boolean => ['service', 'redundancy', 'test'].includes(kind);

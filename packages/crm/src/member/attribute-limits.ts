/**
 * Limits on the attributes that agents write. Every member stores all attributes, plans with them and writes them to
 * disk, so one runaway agent could slow down the whole cluster.
 */

import type { AttributeChange } from '../replicated/messages/messages.ts';
import { type AttributeTable, isOfNode, withChange } from '../replicated/state/agent-attributes.ts';
import { type Refusal, refusalFor } from '../reporting/refusals.ts';

/** In characters. The most verbose agents write a few dozen attributes of a few hundred characters each. */
const NAME_MAX = 256;
const VALUE_MAX = 16_384;
/** These limits apply to each node, and once to all attributes that belong to no node. */
const COUNT_MAX = 1000;
const TOTAL_MAX = 262_144;

/**
 * Returns why the changes are refused, or `null`. A change that adds no data is accepted even above the total limits.
 */
export function refusalByLimits(table: AttributeTable, changes: readonly AttributeChange[]): Refusal | null {
  const unfit = changes.map(validationError).find((refusal) => refusal !== null);
  if (unfit) return unfit;
  const after = changes.reduce(withChange, table);
  for (const holder of new Set(changes.map(holderOf))) {
    const [before, then] = [extentOf(table, holder), extentOf(after, holder)];
    const isMore = then.count > before.count && then.count > COUNT_MAX;
    const isLonger = then.characters > before.characters && then.characters > TOTAL_MAX;
    if (isMore) return refusalFor('too-many-attributes', { holder, max: COUNT_MAX });
    if (isLonger) return refusalFor('attributes-too-large', { holder, max: TOTAL_MAX });
  }
  return null;
}

function validationError({ name, owner, value }: AttributeChange): Refusal | null {
  if (name === '' || owner === '') return refusalFor('attribute-unnamed', {});
  const length = Math.max(name.length, owner.length);
  if (length > NAME_MAX) return refusalFor('attribute-name-too-long', { name, length, max: NAME_MAX });
  if (value === null || value.length <= VALUE_MAX) return null;
  return refusalFor('attribute-value-too-long', { name, length: value.length, max: VALUE_MAX });
}

/** The node that the attribute belongs to, or null. */
const holderOf = (attribute: Pick<AttributeChange, 'scope' | 'owner'>): string | null =>
  isOfNode(attribute) ? attribute.owner : null;

function extentOf(
  table: AttributeTable,
  holder: string | null,
): { readonly count: number; readonly characters: number } {
  const own = table.filter((entry) => holderOf(entry) === holder);
  const characters = own.reduce((sum, { name, value }) => sum + name.length + (value?.length ?? 0), 0);
  return { count: own.length, characters };
}

/**
 * Limits on the attributes that agents write. Every member stores all attributes, plans with them and writes them to
 * disk, so one runaway agent could slow down the whole cluster.
 */
import type { AttributeChange } from '../messages.ts';
import type { Refusal } from '../replica/context.ts';
import { type AttributeTable, isOfNode, withChange } from './agent-attributes.ts';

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
  const unfit = changes.map(validationError).find((reason) => reason !== null);
  if (unfit) return { code: 'NYX_CLUSTER_ATTRIBUTE_UNFIT', message: unfit };
  const after = changes.reduce(withChange, table);
  for (const holder of new Set(changes.map(holderOf))) {
    const [before, then] = [extentOf(table, holder), extentOf(after, holder)];
    const isMore = then.count > before.count && then.count > COUNT_MAX;
    const isLonger = then.characters > before.characters && then.characters > TOTAL_MAX;
    if (!isMore && !isLonger) continue;
    const extent = isMore ? `${COUNT_MAX} attributes` : `${TOTAL_MAX} characters of attribute data`;
    return {
      code: 'NYX_CLUSTER_TOO_MANY_ATTRIBUTES',
      message: `${holder ?? 'the cluster'} would exceed the limit of ${extent}`,
    };
  }
  return null;
}

function validationError({ name, owner, value }: AttributeChange): string | null {
  if (name === '' || owner === '') return 'the name of an attribute and the name of its owner must not be empty';
  const shortName = name.length > 40 ? `${name.slice(0, 40)}...` : name;
  if (name.length > NAME_MAX || owner.length > NAME_MAX) {
    return `the name of attribute ${shortName} or of its owner has ${Math.max(name.length, owner.length)} characters; the limit is ${NAME_MAX}`;
  }
  if (value === null || value.length <= VALUE_MAX) return null;
  return `the value of attribute ${shortName} has ${value.length} characters; the limit is ${VALUE_MAX}`;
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

/** Compares the value of a node attribute, as "Conditions" in docs/reference/configuration.md specifies. */
import type { AttributeCondition } from '../model/rule.ts';

type ValueType = NonNullable<AttributeCondition['valueType']>;
type Order = 'less' | 'equal' | 'greater';

/** The orders for which each operator is true. An unset value has no order with any value. */
const OPERATORS = {
  eq: { defaultType: 'string', accepts: ['equal'] },
  ne: { defaultType: 'string', accepts: ['less', 'greater', 'unordered'] },
  lt: { defaultType: 'number', accepts: ['less'] },
  lte: { defaultType: 'number', accepts: ['less', 'equal'] },
  gt: { defaultType: 'number', accepts: ['greater'] },
  gte: { defaultType: 'number', accepts: ['greater', 'equal'] },
} as const;

/** True if an attribute's value satisfies the condition's operator and type for `operand`. `null` means unset. */
export function attributeMatches(
  value: string | null,
  { comparison, valueType }: AttributeCondition,
  operand: string | null,
): boolean {
  if (comparison === 'defined') return value !== null;
  if (comparison === 'notDefined') return value === null;
  const { defaultType, accepts } = OPERATORS[comparison];
  const order = value === null || operand === null ? 'unordered' : orderAs(valueType ?? defaultType, value, operand);
  return accepts.some((accepted) => accepted === order);
}

const DECIMAL = /^\s*[+-]?(\d+(\.\d*)?|\.\d+)(e[+-]?\d+)?\s*$/i;

function orderAs(type: ValueType, left: string, right: string): Order {
  if (type === 'version') return versionOrder(left, right);
  if (type === 'string' || !DECIMAL.test(left) || !DECIMAL.test(right))
    return orderOf(left.toLowerCase(), right.toLowerCase());
  if (type === 'integer') return orderOf(Math.trunc(Number(left)), Math.trunc(Number(right)));
  return orderOf(Number(left), Number(right));
}

/** The first part that differs decides. A part counts as its leading number, and a missing part as 0. */
function versionOrder(left: string, right: string): Order {
  const partsOf = (version: string) => version.split('.').map((part) => Number.parseInt(part, 10) || 0);
  const [leftParts, rightParts] = [partsOf(left), partsOf(right)];
  for (let index = 0; index < Math.max(leftParts.length, rightParts.length); index += 1) {
    const order = orderOf(leftParts[index] ?? 0, rightParts[index] ?? 0);
    if (order !== 'equal') return order;
  }
  return 'equal';
}

function orderOf<Value extends string | number>(left: Value, right: Value): Order {
  if (left === right) return 'equal';
  return left < right ? 'less' : 'greater';
}

/** Looks up the configured operations of a resource. */
import type { OperationModel, PrimitiveModel } from '../model/resource.ts';

export const findOperation = (
  { operations }: PrimitiveModel,
  name: string,
  intervalMs: number,
): OperationModel | undefined =>
  operations.find((operation) => operation.name === name && operation.intervalMs === intervalMs);

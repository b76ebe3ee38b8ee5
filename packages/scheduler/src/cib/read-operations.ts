/**
 * Reads a resource's operations from a CIB, including those of its template and the operation defaults for its agent.
 */

import { isOnFail } from '../model/on-fail.ts';
import type { OperationModel, PrimitiveModel, ResourceAgent, Role } from '../model/resource.ts';
import { parseMoment } from '../rules/calendar.ts';
import { attributeBlocks, mergeBlocks } from './attribute-blocks.ts';
import { readBoolean, readInterval, resolveReference } from './document.ts';
import type { ResourceContext } from './read-meta.ts';
import { childrenOf, type XmlElement } from './xml-tree.ts';

const OWN_ATTRIBUTES = new Set(['id', 'name', 'interval', 'description', 'id-ref']);
const TYPED = new Set(['timeout', 'start-delay', 'interval-origin', 'on-fail', 'role', 'enabled']);

export function readRole(text: string | undefined): Role | undefined {
  switch (text?.toLowerCase()) {
    case 'stopped':
      return 'Stopped';
    case 'started':
      return 'Started';
    case 'slave':
    case 'unpromoted':
      return 'Unpromoted';
    case 'master':
    case 'promoted':
      return 'Promoted';
    default:
      return undefined;
  }
}

/**
 * Returns the resource's own operations, followed by the template's operations that are not overridden by one with the
 * same name and role.
 */
export function readOperations(
  context: ResourceContext,
  element: XmlElement,
  template: XmlElement | undefined,
  agent: ResourceAgent,
): Pick<PrimitiveModel, 'operations' | 'disabledOperations'> {
  const written = (source: XmlElement | undefined): readonly XmlElement[] =>
    childrenOf(source, 'operations').flatMap((list) => childrenOf(resolveReference(context.document, list), 'op'));
  const key = (op: XmlElement): string => {
    const role = readRole(op.attributes.role) ?? 'Started';
    return `${op.attributes.name} ${role === 'Unpromoted' ? 'Started' : role}`;
  };
  const own = written(element);
  const replaced = new Set(own.map(key));
  const all = [...own, ...written(template).filter((op) => !replaced.has(key(op)))];
  const read = (isEnabled: boolean) =>
    all
      .filter((op) => readBoolean(resolveReference(context.document, op).attributes.enabled, true) === isEnabled)
      .map((op) => readOperation(context, op, agent));
  const configured = read(true);
  const hasMonitorTimeouts = all.every(({ attributes }) => attributes.name !== 'monitor' || 'timeout' in attributes);
  const operations = [...configured, ...impliedOperations(context, agent, configured, hasMonitorTimeouts)];
  return { operations, disabledOperations: read(false) };
}

const ONE_OFF = ['monitor', 'start', 'stop', 'promote', 'demote', 'notify', 'migrate_to', 'migrate_from'];

/** Returns entries for the unconfigured operations to which the defaults give more than the cluster's timeout. */
function impliedOperations(
  { document: { clock }, operationDefaults }: ResourceContext,
  agent: ResourceAgent,
  configured: readonly OperationModel[],
  hasMonitorTimeouts: boolean,
): readonly OperationModel[] {
  const general: Record<string, string> = {};
  mergeBlocks(general, operationDefaults, clock);
  const { onFail, startDelayMs } = readSettings(general);
  const concernsAll = onFail !== undefined || startDelayMs !== undefined;
  if (!concernsAll && operationDefaults.every(({ condition }) => condition === null)) return [];
  return ONE_OFF.flatMap((name) => {
    if (configured.some((each) => each.name === name && each.intervalMs === 0)) return [];
    // A probe takes the timeout that is written on a recurring monitor, but not the defaults for that monitor's interval.
    const followsMonitor = name === 'monitor' && configured.some((each) => each.name === name);
    if (followsMonitor && hasMonitorTimeouts) return [];
    const settings: Record<string, string> = {};
    mergeBlocks(settings, operationDefaults, { ...clock, agent, operation: { name, intervalMs: 0 } });
    const isGeneral = !concernsAll && Object.entries(settings).every(([key, value]) => general[key] === value);
    return isGeneral && !followsMonitor ? [] : [{ name, intervalMs: 0, ...readSettings(settings) }];
  });
}

function readOperation(context: ResourceContext, written: XmlElement, agent: ResourceAgent): OperationModel {
  const { document } = context;
  const element = resolveReference(document, written);
  const name = element.attributes.name ?? '';
  const intervalMs = readInterval(element.attributes.interval);
  const settings: Record<string, string> = {};
  for (const [key, value] of Object.entries(element.attributes)) if (!OWN_ATTRIBUTES.has(key)) settings[key] = value;
  const rule = { ...document.clock, agent, operation: { name, intervalMs } };
  mergeBlocks(settings, attributeBlocks(document, [element], 'meta_attributes'), rule);
  mergeBlocks(settings, context.operationDefaults, rule);
  // A role counts only as an attribute of the operation itself.
  if (element.attributes.role === undefined) delete settings.role;
  const parameters: Record<string, string> = {};
  mergeBlocks(parameters, attributeBlocks(document, [element], 'instance_attributes'), rule);
  return {
    ...(element.attributes.id === undefined ? {} : { id: element.attributes.id }),
    name,
    intervalMs,
    ...readSettings(settings),
    ...(Object.keys(parameters).length > 0 ? { parameters } : {}),
  };
}

/** Converts the raw string settings of an operation to typed values. */
function readSettings(settings: Readonly<Record<string, string>>): Omit<OperationModel, 'name' | 'intervalMs' | 'id'> {
  const policy = settings.on_fail ?? settings['on-fail'];
  const onFail = policy === 'restart-container' ? 'restart' : policy;
  const role = readRole(settings.role);
  // The origin may be a time of day without a date.
  const moment = settings['interval-origin']?.replace(/^T?(?=\d\d:)/, '1970-01-01 ');
  const origin = moment === undefined ? null : parseMoment(moment);
  const meta = Object.fromEntries(Object.entries(settings).filter(([name]) => !TYPED.has(name)));
  return {
    ...(settings.timeout === undefined ? {} : { timeoutMs: readInterval(settings.timeout) }),
    ...(settings['start-delay'] === undefined ? {} : { startDelayMs: readInterval(settings['start-delay']) }),
    ...(origin === null ? {} : { intervalOriginMs: origin }),
    ...(isOnFail(onFail) ? { onFail } : {}),
    ...(role === undefined ? {} : { role }),
    ...(Object.keys(meta).length > 0 ? { meta } : {}),
  };
}

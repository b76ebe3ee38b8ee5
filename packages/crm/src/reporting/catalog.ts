/**
 * The message catalog: the kind and the text of every event.
 *
 * The state machine records only codes and parameters. They are rendered here when an event leaves the core. Stored
 * events outlive a release, so a code keeps the meaning of its parameters. To change them, add a new code.
 */

import type { JournalEntry, JournalKind } from '@nyx/contract';
import { COMMAND_EVENTS, PENDING_CHANGE_EVENTS } from './command-events.ts';
import { FENCING_EVENTS } from './fencing-events.ts';
import { NODE_EVENTS } from './node-events.ts';
import { PLAN_EVENTS } from './plan-events.ts';
import { RESOURCE_EVENTS } from './resource-events.ts';
import { SERVICE_EVENTS } from './service-events.ts';
import type { EventOf, Subjects, Template } from './template.ts';
import { WITNESS_EVENTS } from './witness-events.ts';

/** The parts of the catalog. No code may appear in two of them. */
export const CATALOG_PARTS = [
  COMMAND_EVENTS,
  PENDING_CHANGE_EVENTS,
  FENCING_EVENTS,
  NODE_EVENTS,
  PLAN_EVENTS,
  RESOURCE_EVENTS,
  SERVICE_EVENTS,
  WITNESS_EVENTS,
] as const;

type EventOfEach<Part> = Part extends unknown ? EventOf<Part> : never;

/** A code of this release with the parameters that its template needs. */
export type ClusterEvent = EventOfEach<(typeof CATALOG_PARTS)[number]>;

/** An event as it was stored or received. Another release may have written it, so its code may be unknown. */
interface CodedEvent {
  readonly code: string;
  readonly parameters: Readonly<Record<string, unknown>>;
}

/** An entry of the replicated journal. */
export type StoredEntry = Omit<JournalEntry, 'message' | 'code' | 'parameters'> &
  CodedEvent & {
    /** The cluster time at which it was logged. Clients do not get it. */
    readonly clusterMs?: number;
  };

const TEMPLATES = new Map<string, Template<never>>(CATALOG_PARTS.flatMap((part) => Object.entries(part)));

/** Whether a stored event has this code, and so its parameters. */
export const hasEventCode = <Code extends ClusterEvent['code']>(
  entry: StoredEntry,
  code: Code,
): entry is StoredEntry & Extract<ClusterEvent, { code: Code }> => entry.code === code;

/** Returns the kind of an event. Throws if the code is unknown. */
export function kindOf({ code }: ClusterEvent): JournalKind {
  const template = TEMPLATES.get(code);
  if (!template) throw new Error(`unknown event code ${code}`);
  return template.kind;
}

/** Returns the text of an event. Never throws: an event that this release cannot render is shown as code and JSON. */
export function messageOf({ code, parameters }: CodedEvent): string {
  try {
    const template = TEMPLATES.get(code);
    if (template) return template.text(parameters as never);
  } catch {
    // The parameters do not have the expected form. One such event must not make the whole event log unreadable.
  }
  return `${code} ${JSON.stringify(parameters)}`;
}

/** Returns the subjects that the catalog gives an event. Never throws: an event that this release cannot read has none. */
export function subjectsOf({ code, parameters, data }: StoredEntry): Subjects {
  try {
    return TEMPLATES.get(code)?.subjects(parameters as never, data) ?? {};
  } catch {
    return {};
  }
}

/** Returns the parameters that all repetitions of an event share. */
export const constantParameters = ({ code, parameters }: CodedEvent): readonly [string, unknown][] =>
  Object.entries(parameters).filter(([name]) => !TEMPLATES.get(code)?.varying.includes(name));

/** Returns the entry with the time at which it happened, if it was logged later. */
export const withActualTime = (entry: StoredEntry): StoredEntry =>
  typeof entry.data.happenedAt === 'string' ? { ...entry, at: entry.data.happenedAt } : entry;

/** Returns the entry as clients see it, with its text. */
export const renderEntry = ({ clusterMs: _, ...entry }: StoredEntry): JournalEntry => ({
  ...withActualTime(entry),
  message: messageOf(entry),
});

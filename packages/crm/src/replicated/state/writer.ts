/** The sender and the time of the message that is being applied. No member reads its own clock for that. */

import { calendarFields } from '@nyx/scheduler/replay';

/** The time by one node's clock. */
export interface WallClock {
  readonly epochMs: number;
  /** The offset of the configured `time-zone` at that time, by that node's time zone data. Absent means 0. */
  readonly utcOffsetMs?: number | undefined;
}

/** The sender of a message, and the time by its clock. */
export interface Writer extends WallClock {
  readonly by: string;
}

export const isoTime = (epochMs: number): string => {
  const { year, month, day, hours, minutes, seconds } = calendarFields(epochMs);
  const pad = (value: number, width: number): string => String(value).padStart(width, '0');
  return `${pad(year, 4)}-${pad(month, 2)}-${pad(day, 2)}T${pad(hours, 2)}:${pad(minutes, 2)}:${pad(seconds, 2)}.${pad(Math.floor(epochMs) - 1000 * Math.floor(epochMs / 1000), 3)}Z`;
};

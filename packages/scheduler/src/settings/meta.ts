/** Parses meta attribute strings as booleans, numbers, scores and durations. */
import type { MetaAttributes } from '../model/resource.ts';
import { parseScore } from '../model/score.ts';
import { parseIntervalMs } from '../rules/calendar.ts';

export function metaFlag(meta: MetaAttributes, name: string, fallback: boolean): boolean {
  const word = meta[name]?.trim().toLowerCase();
  if (word === undefined) return fallback;
  if (['true', 'on', 'yes', 'y', '1'].includes(word)) return true;
  if (['false', 'off', 'no', 'n', '0'].includes(word)) return false;
  return fallback;
}

export function metaNumber(meta: MetaAttributes, name: string, fallback: number, minimum = 0): number {
  const value = Number.parseInt(meta[name] ?? '', 10);
  if (Number.isNaN(value)) return fallback;
  return Math.max(minimum, value);
}

export function metaScore(meta: MetaAttributes, name: string, fallback: number): number {
  const text = meta[name];
  return text === undefined ? fallback : (parseScore(text) ?? fallback);
}

export function metaDurationMs(meta: MetaAttributes, name: string): number {
  const text = meta[name];
  return text === undefined ? 0 : Math.max(0, parseIntervalMs(text) ?? 0);
}

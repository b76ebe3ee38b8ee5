import type { JournalEntry } from '@nyx/contract';
import { describe, expect, it } from 'vitest';
import { reasonFor } from './reason.ts';

const entry = (
  seq: number,
  cause: number | null,
  kind: JournalEntry['kind'],
  rest: Partial<JournalEntry>,
): JournalEntry => ({
  seq,
  at: '2026-01-01T00:00:00.000Z',
  by: 'nyx-secondary',
  kind,
  code: kind,
  parameters: {},
  message: kind,
  node: 'nyx-secondary',
  resource: null,
  cause,
  data: {},
  ...rest,
});

const transition = entry(11, 10, 'transition-started', {});
const start = entry(12, 11, 'operation-started', { resource: 'res_nginx', data: { operation: 'start' } });
const done = entry(13, 12, 'operation-finished', { resource: 'res_nginx', data: { operation: 'start' } });
const moved = entry(14, 13, 'failover', { resource: 'res_nginx' });

describe('the explanation of where the service runs', () => {
  it('names the event that triggered the move', () => {
    const fenced = entry(10, 9, 'fencing-succeeded', {
      message: 'nyx-primary was fenced using power-nyx-primary (verified)',
    });
    expect(reasonFor('res_nginx', 'nyx-secondary', [fenced, transition, start, done, moved])).toBe(
      'The service moved to nyx-secondary because nyx-primary was fenced using power-nyx-primary (verified).',
    );
  });

  it('omits the configuration version from a command event', () => {
    const command = entry(10, null, 'command', {
      message: 'nyx-primary is now in standby (version 2, by nyx-primary)',
    });
    expect(reasonFor('res_nginx', 'nyx-secondary', [command, transition, start, done, moved])).toBe(
      'The service moved to nyx-secondary because nyx-primary is now in standby.',
    );
  });

  it('names the failure of a resource that was restarted on the same node', () => {
    const failure = entry(10, null, 'failure', { message: 'res_nginx failed on nyx-secondary' });
    expect(reasonFor('res_nginx', 'nyx-secondary', [failure, transition, start, done])).toBe(
      'The service was restarted on nyx-secondary because res_nginx failed on nyx-secondary.',
    );
  });

  it('gives no cause if nothing happened or the cause is not in the event log', () => {
    expect(reasonFor('res_nginx', 'nyx-primary', [])).toBe(
      'The service stayed on nyx-primary; it had no reason to move.',
    );
    expect(reasonFor('res_nginx', 'nyx-secondary', [start, done, moved])).toBe('The service moved to nyx-secondary.');
  });
});

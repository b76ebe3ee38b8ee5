import { describe, expect, it } from 'vitest';
import { type BenchOptions, parseOptions } from './options.ts';

function optionsOf(...words: readonly string[]): BenchOptions {
  const options = parseOptions(words);
  if (options === 'help') throw new Error('expected options, but got a request for help');
  return options;
}
const namesOf = (...words: readonly string[]) => optionsOf(...words).contenders.map(({ name }) => name);

describe('the benchmark command line', () => {
  it('selects whole products, stacks and single configurations with --only', () => {
    const systems = optionsOf('--only', 'nyx,keepalived').contenders.map(({ system }) => system);
    expect(new Set(systems)).toEqual(new Set(['nyx', 'keepalived']));
    expect(namesOf('--only', 'pacemaker-default,nyx-fast')).toEqual(['nyx-fast', 'pacemaker-default']);
    expect(namesOf('--only', 'drbd')).toEqual(['nyx-drbd', 'pacemaker-drbd']);
  });

  it('uses a single fence device when --fencing-takes is given', () => {
    const { devices, events } = optionsOf('--fencing-takes', '3');
    expect(devices.usualMs).toBe(3000);
    expect(events).not.toContain('failover-slow-device');
    expect(optionsOf().events).toContain('failover-slow-device');
  });

  it.each([
    [['--runs', '0'], '--runs must be a whole number from 1 to 1000, not 0'],
    [['--only', 'heartbeat'], '--only: unknown product or configuration heartbeat'],
    [['--events', 'failover,fire'], '--events: unknown event fire'],
    [['--fast'], "Unknown option '--fast'"],
  ])('rejects %j', (words, message) => {
    expect(() => parseOptions(words)).toThrow(message);
  });
});

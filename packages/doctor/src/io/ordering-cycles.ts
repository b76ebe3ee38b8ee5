/** Finds ordering cycles through nyxd.service. systemd breaks such a cycle by dropping any one job in it. */
import { NYX_UNIT } from '../core/services.ts';
import { printed } from './host-networks.ts';

/** Returns the units that are ordered directly after one of `units`; none if systemd is absent or does not respond. */
async function orderedAfter(units: readonly string[]): Promise<readonly string[]> {
  const text = await printed('systemctl', 'show', '--value', '--property=Before', '--', ...units);
  // systemctl quotes a name that contains a backslash.
  const names = text?.replaceAll('\\\\', '\\').match(/[^\s"]+/g) ?? [];
  return names.filter((name) => name !== 'shutdown.target');
}

async function precedesNyx(unit: string): Promise<boolean> {
  const seen = new Set([unit]);
  for (let next = [unit]; next.length > 0 && !seen.has(NYX_UNIT);) {
    next = (await orderedAfter(next)).filter((name) => !seen.has(name));
    for (const name of next) seen.add(name);
  }
  return seen.has(NYX_UNIT);
}

/** Returns the first unit after nyxd in each cycle. Never rejects. */
export async function cyclicUnits(): Promise<string[]> {
  const later = await orderedAfter([NYX_UNIT]);
  const isCyclic = await Promise.all(later.map(precedesNyx));
  return later.filter((_, index) => isCyclic[index]).toSorted();
}

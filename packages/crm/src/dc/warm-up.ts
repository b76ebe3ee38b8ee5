/**
 * Computes and discards a plan, as if all other nodes had just been fenced, to keep the planning code compiled. The
 * first plan of a process takes more than ten times as long as later ones, and a new DC would otherwise make it during
 * a failover. Each member repeats this periodically, because the runtime discards compiled code that stays unused.
 */
import { noEffects } from '../effects.ts';
import { markConfirmedOff } from '../replicated/apply/nodes/presence.ts';
import { Controller, type ControllerView } from './cycle.ts';

export function warmUpPlanner(view: ControllerView): void {
  const state = structuredClone({ ...view.state, journal: [] });
  const others = state.nodes.filter(({ name }) => name !== view.self.name).map(({ name }) => name);
  markConfirmedOff(state, others);
  const controller = new Controller();
  const effects = noEffects();
  const alone: ControllerView = { ...view, state, partitionRole: 'primary', quorate: true };
  controller.noteChange(alone, effects);
  controller.plan(alone, effects);
}

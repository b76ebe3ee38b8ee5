/**
 * The first plan of a process takes more than ten times as long as those after it, because its code has yet to be compiled. A member that is not
 * in charge has made none when it has to take over from the one that was. So each plans from time to time as if all others had just been isolated, and
 * throws that away. From time to time, because compiled code is thrown away too where nobody has used it for long.
 */
import { noEffects } from '../effects.ts';
import { isolatedByWord } from '../replica/presence.ts';
import { Controller, type ControllerView } from './controller.ts';

export function planForNothing(view: ControllerView): void {
  const state = structuredClone({ ...view.state, journal: [] });
  const others = state.nodes.filter(({ name }) => name !== view.self.name).map(({ name }) => name);
  isolatedByWord(state, others);
  const controller = new Controller();
  const effects = noEffects();
  const alone: ControllerView = { ...view, state, standing: 'primary', quorate: true };
  controller.noteChange(alone, effects);
  controller.plan(alone, effects);
}

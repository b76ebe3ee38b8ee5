/** The buttons for actions. */
import type { StepAction } from '@nyx/contract';
import { useId } from 'preact/hooks';
import { liveStatus } from '../live.ts';
import { type Act, actOfStep, isPermitted } from '../model/acts.ts';
import { linkTo, panelAddress } from '../place.ts';
import { dialogSignal, session } from '../session.ts';
import { texts } from '../texts/index.ts';
import { checkCommand, useQuery } from './queries.ts';

/** The action whose confirmation dialog is open. */
export const openAct = dialogSignal<Act | null>(null);

/** True while the recovery dialog is open. */
export const isRecovering = dialogSignal(false);

const isOffered = (act: Act): boolean => isPermitted(act, session.value?.role);

/** Returns for each action why the manager would refuse it. An action counts as accepted until the manager answers. */
function useRefusals(acts: readonly Act[]): readonly (string | undefined)[] {
  const commands = acts.map((act) => (act.forced ?? act).planned);
  const answer = useQuery(JSON.stringify(commands), () => Promise.all(commands.map(checkCommand)));
  return Array.isArray(answer) ? answer.map((refusal) => refusal?.message) : [];
}

interface ButtonProperties {
  readonly act: Act;
  readonly words?: string;
  readonly isMain?: boolean | undefined;
}

/** Uses `aria-disabled`, so that the button keeps the focus and a screen reader finds its reason. */
const Button = ({ act, words, isMain, refusalId }: ButtonProperties & { readonly refusalId: string | undefined }) => (
  <button
    type="button"
    class={isMain ? 'main' : undefined}
    data-weight={act.weight}
    aria-disabled={refusalId !== undefined}
    aria-describedby={refusalId}
    onClick={() => {
      if (refusalId === undefined) openAct.value = act;
    }}
  >
    {words ?? texts().actWords(act)}
    {act.weight === 'light' ? '' : '…'}
  </button>
);

/**
 * A button that opens the confirmation dialog. It is hidden if the user's role does not permit the action, and disabled,
 * with the reason, if the manager would refuse it.
 */
export function ActButton(properties: ButtonProperties) {
  const { act } = properties;
  const id = useId();
  // A page that is left open on a healthy cluster should cost the node nothing. The dialog always checks.
  const [refusal] = useRefusals(isOffered(act) && liveStatus.value?.verdict.state !== 'healthy' ? [act] : []);
  return isOffered(act) ? (
    <>
      <Button {...properties} refusalId={refusal && id} />
      {refusal && (
        <p class="refused" id={id}>
          {refusal}
        </p>
      )}
    </>
  ) : null;
}

/** A row of buttons like {@link ActButton}, which shows a reason that several of them share only once. */
export function ActButtons({ acts }: { readonly acts: readonly Act[] }) {
  const id = useId();
  const offered = acts.filter(isOffered);
  const refusals = useRefusals(offered);
  const idOf = (refusal: string | undefined) => refusal && `${id}-${refusals.indexOf(refusal)}`;
  return (
    <div class="acts">
      {offered.map((act, index) => (
        <Button key={act.command} act={act} refusalId={idOf(refusals[index])} />
      ))}
      {[...new Set(refusals)].map(
        (refusal) =>
          refusal && (
            <p key={refusal} class="refused" id={idOf(refusal)}>
              {refusal}
            </p>
          ),
      )}
    </div>
  );
}

/** The button for a next step that the manager recommends. */
export function StepButton({ action, isMain }: { readonly action: StepAction | null; readonly isMain?: boolean }) {
  if (action === null) return null;
  const act = actOfStep(action);
  if (act) return <ActButton act={act} isMain={isMain} />;
  const { type, resource, node } = action;
  const { steps } = texts();
  const name = resource ?? node;
  const open = (): void => {
    if (type === 'recover') isRecovering.value = true;
    else if (type === 'explain' && name) location.hash = panelAddress(resource ? 'resource' : 'node', name);
    else location.hash = linkTo('health');
  };
  return (
    <button type="button" class={isMain ? 'main' : undefined} onClick={open}>
      {type === 'recover' || type === 'test-fencing' ? steps[type] : steps.explain}
    </button>
  );
}

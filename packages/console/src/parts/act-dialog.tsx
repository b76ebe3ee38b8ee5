/** The dialogs that the action buttons open. */
import type { StatusView } from '@nyx/contract';
import { isRecovering, openAct } from './act-buttons.tsx';
import { ActQuestion } from './act-question.tsx';
import { LazyScreen } from './lazy-screen.tsx';

/** Renders the dialogs that are open. */
export const ActDialog = ({ status }: { readonly status: StatusView }) => (
  <>
    {isRecovering.value ? (
      <LazyScreen
        name="recovery-dialog"
        load={async () => (await import('./recovery-dialog.tsx')).RecoveryDialog}
        status={status}
      />
    ) : null}
    {openAct.value === null ? null : (
      <ActQuestion
        key={openAct.value.command}
        act={openAct.value}
        onClose={() => {
          openAct.value = null;
        }}
        onDone={() => {
          isRecovering.value = false;
        }}
      />
    )}
  </>
);

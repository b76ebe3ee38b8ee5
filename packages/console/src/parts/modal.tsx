/** A modal dialog that is open while it is rendered. */
import type { ComponentChildren } from 'preact';
import { useId, useLayoutEffect, useRef } from 'preact/hooks';

interface ModalProperties {
  readonly title: string;
  readonly weight?: string;
  /** Called after the dialog has closed and the browser has restored the keyboard focus. */
  readonly onClose: () => void;
  readonly children: (close: () => void) => ComponentChildren;
}

export function Modal({ title, weight, onClose, children }: ModalProperties) {
  const dialog = useRef<HTMLDialogElement>(null);
  const id = useId();
  useLayoutEffect(() => dialog.current?.showModal(), []);
  return (
    <dialog ref={dialog} aria-labelledby={id} data-weight={weight} onClose={onClose}>
      <h2 id={id}>{title}</h2>
      {children(() => dialog.current?.close())}
    </dialog>
  );
}

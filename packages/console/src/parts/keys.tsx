/**
 * Keyboard shortcuts: `g` plus a letter opens a screen, `/` searches, and `?` lists the shortcuts. No shortcut changes
 * the cluster.
 */
import { useEffect, useRef, useState } from 'preact/hooks';
import { closePanel, linkTo, place, type Screen, wantsSearch } from '../place.ts';
import { texts } from '../texts/index.ts';

const LETTERS: Readonly<Record<string, Screen>> = {
  c: 'cluster',
  s: 'incidents',
  t: 'simulate',
  e: 'configuration',
  h: 'health',
  a: 'admin',
};

/** Reads the whole path, because the `target` of a key that is pressed in the editor is only the host of its shadow DOM. */
const isTyping = (event: KeyboardEvent): boolean =>
  event.isComposing ||
  event.composedPath().some((each) => each instanceof Element && each.matches('input, select, textarea, .cm-editor'));

export function Keys() {
  const t = texts().keys;
  const list = useRef<HTMLDialogElement>(null);
  const [isOpen, setOpen] = useState(false);
  useEffect(() => {
    let isGoing = false;
    const press = (event: KeyboardEvent): void => {
      const { key } = event;
      const screen = isGoing ? LETTERS[key] : undefined;
      isGoing = false;
      if (event.ctrlKey || event.metaKey || event.altKey || isTyping(event) || document.querySelector('dialog[open]'))
        return;
      const menu = document.querySelector('.own[open]');
      isGoing = key === 'g';
      if (screen !== undefined) location.hash = linkTo(screen);
      else if (key === '?') setOpen(true);
      else if (key === 'Escape' && menu) menu.removeAttribute('open');
      else if (key === 'Escape' && place.value.panel !== null) closePanel();
      else if (key === '/') {
        event.preventDefault();
        if (!document.getElementById('find')) location.hash = linkTo('incidents');
        wantsSearch.value = true;
      }
    };
    addEventListener('keydown', press);
    return () => removeEventListener('keydown', press);
  }, []);
  useEffect(() => {
    if (isOpen) list.current?.showModal();
  }, [isOpen]);
  return !isOpen ? null : (
    <dialog ref={list} aria-labelledby="keys" onClose={() => setOpen(false)}>
      <h2 id="keys">{t.title}</h2>
      <dl class="keys">
        {Object.entries(LETTERS).map(([letter, screen]) => (
          <>
            <dt>
              <kbd>g</kbd> <kbd>{letter}</kbd>
            </dt>
            <dd>{texts().screens[screen]}</dd>
          </>
        ))}
        <dt>
          <kbd>/</kbd>
        </dt>
        <dd>{t.find}</dd>
        <dt>
          <kbd>?</kbd>
        </dt>
        <dd>{t.help}</dd>
        <dt>
          <kbd>Esc</kbd>
        </dt>
        <dd>{t.escape}</dd>
      </dl>
      <form method="dialog">
        <button type="submit" class="quiet">
          {texts().page.close}
        </button>
      </form>
    </dialog>
  );
}

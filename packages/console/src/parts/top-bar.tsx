/** The top bar: the cluster name, the navigation, the node that supplies the data, and the user menu. */
import type { StatusView } from '@nyx/contract';
import { signal } from '@preact/signals';
import { useEffect, useState } from 'preact/hooks';
import { seenMs } from '../live.ts';
import { linkTo, place, SCREENS } from '../place.ts';
import { dialogSignal, session, signOut } from '../session.ts';
import { LANGUAGES, type Language, language, setLanguage, texts } from '../texts/index.ts';
import { secondsOf } from '../texts/times.ts';
import { displayedHealth } from './verdict-banner.tsx';

/** True while the password dialog is open. */
export const isChangingPassword = dialogSignal(false);

function Own() {
  const t = texts().page;
  const [isSigningOut, setSigningOut] = useState(false);
  const own = session.value;
  if (own === null) return null;
  return (
    <details class="own">
      <summary>{own.name}</summary>
      <div class="sheet">
        <p class="muted">{t.signedInAs(own.name, texts().health.roles[own.role])}</p>
        <label>
          {t.lookLabel}
          <select value={look.value} onChange={({ currentTarget }) => setTheme(currentTarget.value as Look)}>
            {LOOKS.map((each) => (
              <option key={each} value={each}>
                {t.look[each]}
              </option>
            ))}
          </select>
        </label>
        <label>
          {t.language}
          <select
            value={language.value}
            onChange={({ currentTarget }) => void setLanguage(currentTarget.value as Language)}
          >
            {Object.entries(LANGUAGES).map(([code, name]) => (
              <option key={code} value={code} lang={code}>
                {name}
              </option>
            ))}
          </select>
        </label>
        <button
          type="button"
          class="quiet"
          onClick={({ currentTarget }) => {
            const menu = currentTarget.closest('details');
            menu?.removeAttribute('open');
            menu?.querySelector('summary')?.focus();
            isChangingPassword.value = true;
          }}
        >
          {t.changePassword}…
        </button>
        <button
          type="button"
          class="quiet"
          disabled={isSigningOut}
          onClick={() => {
            setSigningOut(true);
            void signOut(own);
          }}
        >
          {t.signOut}
        </button>
        <p class="muted">{t.signOutScope}</p>
      </div>
    </details>
  );
}

const Seen = ({ node }: { readonly node: string }) => (
  <p class="seen">
    {texts().page.seenBy(node)}, <time>{secondsOf(seenMs.value)}</time>
  </p>
);

/** Puts the cluster's health and name in the tab's title and icon, so that the health is visible from every screen. */
function Title({ status }: { readonly status: StatusView }) {
  const { state, severity } = displayedHealth(status);
  const title = `${texts().healthStates[state]} · ${status.cluster}`;
  useEffect(() => {
    const before = document.title;
    const icon = document.querySelector('link[rel="icon"]');
    document.title = title;
    if (severity !== 'ok') icon?.setAttribute('href', `/icon-${severity}.svg`);
    return () => {
      document.title = before;
      icon?.setAttribute('href', '/icon.svg');
    };
  }, [title, severity]);
  return null;
}

export const TopBar = ({ status }: { readonly status: StatusView }) => (
  <header class="top">
    <a class="brand" href={linkTo('cluster')}>
      <img src="/icon.svg" alt="Nyx" width="26" height="26" />
      <b title={status.cluster}>{status.cluster}</b>
    </a>
    <nav>
      {SCREENS.filter((screen) => screen !== 'admin' || session.value?.role === 'administrator').map((screen) => (
        <a
          key={screen}
          href={linkTo(screen)}
          onClick={() => scrollTo(0, 0)}
          aria-current={place.value.screen === screen ? 'page' : undefined}
        >
          {texts().screens[screen]}
        </a>
      ))}
    </nav>
    <Seen node={status.seenBy} />
    <Own />
    <Title status={status} />
  </header>
);

const LOOKS = ['system', 'light', 'dark'] as const;
type Look = (typeof LOOKS)[number];

const LOOK_KEY = 'nyx-look';
/** The color theme. The choice is stored in the browser. */
const look = signal<Look>(LOOKS.find((each) => each === localStorage.getItem(LOOK_KEY)) ?? 'system');

function setTheme(wanted: Look): void {
  localStorage.setItem(LOOK_KEY, wanted);
  look.value = wanted;
}

look.subscribe((worn) => {
  document.documentElement.dataset.look = worn;
});

/** The entry point of the web console, which is an ordinary client of the REST API. */
import { showCommandsAsCode } from './parts/commands.tsx';
import './style/index.css';
import type { StatusView } from '@nyx/contract';
import { Fragment, render } from 'preact';
import { followCluster, liveStatus, silentS } from './live.ts';
import { ActDialog } from './parts/act-dialog.tsx';
import { mayConfigure, openForm } from './parts/edit-buttons.tsx';
import { Keys } from './parts/keys.tsx';
import { LazyScreen } from './parts/lazy-screen.tsx';
import { StaleBanner } from './parts/own-address.tsx';
import { openPanelOf, Panel } from './parts/panel.tsx';
import { isChangingPassword, TopBar } from './parts/top-bar.tsx';
import { place } from './place.ts';
import { ClusterScreen } from './screens/cluster.tsx';
import { SignInScreen } from './screens/sign-in.tsx';
import { comesByLink, identity, session } from './session.ts';
import { language, restoreLanguage, texts } from './texts/index.ts';

function Screen({ view }: { readonly view: StatusView }) {
  switch (place.value.screen) {
    case 'cluster':
      return <ClusterScreen status={view} />;
    case 'incidents':
      return (
        <LazyScreen
          name="incidents"
          load={async () => (await import('./screens/incidents.tsx')).IncidentsScreen}
          status={view}
        />
      );
    case 'simulate':
      return (
        <LazyScreen
          name="simulate"
          load={async () => (await import('./screens/simulate.tsx')).SimulateScreen}
          status={view}
        />
      );
    case 'configuration':
      return (
        <LazyScreen
          name="configuration"
          load={async () => (await import('./screens/configuration.tsx')).ConfigurationScreen}
          status={view}
        />
      );
    case 'admin':
      return (
        <LazyScreen name="admin" load={async () => (await import('./screens/admin.tsx')).AdminScreen} status={view} />
      );
    case 'health':
      return (
        <LazyScreen
          name="health"
          load={async () => (await import('./screens/health.tsx')).HealthScreen}
          status={view}
        />
      );
  }
}

function Page() {
  const view = liveStatus.value;
  if (session.value === null || comesByLink.value) return <SignInScreen />;
  if (view === null) return <p class="waiting">{texts().page.loading}</p>;
  // Another tab can replace the user without a sign-out. The key then closes the dialogs that keep their own state.
  return (
    <Fragment key={identity.value}>
      <button type="button" class="skip" onClick={() => document.querySelector('main')?.focus()}>
        {texts().page.skip}
      </button>
      <TopBar status={view} />
      <StaleBanner status={view} />
      {/* The key makes the screens fetch their data again in the new language. */}
      <div key={language.value} class="body" data-old={silentS.value > 0} data-panel={openPanelOf(view) !== null}>
        <main tabIndex={-1}>
          <Screen view={view} />
        </main>
        <Panel status={view} />
      </div>
      <ActDialog status={view} />
      {openForm.value && mayConfigure() ? (
        <LazyScreen
          name="form-dialog"
          load={async () => (await import('./forms/form-dialog.tsx')).FormDialog}
          status={view}
        />
      ) : null}
      {isChangingPassword.value ? (
        <LazyScreen
          name="password-dialog"
          load={async () => (await import('./forms/password-dialog.tsx')).PasswordDialog}
          status={view}
        />
      ) : null}
      <Keys />
    </Fragment>
  );
}

// Opening a sign-in link in this tab only changes the URL fragment. Reload, so that the code is used and removed from
// the URL.
addEventListener('hashchange', () => {
  if (location.hash.startsWith('#code=')) location.reload();
});
await restoreLanguage();
showCommandsAsCode();
followCluster();
render(<Page />, document.body);

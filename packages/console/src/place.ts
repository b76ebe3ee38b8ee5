/** Where in the console one is: the screen, and the node or resource whose panel is open. Each place has an address of its own. */
import { signal } from '@preact/signals';

export const SCREENS = ['cluster', 'stories', 'try', 'configuration', 'health'] as const;
export type Screen = (typeof SCREENS)[number];

interface Place {
  readonly screen: Screen;
  readonly panel: { readonly kind: 'node' | 'resource'; readonly name: string } | null;
}

/** What a part of an address stands for; nothing where it is none. */
function decoded(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return '';
  }
}

function read(): Place {
  const [screen = '', kind = '', name = ''] = location.hash.replace(/^#\/?/, '').split('/').map(decoded);
  const known = SCREENS.find((each) => each === screen) ?? 'cluster';
  return { screen: known, panel: (kind === 'node' || kind === 'resource') && name !== '' ? { kind, name } : null };
}

export const place = signal<Place>(read());
addEventListener('hashchange', () => {
  place.value = read();
});

export const linkTo = (screen: Screen, panel: Place['panel'] = null): string =>
  `#/${screen}${panel === null ? '' : `/${panel.kind}/${encodeURIComponent(panel.name)}`}`;

/** The address that opens the panel where one is. */
export const panelAddress = (kind: 'node' | 'resource', name: string): string =>
  linkTo(place.value.screen, { kind, name });

export const closePanel = (): void => {
  location.hash = linkTo(place.value.screen);
};

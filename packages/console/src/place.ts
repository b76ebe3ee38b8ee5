/** Client-side routing. The URL fragment holds the current screen, and the node or resource whose panel is open. */
import { signal } from '@preact/signals';

export const SCREENS = ['cluster', 'incidents', 'simulate', 'configuration', 'health', 'admin'] as const;
export type Screen = (typeof SCREENS)[number];

interface Place {
  readonly screen: Screen;
  readonly panel: { readonly kind: 'node' | 'resource'; readonly name: string } | null;
}

/** Decodes a URL segment. Returns an empty string if it is malformed. */
function decoded(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return '';
  }
}

function read(): Place {
  const [screen = '', kind = '', name = ''] = location.hash
    .replaceAll(/^#\/?|\?.*/g, '')
    .split('/')
    .map(decoded);
  const known = SCREENS.find((each) => each === screen) ?? 'cluster';
  return { screen: known, panel: (kind === 'node' || kind === 'resource') && name !== '' ? { kind, name } : null };
}

export const place = signal<Place>(read());
addEventListener('hashchange', () => {
  place.value = read();
});

/** Returns the filters of the current screen, which follow a question mark in the URL fragment. */
export const filtersInUrl = (): URLSearchParams => new URLSearchParams(location.hash.split('?')[1]);

/** Puts the filters that are set into the URL, so that they survive a reload and can be shared. */
export function keepFilters(filters: Readonly<Record<string, string>>): void {
  const query = new URLSearchParams(Object.entries(filters).filter(([, value]) => value !== '')).toString();
  history.replaceState(null, '', `${location.hash.split('?')[0]}${query && `?${query}`}`);
}

/** Set until the search field of the History screen, which loads on demand, has taken the focus. */
export const wantsSearch = signal(false);

export const linkTo = (screen: Screen, panel: Place['panel'] = null): string =>
  `#/${screen}${panel === null ? '' : `/${panel.kind}/${encodeURIComponent(panel.name)}`}`;

/** Returns the URL that opens a panel on the current screen. */
export const panelAddress = (kind: 'node' | 'resource', name: string): string =>
  linkTo(place.value.screen, { kind, name });

export const closePanel = (): void => {
  location.hash = linkTo(place.value.screen);
};

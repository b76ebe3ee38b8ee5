/** Icons in the current text color. They are decorative: the text next to them carries the same information. */
const PATHS = {
  disk: 'M5 6.5C5 5.1 8.1 4 12 4s7 1.1 7 2.5v11C19 18.9 15.9 20 12 20s-7-1.1-7-2.5v-11Zm0 0C5 7.9 8.1 9 12 9s7-1.1 7-2.5M5 12c0 1.4 3.1 2.5 7 2.5s7-1.1 7-2.5',
  folder:
    'M4 7.5C4 6.7 4.7 6 5.5 6h4l2 2.5h7c.8 0 1.5.7 1.5 1.5v7c0 .8-.7 1.5-1.5 1.5h-13C4.700 18.500 4 17.800 4 17V7.500Z',
  address: 'M12 20s6-5.300 6-10a6 6 0 1 0-12 0c0 4.700 6 10 6 10Zm0-8a2 2 0 1 0 0-4 2 2 0 0 0 0 4Z',
  web: 'M12 20a8 8 0 1 0 0-16 8 8 0 0 0 0 16ZM4 12h16M12 4c2.200 2.100 3.300 4.800 3.300 8s-1.100 5.900-3.300 8c-2.200-2.100-3.300-4.800-3.300-8S9.800 6.100 12 4Z',
  chat: 'M5 6h14v10h-7.500L8 19v-3H5V6Z',
  gear: 'M12 15a3 3 0 1 0 0-6 3 3 0 0 0 0 6ZM12 4v3M12 17v3M4 12h3M17 12h3M6.300 6.300l2.200 2.200M15.500 15.500l2.200 2.200M17.700 6.300l-2.200 2.200M8.500 15.500l-2.200 2.200',
  chevron: 'M10 7l5 5-5 5',
  power: 'M12 4v8M7.500 6.800a7 7 0 1 0 9 0',
  cross: 'M6 6l12 12M18 6L6 18',
  arrow: 'M5 12h14M13 6l6 6-6 6',
  more: 'M6 12h.01M12 12h.01M18 12h.01',
} as const;

export type IconName = keyof typeof PATHS;

export const Icon = ({ name }: { readonly name: IconName }) => (
  <svg class="icon" viewBox="0 0 24 24" aria-hidden="true">
    <path d={PATHS[name]} />
  </svg>
);

const OF_AGENT: readonly (readonly [RegExp, IconName])[] = [
  [/drbd|lvm|raid|iscsi|disk/i, 'disk'],
  [/filesystem|nfs|mount/i, 'folder'],
  [/ipaddr|ip6|address|vip/i, 'address'],
  [/nginx|apache|http|haproxy|tomcat|web/i, 'web'],
  [/mattermost|mail|slack/i, 'chat'],
];

export const iconOf = (agent: string): IconName => OF_AGENT.find(([pattern]) => pattern.test(agent))?.[1] ?? 'gear';

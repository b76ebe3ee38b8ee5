/** The texts of the History screen and of an opened incident, which are loaded on demand. */
import { language } from './index.ts';

const en = {
  search: 'Search by node, resource or text',
  show: 'Show',
  kinds: { '': 'Everything', problems: 'Problems', outages: 'Outages' },
  resource: 'Resource',
  node: 'Node',
  all: 'All',
  period: 'Period',
  periods: { 0: 'Any time', 1: 'Last hour', 24: 'Last 24 hours', 168: 'Last 7 days' },
  none: 'No matching incidents.',
  older: 'Show older incidents',
  allEvents: (count: number) => `Show all ${count} events`,
  copy: 'Copy as text',
  copied: 'Copied',
  phases: {
    detection: 'Detection',
    fencing: 'Fencing',
    link: 'Link down',
    outage: 'Down',
    start: 'Start',
    stop: 'Stop',
    promote: 'Promote',
    demote: 'Demote',
    migrate_to: 'Migrate out',
    migrate_from: 'Migrate in',
  } as Readonly<Record<string, string>>,
};

const ja: typeof en = {
  search: 'ノード、リソース、語句で検索',
  show: '表示',
  kinds: { '': 'すべて', problems: '障害', outages: 'サービス停止' },
  resource: 'リソース',
  node: 'ノード',
  all: 'すべて',
  period: '期間',
  periods: { 0: '全期間', 1: '過去 1 時間', 24: '過去 24 時間', 168: '過去 7 日間' },
  none: '該当する履歴はありません。',
  older: '以前の履歴を表示',
  allEvents: (count) => `全 ${count} 件のイベントを表示`,
  copy: 'テキストとしてコピー',
  copied: 'コピーしました',
  phases: {
    detection: '検知',
    fencing: 'フェンシング',
    link: 'リンク断',
    outage: 'ダウン',
    start: '起動',
    stop: '停止',
    promote: '昇格',
    demote: '降格',
    migrate_to: 'マイグレーション (移行元)',
    migrate_from: 'マイグレーション (移行先)',
  },
};

export const historyTexts = (): typeof en => ({ en, ja })[language.value];

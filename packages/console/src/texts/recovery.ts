/** The texts of the recovery dialog. */
import { language } from './index.ts';

const english = {
  title: 'Unblock failover',
  notWaiting: 'The cluster is not waiting for any absent node.',
  probing: 'Checking whether the absent nodes respond…',
  lastState: 'Last state',
  responding: 'Responding',
  responds: (how: string) => `Yes: ${how}`,
  noResponse: (addresses: readonly string[]) => (addresses.length === 0 ? 'No' : `No (tried ${addresses.join(', ')})`),
  mayRun: 'May be running',
  nothing: 'Nothing',
  more: 'Last known locations and stored state',
  disk: (version: number, members: readonly string[], until: string) =>
    `Configuration version ${version}. Last event: ${until}. Last members: ${members.join(', ')}.`,
  safe: 'Safe: repair fencing, or bring the node back',
  safeDetail: 'The cluster continues by itself as soon as the node is fenced or rejoins.',
  test: (device: string) => `Test ${device}`,
  fence: (node: string) => `Fence ${node} now`,
  lastResort: 'Last resort: power the host off yourself, then confirm it',
  needsAdministrator: 'Only an administrator can fence a node or confirm that it is powered off.',
};

const japanese: typeof english = {
  title: 'フェイルオーバーの再開',
  notWaiting: 'クラスタが待っている不在のノードはありません。',
  probing: '不在のノードが応答するか確認しています…',
  lastState: '最後の状態',
  responding: '応答',
  responds: (how) => `あり: ${how}`,
  noResponse: (addresses) => (addresses.length === 0 ? 'なし' : `なし（確認先: ${addresses.join(', ')}）`),
  mayRun: '稼働の可能性',
  nothing: 'なし',
  more: '最後に確認された配置と保存された状態',
  disk: (version, members, until) =>
    `設定バージョン ${version}。最後のイベント: ${until}。最後のメンバー: ${members.join(', ')}。`,
  safe: '安全な方法: フェンシングを修復するか、ノードを復帰させる',
  safeDetail: 'ノードのフェンシングまたは再参加が完了すると、クラスタは自動的に処理を続行します。',
  test: (device) => `${device} をテスト`,
  fence: (node) => `${node} を今すぐフェンシング`,
  lastResort: '最終手段: ホストの電源を手動で切り、電源断済みとして続行する',
  needsAdministrator: 'フェンシングと電源断の申告は、管理者のみ実行できます。',
};

export const recoveryTexts = () => (language.value === 'ja' ? japanese : english);

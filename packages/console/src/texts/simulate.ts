/** The texts of the Simulate screen. */
import { language } from './index.ts';

const english = {
  title: 'Simulate failures',
  intro: 'See how the cluster would react to a failure. Nothing is changed.',
  pendingFencing: 'These predictions assume that the pending fencing succeeds.',
  dies: (node: string) => `${node} fails`,
  fails: (resource: string, node: string) => `${resource} fails on ${node}`,
  quorum: 'Quorum is lost',
  witnessDown: 'The witness fails',
  resource: 'Failure of a resource',
  select: 'Select a resource',
  matrix: 'Single failures',
  choose: 'Select a failure to see what the cluster would do.',
  services: (count: number) => `${count} services`,
  stops: (services: string) => `${services} would stop`,
  mightStop: (services: string) => `${services} might stop`,
  interrupts: (services: string) => `brief outage of ${services}`,
  alreadyDown: (services: string) => `already down: ${services}`,
  impacts: {
    alreadyDown: 'already down',
    none: 'no interruption',
    interrupted: 'brief outage',
    down: 'would stop',
    uncertain: 'might stop',
  },
  unaffected: 'No service is interrupted.',
  actions: (count: number) => `Actions (${count})`,
  onHost: 'Simulate failure',
  asItIs: 'Show current state',
};

const japanese: typeof english = {
  title: '故障のシミュレーション',
  intro: '故障したときのクラスタの動きを計算して表示します。実際には何も変更しません。',
  pendingFencing: 'この予測は、未完了のフェンシングが成功することを前提としています。',
  dies: (node) => `${node} が故障`,
  fails: (resource, node) => `${node} で ${resource} が故障`,
  quorum: 'クォーラムを喪失',
  witnessDown: 'ウィットネスが停止',
  resource: 'リソースの故障',
  select: 'リソースを選択',
  matrix: '単一の故障',
  choose: '故障を選ぶと、クラスタの動きが表示されます。',
  services: (count) => `${count} 個のサービス`,
  stops: (services) => `停止: ${services}`,
  mightStop: (services) => `停止の可能性: ${services}`,
  interrupts: (services) => `一時中断: ${services}`,
  alreadyDown: (services) => `すでに停止中: ${services}`,
  impacts: {
    alreadyDown: 'すでに停止中',
    none: '中断なし',
    interrupted: '一時中断',
    down: '停止',
    uncertain: '停止の可能性',
  },
  unaffected: '中断するサービスはありません。',
  actions: (count) => `実行される操作（${count} 件）`,
  onHost: '故障をシミュレーション',
  asItIs: '現在の状態に戻す',
};

export const simulateTexts = () => (language.value === 'ja' ? japanese : english);

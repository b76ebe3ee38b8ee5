/** The texts of the panel of a resource. */
import { language } from './index.ts';

const english = {
  memberOf: 'Member of',
  move: 'Move to another node',
  placement: 'Placement',
  moved: (from: string, to: string) => `Moved from ${from} to ${to}.`,
  started: (resource: string, node: string) => `${resource} was started on ${node}.`,
  cause: (event: string) => `Cause: ${event}`,
  failures: 'Failures',
  failed: (resource: string, operation: string, node: string) => `${operation} of ${resource} failed on ${node}.`,
  settings: 'Settings',
  agent: 'Agent',
  detection: 'Failure detection',
  detections: { 'kernel-event': 'kernel event', suspended: 'suspended' },
  monitorEvery: (interval: string) => `monitor every ${interval}`,
  constraints: 'Constraints',
  operations: 'Recent operations',
  output: 'Agent output',
  needsOperator: 'Agent output needs the role operator.',
  missing: (nodes: readonly string[]) => `No answer from ${nodes.join(', ')}.`,
  none: 'None.',
};

const japanese: typeof english = {
  memberOf: '所属グループ:',
  move: 'ほかのノードへ移動',
  placement: '配置の理由',
  moved: (from, to) => `${from} から ${to} へ移動しました。`,
  started: (resource, node) => `${resource} を ${node} で起動しました。`,
  cause: (event) => `原因: ${event}`,
  failures: '故障',
  failed: (resource, operation, node) => `${node} で ${resource} の ${operation} が失敗しました。`,
  settings: '設定',
  agent: 'エージェント',
  detection: '故障の検知方法',
  detections: { 'kernel-event': 'カーネルイベント', suspended: '一時停止中' },
  monitorEvery: (interval) => `${interval}ごとの監視`,
  constraints: '制約',
  operations: '最近の操作',
  output: 'エージェントの出力',
  needsOperator: 'エージェントの出力を表示するには、オペレーターのロールが必要です。',
  missing: (nodes) => `${nodes.join(', ')} から応答がありません。`,
  none: 'ありません。',
};

export const detailTexts = () => (language.value === 'ja' ? japanese : english);

/** Reads the status, events, replies and alerts of eventful runs as a Japanese operator gets them. */
import { readdirSync, readFileSync } from 'node:fs';
import { ManagerCore, messageOf } from '@nyx/crm/core';
import {
  keepCommandMarks,
  keepMessagesAsData,
  type MessageLanguage,
  translatedResponse,
  withoutCommandMarks,
} from '@nyx/foundation';
import { inLanguage } from '@nyx/foundation/language';
import { expect, onTestFinished, test } from 'vitest';
import type { ManagedChecker } from '../src/managed/checkers/checker.ts';
import { runClusterScript } from '../src/managed/script/run-cluster-script.ts';

const FOLDER = new URL('clusters/', import.meta.url);
/** `NYX_TEST_ALL_SCRIPTS=1` runs every script, which takes minutes. */
const SCRIPTS = process.env.NYX_TEST_ALL_SCRIPTS
  ? readdirSync(FOLDER)
  : [
      'bmc-dies-with-its-host.txt',
      'change-while-peer-is-lost.txt',
      'failures-under-maintenance.txt',
      'one-of-two-returns.txt',
      'probe-not-launched.txt',
      'stop-fails-with-peer-in-standby.txt',
      'witness-nobody-wins.txt',
    ];

const COMMAND = /(nyxctl|journalctl|systemctl|drbdadm) [ -~]*/g;
/** The output of the simulated agents, devices and disks. */
const FOREIGN =
  /the device does not answer|connection refused|reservation conflict|it failed|no space is left in \/run|E[A-Z]+: [a-z -]+/gi;
const hasEnglish = (text: string): boolean => /[a-z]{2} [a-z]{2}/i.test(text.replace(COMMAND, '').replace(FOREIGN, ''));

function stringsIn(value: unknown): readonly string[] {
  if (typeof value === 'string') return [value];
  return Object.entries(value ?? {}).flatMap(([key, each]) => (key === 'id' ? [] : stringsIn(each)));
}

/** Runs a script, and returns every text that a reader of each language gets. */
function textsOf(script: string): Record<MessageLanguage, Set<string>> {
  const shown = { en: new Set<string>(), ja: new Set<string>() };
  const show = (render: () => unknown): void => {
    for (const language of ['en', 'ja'] as const) {
      for (const text of stringsIn(inLanguage(language, () => translatedResponse(render())))) shown[language].add(text);
    }
  };
  const reader: ManagedChecker = {
    property: 'the language of a reader affects only that reader',
    evaluations: 0,
    onAlert: (_, { payload }) => show(() => payload.text),
    onAnswer: ({ answer }) => show(() => answer),
    onStep({ manager }, _, effects) {
      if (!manager || effects.journal.length === 0) return;
      const { core } = manager;
      // The simulator's own core caches its status.
      show(() => [ManagerCore.prototype.status.call(core), core.recovery()]);
      for (const { message, code = '', parameters = {}, ...entry } of effects.journal) {
        // An alert or a stored outage is rendered from the stored message of its event.
        show(() => [messageOf({ ...entry, code, parameters }), message]);
      }
      expect(JSON.stringify([core.state, effects, core.status()]).match(/[\u3000-\u9fff]+/g)).toBeNull();
    },
  };
  runClusterScript(readFileSync(new URL(script, FOLDER), 'utf8'), () => {}, [reader]);
  return shown;
}

test.each(SCRIPTS)(
  'stored messages read as plain English does, and a Japanese reader sees no English and leaves no Japanese: %s',
  (name) => {
    onTestFinished(keepCommandMarks());
    const plain = textsOf(name).en;
    onTestFinished(keepMessagesAsData());
    const { en, ja } = textsOf(name);
    // A difference shows code that searches or cuts a message, which the other tests see only as plain English.
    expect(en).toEqual(plain);
    expect(ja).toContain('クラスタの状態遷移が完了しました');
    expect([...ja].map(withoutCommandMarks).filter(hasEnglish)).toEqual([]);
  },
  600_000,
);

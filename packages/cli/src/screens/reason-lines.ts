/**
 * Formats the answers of `why`, `why-not` and `what-if`: the outcome, its reasons, the score of each node, and the next
 * command to run.
 */

import type { ResourceArrival, WhatIfAnswer, WhyAnswer, WhyNotAnswer } from '@nyx/contract';
import { marked, printable, printableMessage } from '@nyx/foundation';
import type { ActionReason, CandidateReasons, MemberReasons } from '@nyx/scheduler';
import type { Terminal } from '../terminal/terminal.ts';
import { labeledLines } from './table.ts';
import { foldLine, hangingText, momentNear, widest } from './text.ts';

/** The prefix and suffix of suggested commands. */
interface Place {
  readonly program: string;
  /** The options that select an input file. Empty for the live cluster. */
  readonly files: string;
}

/** The optional sections to print with the answer. */
interface Shown extends Place {
  readonly scores: boolean;
  readonly actions: boolean;
}

type Paper = Pick<Terminal, 'styles' | 'columns'>;

const sentence = (text: string): string => {
  const plain = printableMessage(text);
  return `${plain.slice(0, 1).toUpperCase()}${plain.slice(1)}.`;
};
/** Adds a period without capitalizing the text, which may start with a resource or node name. */
const statement = (text: string): string => `${printableMessage(text)}.`;

/** Formats the outcome and its reasons. A single reason goes in the same sentence as the outcome. */
function answerLines({ sentence: what, reasons }: WhyAnswer | WhyNotAnswer, { columns }: Paper): readonly string[] {
  const [only, ...others] = reasons;
  if (only && others.length === 0 && !what.includes(':')) {
    return hangingText('', statement(`${what}: ${only.sentence}`), columns);
  }
  return [
    ...hangingText('', reasons.length === 0 ? statement(what) : `${printable(what)}:`, columns),
    ...reasons.flatMap(({ sentence: why, depth }) =>
      hangingText(`${'  '.repeat(depth + 1)}${depth === 0 ? '●' : '↳'} `, printableMessage(why), columns),
    ),
  ];
}

const VERDICTS = { chosen: '✓', possible: '○', forbidden: '✗', unavailable: '✗' } as const;
const INFINITE = 1_000_000;
const scoreText = (score: number): string =>
  score >= INFINITE ? 'INFINITY' : score <= -INFINITE ? '-INFINITY' : String(score);

function candidateLines(heading: string, candidates: readonly CandidateReasons[], paper: Paper): readonly string[] {
  if (candidates.length === 0) return [];
  const names = widest(candidates.map(({ node }) => node));
  const scores = widest(candidates.map(({ score }) => scoreText(score)));
  return [
    ...foldLine(paper.styles.bold(heading), paper.columns),
    ...candidates.flatMap(({ node, verdict, score, parts, lostBecause }) => {
      const first = `  ${VERDICTS[verdict]} ${node.padEnd(names)}  ${scoreText(score).padStart(scores)}  `;
      const sum = parts.map((part) => `${part.sentence} ${scoreText(part.score)}`).join(', ');
      return hangingText(
        first,
        printable(lostBecause === null ? sum : `${sum} (${lostBecause})`.trimStart()),
        paper.columns,
      ).map((line) => line.trimEnd());
    }),
  ];
}

/**
 * Chooses the group member or clone instance whose scores are shown: the first one that is assigned to a node, or else
 * the first one.
 */
const mostInformative = (members: readonly MemberReasons[]): MemberReasons | undefined =>
  members.find(({ nextNode }) => nextNode !== null) ?? members[0];

/** Formats the score of each node. For a promotable resource, shows the promotion scores. */
function scoreLines({ resource, members, promotions }: WhyAnswer | WhyNotAnswer, paper: Paper): readonly string[] {
  if (promotions.length > 0) return candidateLines('Promotion scores', promotions, paper);
  const member = mostInformative(members);
  if (!member) return [];
  const whose = member.resource === resource ? '' : ` for ${member.resource}`;
  return candidateLines(`Node scores${whose}`, member.candidates, paper);
}

/** Action kinds that are self-explanatory, so their purpose is not printed. */
const PLAIN_STEPS: readonly string[] = ['start', 'stop', 'promote', 'demote', 'monitor', 'migrateTo', 'migrateFrom'];

/** Formats the planned actions and what each one waits for. */
function stepLines({ actions, orders }: WhyAnswer, { styles, columns }: Paper): readonly string[] {
  if (actions.length === 0) return ['No actions are planned.'];
  const waits = ({ kind, waitsFor, purpose }: ActionReason): string =>
    `${waitsFor.length === 0 ? 'immediately' : `after ${waitsFor.join(', ')}`}${PLAIN_STEPS.includes(kind) ? '' : ` (${purpose})`}`;
  const rows = actions.map((action) => [`  ${action.sentence}`, printable(waits(action))] as const);
  return [
    styles.bold('Planned actions'),
    ...labeledLines(rows, columns),
    ...(orders.length === 0 ? [] : foldLine(styles.bold('Ordering constraints that involve this resource'), columns)),
    ...orders.flatMap((order) => hangingText('  ', printable(order), columns)),
  ];
}

function suggestionLines(
  { suggestion }: WhyAnswer | WhyNotAnswer,
  { program, files }: Place,
  { styles, columns }: Paper,
): readonly string[] {
  if (!suggestion) return [];
  const { instructions, command, assumption } = suggestion;
  const isQuestion = command?.startsWith('why') ?? false;
  const next =
    command !== null && (files === '' || isQuestion) ? marked`Next: [[${program} ${command}${files}]]` : null;
  // A suggested `what-if` command is labeled as a preview. The label "Next:" is reserved for other suggested commands,
  // such as a fix.
  const tried =
    assumption &&
    marked`To preview the effect: [[${program} what-if ${JSON.stringify(printable(assumption))}${files}]]`;
  const line = next ?? tried;
  return [
    ...(instructions === null ? [] : hangingText('To do: ', statement(instructions), columns)),
    ...(line === null ? [] : [styles.dim(line)]),
  ];
}

function explanationLines(answer: WhyAnswer | WhyNotAnswer, paper: Paper, shown: Shown): readonly string[] {
  return [
    ...answerLines(answer, paper),
    ...answer.remarks.flatMap((remark) => hangingText('Note: ', statement(remark), paper.columns)),
    ...(answer.decidedByScore || shown.scores ? scoreLines(answer, paper) : []),
  ];
}

/** Describes when a resource moved to its node or was started there, and the root cause. */
export const arrivalLines = (arrivals: readonly ResourceArrival[], { columns }: Paper): readonly string[] =>
  arrivals.flatMap(({ at, resource, from, cause }) => {
    const when = momentNear(at, new Date().toISOString());
    const what = from === null ? `${resource} was last started at ${when}` : `Moved from ${from} at ${when}`;
    return hangingText('', statement(cause === null ? what : `${what}: ${cause}`), columns);
  });

/** Formats the answer to `why`. */
export const whyLines = (answer: WhyAnswer, paper: Paper, shown: Shown): readonly string[] => [
  ...explanationLines(answer, paper, shown),
  ...(shown.actions
    ? stepLines(answer, paper)
    : answer.actions
        .filter(
          ({ kind, purpose }) =>
            kind === 'fence' && !answer.reasons.some((reason) => reason.sentence.includes(purpose)),
        )
        .flatMap(({ sentence: what, purpose }) =>
          hangingText('First: ', statement(`${what}: ${purpose}`), paper.columns),
        )),
  ...suggestionLines(answer, shown, paper),
];

/** Formats the answer to `why-not`. */
export const whyNotLines = (answer: WhyNotAnswer, paper: Paper, shown: Omit<Shown, 'actions'>): readonly string[] => [
  ...explanationLines(answer, paper, { ...shown, actions: false }),
  ...suggestionLines(answer, shown, paper),
];

const ACTIONS_SHOWN_MAX = 8;

/**
 * Formats the answer to `what-if`. It suggests no next command, because other commands describe the real cluster rather
 * than the hypothetical one.
 */
export function whatIfLines(answer: WhatIfAnswer, paper: Paper, showsActions = false): readonly string[] {
  const { assumed, differences, changes, blocked, services } = answer;
  const { styles, columns } = paper;
  const rows = differences.map(
    ({ resource, before, after }) => [`  ${resource}`, `${printable(before)} → ${printable(after)}`] as const,
  );
  // Only the answer of a live cluster names the services that would restart in place.
  const isSummarized = !showsActions && services !== null && changes.length > ACTIONS_SHOWN_MAX;
  const restarts = (isSummarized ? services : [])
    .filter(
      ({ id, impact, alreadyDown }) =>
        impact === 'interrupted' && !alreadyDown && !differences.some(({ resource }) => resource === id),
    )
    .map(({ id }) => [`  ${id}`, 'interrupted, but stays in place'] as const);
  const down = (services ?? [])
    .filter(({ alreadyDown }) => alreadyDown)
    .map(
      ({ id, impact }) =>
        [`  ${id}`, `already down, and ${impact === 'down' ? 'no recovery is expected' : 'would recover'}`] as const,
    );
  const actions = isSummarized
    ? [styles.dim(`To list the ${changes.length} planned actions, add --actions.`)]
    : [styles.bold('Planned actions'), ...changes.flatMap((change) => hangingText('  ', printable(change), columns))];
  return [
    ...hangingText('If ', `${printable(assumed.join(', and '))}:`, columns),
    ...(differences.length === 0 ? hangingText('  ', 'No resource would change location.', columns) : []),
    ...labeledLines([...down, ...rows, ...restarts], columns),
    ...(changes.length === 0 ? ['No actions would be taken.'] : actions),
    ...blocked.flatMap(({ resource, sentence: why }) =>
      hangingText(`  ${styles.bad('✗')} `, `${resource} would be blocked: ${sentence(why)}`, columns),
    ),
    ...(answer.witness ? hangingText('', `${printable(answer.witness)}.`, columns) : []),
    ...(answer.obstacle ? hangingText('', printableMessage(answer.obstacle), columns).map(styles.warn) : []),
  ];
}

/** Compares outcomes: what runs where in which role, what was interrupted, and which nodes were fenced. */
import type { Decisions } from './answer.ts';
import { type Difference, fault, question, without } from './difference.ts';
import type { Relations } from './relations.ts';
import { type Step, stepName } from './step.ts';

/** The steps that belong to an outcome, with the word for each. */
const EVENTS: Readonly<Record<string, string>> = {
  stop: 'stops',
  demote: 'demotes',
  migrate_to: 'migrates',
  reload: 'reloads',
  fence: 'fences',
  unfence: 'unfences',
};

/** Returns the outcome as sorted facts, such as `runs web @n1`, `promotes db @n1`, `stops web @n2` or `fences @n3`. */
export function outcomeOf({ rounds, activeAtEnd }: Decisions, relations: Relations): readonly string[] {
  const fact = (word: string, { resource, node }: Pick<Step, 'resource' | 'node'>): string =>
    stepName({ verb: word, detail: '', resource: relations.nameOf(resource), node });
  const events = rounds.flatMap((steps) => {
    const facts = steps.flatMap((step) => (EVENTS[step.verb] ? [fact(EVENTS[step.verb] ?? '', step)] : []));
    // The stop that ends a live migration interrupts nothing.
    const cleanups = steps.filter(({ verb }) => verb === 'migrate_to').map((step) => fact('stops', step));
    return without(facts, cleanups);
  });
  const roles = activeAtEnd.flatMap((each) => [
    fact('runs', each),
    ...(each.isPromoted ? [fact('promotes', each)] : []),
  ]);
  return [...roles, ...events].sort();
}

/** Returns a difference for each resource that does something `less`, `more` or `elsewhere` in our facts than in theirs. */
export function compareFacts(theirs: readonly string[], ours: readonly string[]): readonly Difference[] {
  const sides = [
    ...without(theirs, ours).map((fact) => ({ fact, isOurs: false })),
    ...without(ours, theirs).map((fact) => ({ fact, isOurs: true })),
  ];
  return [...Map.groupBy(sides, ({ fact }) => fact.split(' @')[0] ?? '')].map(([subject, facts]) => {
    const [lost, gained] = [false, true].map((side) =>
      facts.filter(({ isOurs }) => isOurs === side).map(({ fact }) => fact.split(' @')[1]),
    ) as [string[], string[]];
    const change = ['less', 'elsewhere', 'more'][1 + Math.sign(gained.length - lost.length)];
    const word = subject.split(/[ =]/)[0];
    const details = `${subject}, only there [${lost.join(' ')}], only here [${gained.join(' ')}]`;
    return (word === 'fences' ? fault : question)(`${word} ${change}`, details);
  });
}

/** Answers for the build in the directory that the argument names: one line of JSON for each line of JSON that it reads. */
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { answerOf } from './answer.ts';

const build = await import(join(process.argv[2] ?? '', 'packages/scheduler/src/index.ts'));
for await (const line of createInterface({ input: process.stdin })) {
  process.stdout.write(`${JSON.stringify(answerOf(build, JSON.parse(line)))}\n`);
}

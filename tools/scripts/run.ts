/** `node tools/scripts/run.ts SCRIPT [ARGUMENT...]`: runs a package script of `table.ts`. */
import { dispatch } from './dispatch.ts';

const [name = '', ...words] = process.argv.slice(2);
const result = dispatch(name, words);
if ('help' in result) {
  console.log(result.help);
} else if ('error' in result) {
  console.error(result.error);
  process.exitCode = 2;
} else {
  if (!process.execve) throw new Error('This platform cannot run the scripts of Nyx. Use Linux.');
  // The program replaces this process, so that it gets the signals and can remove its lab.
  process.execve('/usr/bin/env', ['env', ...result.run], process.env);
}

/** Provides the OCF scripts of a Debian release for tests, from this machine's own mirror. */
import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { DEFAULT_OCF_ROOT } from '../src/io/agent-files.ts';

const CACHE = join(import.meta.dirname, '..', '..', '..', '.cache', 'resource-agents');

/** Uses private package lists, so the machine's own stay as they are. apt verifies the signatures. */
const DOWNLOAD = `suite=$0 work=$(mktemp -d -p "$PWD")
trap 'rm -rf "$work"' EXIT
cd "$work"
mkdir lists
mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' | head -n 1)
echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg target=Packages] $mirror $suite main" >sources.list
set -- -qq -o Dir::Etc::sourcelist="$work/sources.list" -o Dir::Etc::sourceparts=- -o Dir::State::lists="$work/lists" \\
  -o Dir::State::status=/dev/null -o Dir::Cache="$work" -o Dir::Cache::pkgcache=pkgcache.bin
apt-get "$@" update
apt-get "$@" download resource-agents
dpkg-deb --extract resource-agents_*.deb tree
mv -T tree "../$suite"`;

/** Returns the OCF root of the release's resource-agents package, installed or downloaded. Rejects if apt fails. */
export async function packagedOcfRoot(suite: string): Promise<string> {
  if (readFileSync('/etc/os-release', 'utf8').includes(`VERSION_CODENAME=${suite}\n`)) return DEFAULT_OCF_ROOT;
  mkdirSync(CACHE, { recursive: true });
  if (!existsSync(join(CACHE, suite))) await promisify(execFile)('sh', ['-euc', DOWNLOAD, suite], { cwd: CACHE });
  return join(CACHE, suite, DEFAULT_OCF_ROOT);
}

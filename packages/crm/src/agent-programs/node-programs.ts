/** `crm_node`, `pacemakerd` and `crm_error`: report the node, the membership, the version and exit code meanings. */
import { EXIT_MEANINGS, PROGRAM_EXIT } from './exit-codes.ts';
import { parseProgramOptions, unsupportedCall } from './option-words.ts';
import { PACEMAKER_VERSION } from './pacemaker-version.ts';
import { type AgentProgram, type KnownCluster, ProgramFailure } from './program-call.ts';

const NODE_COMMANDS = ['name', 'id', 'list', 'partition', 'quorum', 'name-for-id'] as const;

export const crmNode: AgentProgram = async ({ words }, cluster) => {
  const options = parseProgramOptions(words, {
    flags: {
      name: 'n name',
      id: 'i cluster-id',
      list: 'l list',
      partition: 'p partition',
      quorum: 'q quorum',
      quiet: 'Q quiet',
      verbose: 'V verbose',
    },
    values: { 'name-for-id': 'N name-for-id' },
  });
  const { name, id } = cluster.self;
  switch (options.last(...NODE_COMMANDS) as (typeof NODE_COMMANDS)[number] | undefined) {
    case 'name':
      return `${name}\n`;
    case 'id':
      return `${id}\n`;
    case 'list':
      return (await cluster.known()).model.nodes
        .map((node) => `${node.id} ${node.name} ${node.presence === 'member' ? 'member' : 'lost'}\n`)
        .join('');
    case 'partition':
      return `${membersOf(await cluster.known()).join(' ')}\n`;
    case 'quorum':
      return `${(await cluster.known()).model.quorate ? 1 : 0}\n`;
    case 'name-for-id': {
      const wanted = options.required('name-for-id');
      const node = (await cluster.known()).model.nodes.find((each) => each.id === wanted);
      if (!node) throw new ProgramFailure(PROGRAM_EXIT.noHost, `there is no node with ID ${wanted}`);
      return `${node.name}\n`;
    }
    case undefined:
      throw new ProgramFailure(PROGRAM_EXIT.usage, 'the command line has no option that selects an action');
  }
};

const membersOf = ({ model }: KnownCluster): readonly string[] =>
  model.nodes.filter(({ presence }) => presence === 'member').map((node) => node.name);

export const versionProgram: AgentProgram = ({ words }) => {
  const options = parseProgramOptions(words, { flags: { version: '$ version' } });
  if (!options.has('version'))
    throw new ProgramFailure(
      PROGRAM_EXIT.usage,
      'only --version is supported; to start Nyx, run: systemctl start nyxd',
    );
  return `Pacemaker ${PACEMAKER_VERSION}\nAnswered by Nyx\n`;
};

export const errorMeanings: AgentProgram = ({ words }) => {
  const numbers = words.filter((word) => /^\d+$/.test(word));
  parseProgramOptions(
    words.filter((word) => !numbers.includes(word)),
    { flags: { exit: 'X exit', list: 'l list' } },
  );
  if (words.some((word) => word === '-l' || word === '--list')) {
    return [...EXIT_MEANINGS].map(([code, meaning]) => `${String(code).padStart(3)}: ${meaning}\n`).join('');
  }
  if (numbers.length === 0) throw unsupportedCall('Nyx does not support crm_error without an exit code');
  return numbers
    .map((number) => `${EXIT_MEANINGS.get(Number(number)) ?? 'This exit code has no defined meaning'}\n`)
    .join('');
};

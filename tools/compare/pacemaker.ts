/** Drives Debian's Pacemaker through its command-line tools. The XML follows "Pacemaker Explained". */
import { assertNever } from '@nyx/foundation';
import type { Lab } from '../lab/lab-client.ts';
import { INSTALL_LOGGING_AGENT } from '../lab/logging-agent.ts';
import { BEGIN_COROSYNC, pacemakerFiles, parametersOf } from '../lab/pacemaker.ts';
import { type Command, type Product, serviceOf } from './product.ts';
import {
  type Constraint,
  cloneOptionsOf,
  constraintsOf,
  type Naming,
  NODES,
  operationsOf,
  type Resource,
  splitReference,
} from './shape.ts';

/** Nyx's default. Pacemaker's is INFINITY. */
const MIGRATION_THRESHOLD = 3;
const ALL_BUT_FENCING = ['constraints', 'resources'].map((part) => `//${part}/*[not(starts-with(@id, "power-"))]`);
const OBSERVE =
  'crm_mon --output-as=xml --exclude=all --include=nodes && crmadmin -t 2000ms -S "$(crmadmin -t 2000ms -Dq)"';

function element(tag: string, attributes: Readonly<Record<string, unknown>>, ...children: readonly string[]): string {
  const given = Object.entries(attributes).filter(([, value]) => value !== undefined);
  return `<${tag}${given.map(([name, value]) => ` ${name}="${value}"`).join('')}>${children.join('')}</${tag}>`;
}

const capitalized = (word: string | undefined): string | undefined =>
  word?.replace(/^./, (first) => first.toUpperCase());

function resourceOf(resource: Resource, idOf: Naming): string {
  const { group, mode, migrationThreshold = MIGRATION_THRESHOLD } = resource;
  const pairs = (tag: string, id: string, values: Readonly<Record<string, string | number | boolean>>): string =>
    element(tag, { id }, parametersOf(id, values));
  const primitive = (id: string): string => {
    const operations = operationsOf(resource).map(([operation, settings], index) =>
      element('op', { id: `${id}-op-${index}`, name: operation, interval: 0, ...settings }),
    );
    return element(
      'primitive',
      { id, class: 'ocf', provider: 'lab', type: 'Logged' },
      pairs('meta_attributes', `${id}-meta`, { 'migration-threshold': migrationThreshold }),
      element('operations', {}, ...operations),
    );
  };
  const content = (id: string): string =>
    group ? element('group', { id }, ...group.map((name) => primitive(idOf(name)))) : primitive(id);
  const id = idOf(resource.id);
  if (mode === undefined) return content(id);
  // A cloned group would inherit `ordered=false`, and start its members in parallel.
  const { ordered, ...others } = cloneOptionsOf(resource);
  const options = { promotable: mode === 'promotable', ...others, ...(ordered && { ordered }) };
  return element('clone', { id }, pairs('meta_attributes', `${id}-options`, options), content(`${id}-instance`));
}

function constraintOf(constraint: Constraint, id: string, idOf: Naming): string {
  if ('order' in constraint) {
    const [firstAction = 'start', first] = splitReference(constraint.order[0]);
    const [secondAction = 'start', second] = splitReference(constraint.order[1]);
    const steps = [
      ['first', idOf(first)],
      ['first-action', firstAction],
      ['then', idOf(second)],
      ['then-action', secondAction],
    ];
    const { kind, symmetrical } = constraint;
    return element('rsc_order', { id, ...Object.fromEntries(steps), kind: capitalized(kind), symmetrical });
  }
  if ('locate' in constraint) {
    const [role, name] = splitReference(constraint.locate);
    const { prefer: node, score } = constraint;
    return element('rsc_location', { id, rsc: idOf(name), role: capitalized(role), node, score });
  }
  const [dependent, primary, score] =
    'colocate' in constraint
      ? [constraint.colocate, constraint.with, 'INFINITY']
      : [constraint.separate, constraint.from, '-INFINITY'];
  const [role, name] = splitReference(primary);
  const target = { 'with-rsc': idOf(name), 'with-rsc-role': capitalized(role) };
  return element('rsc_colocation', { id, rsc: idOf(dependent), ...target, score });
}

function wordsOf(command: Command): readonly string[] {
  switch (command.verb) {
    case 'stop':
    case 'start': {
      const setRole =
        command.verb === 'stop' ? ['--set-parameter=target-role', '-v', 'Stopped'] : ['-d', 'target-role'];
      return ['crm_resource', '--resource', command.resource, '--meta', ...setRole];
    }
    case 'move': {
      const role = command.isPromotable ? ['--promoted'] : [];
      return ['crm_resource', '--resource', command.resource, '--move', '--node', command.node, ...role];
    }
    case 'standby':
    case 'unstandby':
      return ['crm_attribute', '--node', command.node, '-n', 'standby', '-v', String(command.verb === 'standby')];
    case 'maintenance':
      return ['crm_attribute', '--name', 'maintenance-mode', '--update', String(command.isOn)];
    case 'cleanup':
      return ['crm_resource', '--cleanup'];
    default:
      return assertNever(command, 'command');
  }
}

async function run(lab: Lab, node: string, words: readonly string[], input = ''): Promise<void> {
  const { status, stderr } = await lab.exec(node, words, input);
  if (status !== 0) throw new Error(`${words.join(' ')} failed on ${node}: ${stderr}`);
}

const { corosync, cib } = pacemakerFiles({ nodes: NODES.length, fencing: true, dummies: [] });
const SERVICE = `${INSTALL_LOGGING_AGENT}${BEGIN_COROSYNC}exec pacemakerd >/var/log/pacemaker/output 2>&1`;

export const PACEMAKER: Product = {
  name: 'Pacemaker',
  labOptions: { service: serviceOf(SERVICE, corosync, cib) },
  async configure(lab, node, shape, idOf) {
    await run(lab, node, ['cibadmin', '--delete-all', '--force', '--xpath', ALL_BUT_FENCING.join('|')]);
    const resources = shape.resources.map((each) => resourceOf(each, idOf));
    const constraints = constraintsOf(shape).map((each, index) => constraintOf(each, `constraint-${index}`, idOf));
    const xml = element(
      'configuration',
      {},
      element('resources', {}, ...resources),
      element('constraints', {}, ...constraints),
    );
    await run(lab, node, ['cibadmin', '--modify', '--scope', 'configuration', '--xml-pipe'], xml);
  },
  submit: (lab, node, command) => run(lab, node, wordsOf(command)),
  async observe(lab, node) {
    const { stdout } = await lab.exec(node, ['sh', '-c', OBSERVE]);
    if (!stdout.includes('<nodes>')) return null;
    const online = stdout.matchAll(/<node name="([^"]*)"[^>]* online="true"[^>]* pending="false"/g);
    const isIdle = stdout.includes('S_IDLE') && !stdout.includes('unclean="true"');
    return { members: [...online].map(([, name = '']) => name), isIdle };
  },
};

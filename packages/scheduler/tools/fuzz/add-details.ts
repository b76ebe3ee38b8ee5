/**
 * Adds less common features to a generated cluster: templates, tags, attribute sets with rules and legacy role names.
 *
 * These are drawn last, so they do not change the rest of the cluster for a given seed.
 */
import type { Draw } from './draw.ts';
import { type Element, element, walk } from './element.ts';
import { pairs } from './layout.ts';

interface Document {
  readonly draw: Draw;
  readonly configuration: Element;
  readonly nowSeconds: number;
}

/** Returns all elements with the given name, in document order. */
const all = (root: Element, name: string): readonly Element[] => [...walk(root)].filter((each) => each.name === name);

export function addDetails(document: Document): void {
  addRuledBlocks(document);
  addOperationMeta(document);
  addDefaultsByRule(document);
  addHealthOptions(document);
  addTags(document);
  makeTemplates(document);
  useOldNames(document);
}

function makeRule({ draw, configuration, nowSeconds }: Document, onlyDates: boolean): Element {
  const id = draw.id('drule');
  const day = (offset: number): string => new Date((nowSeconds + offset * 86_400) * 1000).toISOString();
  const byNode = element('expression', {
    id: `${id}-e`,
    attribute: '#uname',
    operation: draw.pick(['eq', 'ne']),
    value: draw.one(all(configuration, 'node'))?.attributes.uname ?? 'n1',
  });
  const byDate = draw.pick([
    element('date_expression', { id: `${id}-e`, operation: 'in_range', start: day(-2), end: day(draw.pick([-1, 1])) }),
    element('date_expression', { id: `${id}-e`, operation: 'lt', end: day(draw.pick([-1, 1])) }),
    element('date_expression', { id: `${id}-e`, operation: 'gt', start: day(draw.pick([-1, 1])) }),
    element('date_expression', { id: `${id}-e`, operation: 'date_spec' }, [
      element('date_spec', { id: `${id}-s`, hours: draw.pick(['0-8', '9-16']), weekdays: draw.pick(['1-5', '6-7']) }),
    ]),
  ]);
  return element('rule', { id, score: 'INFINITY' }, [onlyDates || draw.chance(50) ? byDate : byNode]);
}

/**
 * Randomly adds attribute sets with rules to the generated CIB. Among the sets whose rule matches, the one with the
 * highest score wins.
 */
function addRuledBlocks(document: Document): void {
  const { draw, configuration } = document;
  for (const primitive of all(configuration, 'primitive')) {
    if (primitive.attributes.class === 'stonith') continue;
    if (draw.feature('meta attributes by rule', 15, 40)) {
      const [block] = pairs(draw, 'meta_attributes', {
        [draw.pick(['resource-stickiness', 'priority', 'migration-threshold'])]: draw.pick(['1', '3', '200']),
      });
      if (!block) continue;
      block.attributes.score = draw.pick(['1', '5']);
      block.children.unshift(makeRule(document, true));
      primitive.children.unshift(block);
    }
    if (draw.feature('parameters by rule', 15, 40)) {
      const [block] = pairs(draw, 'instance_attributes', { mode: draw.pick(['a', 'b']) });
      if (!block) continue;
      block.children.unshift(makeRule(document, false));
      primitive.children.unshift(block);
    }
  }
}

function addOperationMeta({ draw, configuration }: Document): void {
  for (const operation of all(configuration, 'op')) {
    if (!draw.feature('meta attributes of an operation', 10, 30)) continue;
    const values = draw.pick<Readonly<Record<string, string>>>([
      { timeout: '33s' },
      { 'on-fail': 'ignore' },
      { enabled: 'false' },
    ]);
    if (Object.keys(values).every((name) => operation.attributes[name] === undefined)) {
      operation.children.push(...pairs(draw, 'meta_attributes', values));
    }
  }
}

function addDefaultsByRule(document: Document): void {
  const { draw, configuration } = document;
  const add = (section: string, expression: Element, values: Readonly<Record<string, string>>): void => {
    const [block] = pairs(draw, 'meta_attributes', values);
    const defaults = all(configuration, section)[0];
    if (!block || !defaults) return;
    block.children.unshift(element('rule', { id: draw.id('default-rule'), score: 'INFINITY' }, [expression]));
    defaults.children.push(block);
  };
  const id = draw.id('default-expr');
  if (draw.feature('operation defaults by rule', 8, 100)) {
    const expression = element('op_expression', { id, name: draw.pick(['monitor', 'start']) });
    add('op_defaults', expression, draw.pick([{ timeout: '50s' }, { 'on-fail': 'stop' }]));
  }
  if (draw.feature('resource defaults by rule', 8, 100)) {
    const expression = element('rsc_expression', { id: `${id}-r`, class: 'ocf', provider: 'pacemaker' });
    add('rsc_defaults', expression, draw.pick([{ 'resource-stickiness': '7' }, { 'migration-threshold': '1' }]));
  }
}

function addHealthOptions({ draw, configuration }: Document): void {
  const options = all(configuration, 'cluster_property_set')[0];
  if (!options?.children.some((pair) => pair.attributes.name === 'node-health-strategy')) return;
  const values: Record<string, string> = {};
  if (draw.chance(40)) values['node-health-base'] = '50';
  if (draw.chance(40)) values['node-health-yellow'] = draw.pick(['-5', '-INFINITY']);
  if (draw.chance(40)) values['node-health-red'] = draw.pick(['-20', '0']);
  for (const [name, value] of Object.entries(values)) {
    options.children.push(element('nvpair', { id: draw.id('health'), name, value }));
  }
  const resource = draw.one(all(configuration, 'primitive'));
  if (resource && draw.chance(50)) {
    resource.children.unshift(...pairs(draw, 'meta_attributes', { 'allow-unhealthy-nodes': 'true' }));
  }
}

/** In some generated CIBs, adds a tag for two random resources and a location constraint on that tag. */
function addTags({ draw, configuration }: Document): void {
  const resources = all(configuration, 'resources')[0]?.children ?? [];
  const constraints = all(configuration, 'constraints')[0];
  if (!constraints || resources.length < 2 || !draw.feature('tag', 10, 100)) return;
  const references = draw.some(resources, 2).map((resource) => element('obj_ref', { id: resource.attributes.id }));
  configuration.children.push(element('tags', {}, [element('tag', { id: 'tagged' }, references)]));
  const node = draw.one(all(configuration, 'node'))?.attributes.uname;
  const score = draw.pick(['INFINITY', '-INFINITY', '20']);
  constraints.children.push(element('rsc_location', { id: 'loc-tagged', rsc: 'tagged', node, score }));
}

/**
 * For randomly chosen primitives, moves the agent and some settings into a resource template that the primitive
 * references.
 */
function makeTemplates({ draw, configuration }: Document): void {
  const section = all(configuration, 'resources')[0];
  for (const [place, primitive] of all(configuration, 'primitive').entries()) {
    if (!section || primitive.attributes.class === 'stonith' || !draw.feature('template', 12, 30)) continue;
    const { id, ...agent } = primitive.attributes;
    const own = primitive.children.filter(() => draw.chance(30));
    const shared = primitive.children.filter((child) => !own.includes(child));
    section.children.unshift(element('template', { id: `template-${place}`, ...agent }, shared));
    primitive.attributes = { id: id ?? '', template: `template-${place}` };
    primitive.children = own;
  }
}

/** In some generated CIBs, replaces the role names Promoted and Unpromoted with their legacy equivalents. */
function useOldNames({ draw, configuration }: Document): void {
  if (!draw.feature('old names of roles', 10, 100)) return;
  const old: Readonly<Record<string, string>> = { Promoted: 'Master', Unpromoted: 'Slave' };
  for (const each of walk(configuration)) {
    for (const [name, value] of Object.entries(each.attributes)) {
      const replaced = old[value];
      if (replaced !== undefined && name !== 'id') each.attributes[name] = replaced;
    }
  }
}

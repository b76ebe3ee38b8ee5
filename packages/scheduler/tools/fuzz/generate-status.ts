/** Generates a random status section: node membership and the operation history of each resource. */

import { type Element, element } from './element.ts';
import { type Activity, makeActivity } from './generate-activity.ts';
import { NodeHistory } from './history.ts';
import { type GeneratedNode, type GeneratedPrimitive, type GeneratedResource, type Layout, pairs } from './layout.ts';

const PRESENCE: Readonly<Record<GeneratedNode['state'], Readonly<Record<string, string>>>> = {
  online: { in_ccm: 'true', crmd: 'online', join: 'member', expected: 'member' },
  offline: { in_ccm: 'false', crmd: 'offline', join: 'down', expected: 'down' },
  unclean: { in_ccm: 'false', crmd: 'offline', join: 'member', expected: 'member' },
  pending: { in_ccm: 'true', crmd: 'offline', join: 'down', expected: 'member' },
  joining: { in_ccm: 'true', crmd: 'online', join: 'down', expected: 'member' },
  unseen: {},
};

export function makeStatus(layout: Layout): Element {
  const histories = new Map<string, NodeHistory>();
  for (const node of layout.nodes) {
    // A node that is rejoining may still have history from before it left.
    const isKnown = node.state === 'joining' && layout.draw.chance(50);
    if (node.state === 'online' || node.state === 'unclean' || isKnown) {
      histories.set(node.name, new NodeHistory(node.name, layout.nowSeconds));
    }
  }
  const activity = makeActivity(layout, histories);
  if (!layout.draw.feature('first start', 10, 100)) {
    for (const resource of layout.resources) placeResource(activity, resource);
    placeOrphans(activity);
  }
  const states = layout.nodes.flatMap((node) => stateOf(layout, node, histories));
  return element('status', {}, states);
}

function stateOf(layout: Layout, node: GeneratedNode, histories: ReadonlyMap<string, NodeHistory>): readonly Element[] {
  const history = histories.get(node.name);
  if (node.state === 'unseen') return [];
  const attributes = pairs(layout.draw, 'instance_attributes', Object.fromEntries(node.transient));
  const children = [
    ...(history ? [history.written()] : []),
    ...(attributes.length > 0 ? [element('transient_attributes', { id: node.id }, attributes)] : []),
  ];
  const presence = presenceOf(layout, node);
  return [element('node_state', { id: node.id, uname: node.name, ...presence }, children)];
}

/**
 * Returns the membership attributes of a node. Some themes use arbitrary combinations, as seen while a node joins or
 * leaves.
 */
function presenceOf({ draw }: Layout, { state }: GeneratedNode): Readonly<Record<string, string | undefined>> {
  if (state === 'online' || !draw.special('any presence', 70)) return PRESENCE[state];
  return {
    in_ccm: draw.pick(['true', 'true', 'false']),
    crmd: draw.pick(['online', 'offline']),
    join: draw.pick(['down', 'pending', 'member', 'banned']),
    expected: draw.pick(['member', 'down', undefined]),
  };
}

function placeResource(activity: Activity, resource: GeneratedResource): void {
  switch (resource.kind) {
    case 'primitive':
    case 'group':
      placeTogether(activity, resource);
      return;
    case 'clone':
      placeClone(activity, resource);
  }
}

function placeTogether(activity: Activity, resource: GeneratedResource): void {
  const { draw } = activity.layout;
  const { hosts } = activity;
  const running = draw.chance(75);
  const home = running ? draw.one(hosts) : undefined;
  const until = draw.feature('group partly active', 15, 50) ? draw.between(0, resource.members.length) : Infinity;
  for (const [place, member] of resource.members.entries()) {
    const active = home && place < until ? [home] : [];
    const second =
      active.length > 0 && draw.feature('multiply active', 10)
        ? draw.one(hosts.filter((node) => node !== home))
        : undefined;
    if (second) draw.note('active twice');
    for (const node of hosts) {
      if (active.includes(node) || node === second) activity.run(member.id, member, node);
      else activity.rest(member.id, member, node);
    }
    if (member.migratable && home) activity.migrate(member.id, member, home, hosts);
  }
}

function placeClone(activity: Activity, resource: GeneratedResource): void {
  const { draw } = activity.layout;
  const clone = resource.clone;
  if (!clone) return;
  const { hosts } = activity;
  const running = draw.chance(85);
  const chosen = draw.some(
    hosts,
    running ? Math.min(clone.max, draw.chance(75) ? hosts.length : draw.between(0, hosts.length)) : 0,
  );
  const promoted = clone.promotable && draw.chance(75) ? draw.some(chosen, draw.chance(10) ? 2 : 1) : [];
  const numbered = clone.unique || draw.feature('numbered anonymous instances', 15);
  for (const node of hosts) {
    const place = chosen.indexOf(node);
    for (const member of resource.members) {
      const id = numbered ? `${member.id}:${Math.max(place, 0)}` : member.id;
      if (place < 0) {
        activity.rest(id, member, node);
        continue;
      }
      if (promoted.includes(node)) activity.runPromoted(id, member, node);
      else activity.run(id, member, node, clone.promotable ? 'Unpromoted' : undefined);
    }
    if (clone.promotable) scorePromotion(activity, resource, node, promoted.includes(node));
  }
}

function scorePromotion(
  { layout: { draw } }: Activity,
  resource: GeneratedResource,
  node: GeneratedNode,
  promoted: boolean,
): void {
  if (!draw.chance(80)) return;
  const score = promoted
    ? draw.pick(['10', '10', '100'])
    : draw.pick(['5', '5', '10', '0', '-10', '-INFINITY', 'INFINITY']);
  for (const member of resource.members) node.transient.set(`master-${member.id}`, score);
  draw.note('promotion score');
}

/** In some generated clusters, adds history for an orphan: a running resource that is not in the configuration. */
function placeOrphans(activity: Activity): void {
  const { draw } = activity.layout;
  if (!draw.feature('orphan', 15, 100)) return;
  const orphan: GeneratedPrimitive = {
    id: 'gone',
    agent: { class: 'ocf', provider: 'heartbeat', type: 'Dummy' },
    parameters: {},
    monitors: draw.chance(60) ? [{ intervalMs: 10_000, timeoutMs: 20_000 }] : [],
    migratable: false,
  };
  const node = draw.one(activity.hosts);
  if (node) activity.run(orphan.id, orphan, node);
}

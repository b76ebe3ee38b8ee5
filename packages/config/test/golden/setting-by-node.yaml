# A setting cannot depend on a node.
cluster: nyx
nodes:
  nyx-primary:   { id: 1, links: [10.0.1.1, 10.77.1.1] }
  nyx-secondary: { id: 2, links: [10.0.1.2, 10.77.1.2] }
fencing: unfenced
defaults:
  when: { rack = a and hours 22-23: { stickiness: 0 } }

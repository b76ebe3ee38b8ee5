# Self-fencing cannot work in two-node mode, where each node keeps quorum.
cluster: nyx
nodes:
  nyx-primary: { id: 1, links: [10.0.1.1] }
  nyx-secondary: { id: 2, links: [10.0.1.2] }
watchdog: { self-fencing: true }

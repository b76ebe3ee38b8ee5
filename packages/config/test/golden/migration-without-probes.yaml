# A resource that may run on an unprobed node does not migrate. A banned node does not count.
cluster: nyx
nodes:
  nyx-primary:   { id: 1, links: [10.0.1.1, 10.77.1.1] }
  nyx-secondary: { id: 2, links: [10.0.1.2, 10.77.1.2] }
fencing:
  power: { agent: fence_ipmilan, targets: [nyx-primary, nyx-secondary], parameters: { ip: 10.0.9.1, password: { secret: bmc } } }
resources:
  guest: { agent: ocf:heartbeat:nginx }
defaults: { live-migration: true }
constraints:
  - { locate: guest, prefer: nyx-primary, discovery: never }
  - { locate: guest, avoid: nyx-secondary, score: must, discovery: never }

# `built-in` is set on three agents, but affects only two.
cluster: nyx
nodes:
  nyx-primary:   { id: 1, links: [10.0.1.1, 10.77.1.1] }
  nyx-secondary: { id: 2, links: [10.0.1.2, 10.77.1.2] }
fencing:
  power: { agent: fence_ipmilan, targets: [nyx-primary, nyx-secondary], parameters: { ip: 10.0.9.1, password: { secret: bmc } } }
resources:
  web:  { agent: ocf:heartbeat:nginx, built-in: false }
  disk: { promotable: {}, built-in: false, primitive: { agent: ocf:linbit:drbd, parameters: { drbd_resource: r0 } } }
  mail: { agent: ocf:nyx:Mattermost, parameters: { webhook: { secret: bmc } }, built-in: false }

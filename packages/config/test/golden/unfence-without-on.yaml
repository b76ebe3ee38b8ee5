# A device has `unfence`, but its agent has no `on` action.
cluster: nyx
nodes:
  nyx-primary:   { id: 1, links: [10.0.1.1, 10.77.1.1] }
  nyx-secondary: { id: 2, links: [10.0.1.2, 10.77.1.2] }
fencing:
  power: { agent: fence_ipmilan, targets: [nyx-primary, nyx-secondary], parameters: { ip: 10.0.9.1, password: { secret: bmc } }, unfence: true }
resources:
  web: { agent: ocf:heartbeat:nginx }

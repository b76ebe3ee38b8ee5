# All errors are reported at once, sorted by position.
cluster: nyx
nodes:
  nyx-primary:   { id: 1, links: [10.0.1.1, 10.77.1.1] }
  nyx-secondary: { id: 1, links: [10.0.1.1, 10.77.1] }
quorum: { two-nodes: true }
fencing:
  power: { agent: fence_ipmilan, targets: [nyx-primary, nyx-secundary], timeout: 60, parameters: { ip: 10.0.9.1, pasword: { secret: bmc } } }
resources:
  nyx-service:
    group:
      res_ip:    { agent: ocf:heartbeat:IPadr2, parameters: { ip: 192.168.2.235 } }
      res_nginx: { agnet: ocf:heartbeat:nginx, operations: { monitor: [{ timeout: 10s }] } }
constraints:
  - { locate: service, prefer: nyx-primary, score: 0 }
alerts:
  chat: { to: matermost, webhook: { secret: mattermost } }

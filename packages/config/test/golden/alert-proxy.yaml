# The proxy of an alert lacks its scheme, and its password must not be shown.
cluster: nyx
nodes:
  nyx-primary:   { id: 1, links: [10.0.1.1, 10.77.1.1] }
  nyx-secondary: { id: 2, links: [10.0.1.2, 10.77.1.2] }
fencing:
  power: { agent: fence_ipmilan, targets: [nyx-primary, nyx-secondary], parameters: { ip: 10.0.9.1, password: { secret: bmc } } }
resources:
  nyx-service:
    group:
      res_ip:    { agent: ocf:heartbeat:IPaddr2, parameters: { ip: 192.168.2.235, cidr_netmask: 24 } }
      res_nginx: { agent: ocf:heartbeat:nginx }
alerts:
  chat: { to: mattermost, webhook: { secret: bmc }, proxy: "nyx:opensesame@proxy.example.org:3128" }

# A value is an alias of another one.
cluster: nyx
nodes:
  nyx-primary:   { id: 1, links: [10.0.1.1, 10.77.1.1] }
  nyx-secondary: { id: 2, links: [10.0.1.2, 10.77.1.2] }
fencing:
  power-primary:   { agent: fence_ipmilan, targets: [nyx-primary],   parameters: &bmc { ip: 10.0.9.1, password: { secret: bmc } } }
  power-secondary: { agent: fence_ipmilan, targets: [nyx-secondary], parameters: *bmc }
resources:
  nyx-service:
    group:
      res_ip:    { agent: ocf:heartbeat:IPaddr2, parameters: { ip: 192.168.2.235, cidr_netmask: 24 } }
      res_nginx: { agent: ocf:heartbeat:nginx }

# The watchdog fires before the request times out.
cluster: nyx
nodes:
  nyx-primary: { id: 1, links: [10.0.1.1] }
  nyx-secondary: { id: 2, links: [10.0.1.2] }
witness:
  backend: etcd
  url: https://w:2379
  timeout: 3s
watchdog: { self-fencing: true }

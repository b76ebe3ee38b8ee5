# The secret does not exist on this host.
cluster: nyx
nodes:
  nyx-primary: { id: 1, links: [10.0.1.1] }
  nyx-secondary: { id: 2, links: [10.0.1.2] }
witness:
  backend: etcd
  url: https://w:2379
  credentials: { secret: witness }

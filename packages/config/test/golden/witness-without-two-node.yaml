# The winner would have no quorum.
cluster: nyx
nodes:
  nyx-primary: { id: 1, links: [10.0.1.1] }
  nyx-secondary: { id: 2, links: [10.0.1.2] }
quorum: { two-node: false }
witness:
  backend: etcd
  url: https://w:2379

# A witness decides only between two nodes.
cluster: nyx
nodes:
  nyx-primary: { id: 1, links: [10.0.1.1] }
  nyx-secondary: { id: 2, links: [10.0.1.2] }
  nyx-third: { id: 3, links: [10.0.1.3] }
witness:
  backend: etcd
  url: https://w:2379

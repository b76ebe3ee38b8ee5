# The watchdog is written under the witness.
cluster: nyx
nodes:
  nyx-primary: { id: 1, links: [10.0.1.1] }
  nyx-secondary: { id: 2, links: [10.0.1.2] }
witness:
  backend: etcd
  url: https://w:2379
  watchdog: {}

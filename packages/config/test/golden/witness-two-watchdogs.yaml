# Both kinds of watchdog are configured.
cluster: nyx
nodes:
  nyx-primary: { id: 1, links: [10.0.1.1] }
  nyx-secondary: { id: 2, links: [10.0.1.2] }
watchdog: {}
witness:
  backend: etcd
  url: https://w:2379
  watchdog: {}

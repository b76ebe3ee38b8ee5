# Fencing is enabled without any device; a warning.
cluster: nyx
nodes:
  nyx-primary: { id: 1, links: [10.0.1.1, 10.77.1.1] }
resources:
  res_nginx: { agent: ocf:heartbeat:nginx }

# The list of devices is empty; a warning.
cluster: nyx
nodes:
  nyx-primary:   { id: 1, links: [10.0.1.1, 10.77.1.1] }
  nyx-secondary: { id: 2, links: [10.0.1.2, 10.77.1.2] }
fencing: {}
resources:
  res_nginx: { agent: ocf:heartbeat:nginx }

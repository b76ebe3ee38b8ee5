# The witness server has only TLS.
cluster: nyx
nodes:
  nyx-primary: { id: 1, links: [10.0.1.1] }
  nyx-secondary: { id: 2, links: [10.0.1.2] }
witness:
  backend: nyx
  url: http://w

# The document is a list.
- cluster: nyx
- nodes: {}

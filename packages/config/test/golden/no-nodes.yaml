# A cluster without nodes.
cluster: nyx
nodes:

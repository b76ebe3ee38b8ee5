# S3 needs credentials.
cluster: nyx
nodes:
  nyx-primary: { id: 1, links: [10.0.1.1] }
  nyx-secondary: { id: 2, links: [10.0.1.2] }
witness:
  backend: s3
  url: https://w/bucket

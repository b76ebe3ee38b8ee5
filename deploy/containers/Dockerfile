# A Nyx node with nginx. `pnpm package` builds the package that is installed here.
# BASE is a Debian 13 base image; override it to use your own.
ARG BASE=debian:13
FROM ${BASE}
COPY dist/nyx-cluster_*.deb /var/tmp/
RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends \
      /var/tmp/nyx-cluster_*_"$(dpkg --print-architecture)".deb curl fence-agents-docker iputils-arping iputils-ping nginx-light \
 && rm -rf /var/lib/apt/lists/* /var/tmp/*
COPY deploy/containers/ /usr/lib/nyx/containers/
CMD ["/usr/lib/nyx/containers/node"]

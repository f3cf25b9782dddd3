# An image with Node and StreamBus. docs/guides/production.md shows how to build and run it.
FROM node:26-slim

COPY . /package/
# What npm installs. In a clone, "node scripts/install.mjs --pack deploy/container streambus" creates ./streambus.tgz.
ARG PACKAGE=./streambus.tgz
RUN cd /package \
  && npm install --global --no-audit --no-fund "$PACKAGE" \
  && npm cache clean --force \
  && install --directory --owner node --group node --mode 0750 /var/lib/streambus

# The home directory may be read-only, and no other user shares /tmp.
ENV NODE_COMPILE_CACHE=/tmp/node-compile-cache

USER node
WORKDIR /var/lib/streambus
VOLUME /var/lib/streambus
EXPOSE 9092 9093 9644
ENTRYPOINT ["streambus"]
CMD ["start", "--config", "/etc/streambus", "--data-dir", "/var/lib/streambus"]

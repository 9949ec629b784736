# Builds the netsplit command, including the web app, from this source tree:
#
#   docker build -t netsplit .
#   docker run --rm --init -p 8080:8080 netsplit          then open http://localhost:8080/
#   docker run --rm --init netsplit run gallery:no-quorum

FROM node:26-trixie-slim AS node

FROM rust:1.100-slim-trixie AS build
# Debian's Node.js is too old.
COPY --from=node /usr/local/ /usr/local/
RUN apt-get update \
 && apt-get install -y --no-install-recommends libatomic1 \
 && rustup target add wasm32-unknown-unknown
WORKDIR /netsplit
COPY . .
RUN cargo xtask build \
 && NETSPLIT_DIST=/netsplit/dist cargo build --release --locked -p netsplit-cli --features page,jit

FROM debian:trixie-slim
COPY --from=build /netsplit/target/release/netsplit /usr/local/bin/
USER 10001:10001
EXPOSE 8080
# There is no state to save, and a container's first process ignores SIGTERM by default.
STOPSIGNAL SIGKILL
ENTRYPOINT ["netsplit"]
CMD ["serve", "--host", "0.0.0.0", "--port", "8080"]

# The image of compose.yml and family/compose.yml: Debian with kukuri and its Pkarr relay, and no compiler.
# By hand, in the root of the repository: docker build -f deploy/Dockerfile -t kukuri .

# Everything but the programs. `cargo xtask compose` stops here and brings programs of its own.
FROM debian:12-slim AS runtime

RUN useradd --uid 10001 --no-create-home --home-dir /data --shell /usr/sbin/nologin kukuri \
    && install -d -o kukuri -g kukuri -m 700 /data
COPY deploy/container/start deploy/container/healthy /usr/local/bin/

# `docker exec` has the same environment, so `kukuri` finds the profile there too.
ENV KUKURI_HOME=/data \
    KUKURI_KEYRING__STORE=file \
    KUKURI_KEYRING__PASSPHRASE_FILE=/data/passphrase
USER kukuri
WORKDIR /data
VOLUME /data

# Members connect to 4001 (ROLE=seed) or 4002 (ROLE=peer). Prometheus reads 9464.
EXPOSE 4001/udp 4002/udp 9464
HEALTHCHECK --interval=10s --timeout=5s --start-period=60s CMD ["healthy"]
ENTRYPOINT ["start"]

# The page that a node serves to browsers.
FROM node:26-bookworm-slim AS page

WORKDIR /source/ui
COPY ui/package.json ui/package-lock.json ui/.npmrc ./
RUN npm ci --no-fund --no-audit
COPY ui .
COPY crates/domain/src/roster/readings.txt ../crates/domain/src/roster/
RUN npm run build

FROM rust:1.100-slim-bookworm AS build

WORKDIR /source
COPY . .
# `kukuri` embeds this folder.
COPY --from=page /source/ui/dist ui/dist
RUN cargo build --release --locked --package kukuri-cli --package kukuri-pkarr-relay

FROM runtime

COPY --from=build /source/target/release/kukuri /source/target/release/kukuri-pkarr-relay /usr/local/bin/

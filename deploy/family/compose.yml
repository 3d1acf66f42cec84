# A home server for a family: a node for each person, and Caddy in front of them.
#
# Write your names and ports here and into the Caddyfile. Then, in this folder:
#
#   docker compose up -d
#   docker compose exec mika kukuri web add "Mika's phone"
#
# The first start compiles kukuri, which takes long. docs/guide/home-server.md has all steps.

x-node: &node
  build:
    context: ../..
    dockerfile: deploy/Dockerfile
  command: [kukuri, up]
  restart: unless-stopped
  # On the machine's own network, a node finds the family's computers by multicast.
  network_mode: host
  # The image's check reads the metrics, which these nodes do not serve.
  healthcheck:
    disable: true

services:
  mika:
    <<: *node
    environment:
      KUKURI_WEB__LISTEN: 127.0.0.1:4881
      KUKURI_WEB__PUBLIC_URL: https://mika.example.org
    volumes:
      - mika:/data

  ken:
    <<: *node
    environment:
      KUKURI_WEB__LISTEN: 127.0.0.1:4882
      KUKURI_WEB__PUBLIC_URL: https://ken.example.org
    volumes:
      - ken:/data

  # Optional: a Nostr relay for mailboxes. It runs only with `docker compose --profile mailbox up -d`.
  mailbox:
    image: scsibug/nostr-rs-relay:0.9.0
    profiles: [mailbox]
    restart: unless-stopped
    # Only Caddy may reach it: the relay itself lets anybody in.
    ports:
      - 127.0.0.1:4890:8080
    volumes:
      - ./mailbox.toml:/usr/src/app/config.toml:ro
      - mailbox:/usr/src/app/db

  # Listens on the ports 80 and 443 of the machine.
  caddy:
    image: caddy:2
    restart: unless-stopped
    network_mode: host
    volumes:
      - ./Caddyfile:/etc/caddy/Caddyfile:ro
      - caddy:/data

volumes:
  mika:
  ken:
  mailbox:
  caddy:

# Runs Skep on a developer's machine. Copy this file into your project. See docs/start/install.md.
#   docker compose up        a broker that keeps its data in a volume
#   docker compose up dev    skep dev for this folder; open the editor with the link that it prints
# Both use the same ports, so run one at a time. Neither has authentication, so the ports are published on 127.0.0.1 only.
x-skep: &skep
  image: ${SKEP_IMAGE:-skep:0.7.0-SNAPSHOT}
  ports:
    - 127.0.0.1:8080:8080
    - 127.0.0.1:26500:26500
  # Skep needs up to 25 seconds to stop.
  stop_grace_period: 30s
  cap_drop: [ALL]
  security_opt: ['no-new-privileges:true']
  healthcheck:
    test: [CMD, skep, cluster, status]
    interval: 30s
    start_period: 2m

services:
  broker:
    <<: *skep
    environment:
      # Protects against DNS rebinding. Programs can still use any name, such as broker.
      SKEP_GATEWAY_ALLOWEDHOSTS: localhost
    volumes:
      - data:/data

  dev:
    <<: *skep
    profiles: [dev]
    command: [dev, --container, /project]
    # On Linux, this must be the folder's owner: SKEP_USER=$(id -u):$(id -g), or 0:0 for a rootless engine.
    user: ${SKEP_USER:-1000:1000}
    volumes:
      - type: bind
        source: ${SKEP_PROJECT:-.}
        target: /project

volumes:
  data:

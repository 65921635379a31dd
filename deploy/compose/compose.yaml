# A log with API keys, on one node or on three. README.md has the steps.
name: sealane

x-node: &node
  image: sealane
  restart: unless-stopped
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  # A node that stops gets a last time stamp, hands its role over, and finishes the backup.
  stop_grace_period: 30s
  healthcheck:
    test: [CMD, node, -e, "fetch('http://127.0.0.1:9464/ready').then(({ ok }) => process.exit(+!ok))"]
    interval: 5s

x-settings: &settings # A new service is closed anyway. This also closes a folder that you bring.
  SEALANE_APP: sealane/log
  SEALANE_DATA_DIR: /data/ledger
  SEALANE_API: 0.0.0.0:8001
  SEALANE_MONITOR: 0.0.0.0:9464
  # With a backup, a node that has lost its volume refuses to begin a second log.
  SEALANE_BACKUP_TO: ${BACKUP:-/backup}
  SEALANE_TIMESTAMP_URL: ${TIMESTAMP_URL:-}
  SEALANE_URL: ${SERVICE:-}

services:
  node1:
    <<: *node
    # A node that finds its directory continues with either command. Without it, `start` begins a
    # new log, and `join` takes the old one from the other nodes.
    command: ${NODE1:-start}
    environment:
      <<: *settings
      SEALANE_PUBLISHED_API: node1:8001
    volumes: ["node1:/data", "backup:/backup"]
  node2:
    <<: *node
    profiles: [three]
    command: join
    environment:
      <<: *settings
      SEALANE_PUBLISHED_API: node2:8001
    volumes: ["node2:/data", "backup:/backup"]
  node3:
    <<: *node
    profiles: [three]
    command: join
    environment:
      <<: *settings
      SEALANE_PUBLISHED_API: node3:8001
    volumes: ["node3:/data", "backup:/backup"]

volumes:
  node1:
  node2:
  node3:
  backup:

# Two hubs and PostgreSQL on one machine, for a proxy on that machine: deploy/nginx-cluster.conf, with the two ports below.
# Build the image as deploy/Dockerfile says. Then, with a password of letters and digits:
#   HUB_URL=https://hub.example.cn HUB_PASSWORD=… HUB_BACKUP_KEY=… docker compose -f deploy/compose.yaml up -d
# See docs/operate/containers.md.
name: hub

x-hub: &hub
  image: ${HUB_IMAGE:-hub:full}
  environment:
    HUB__Url: ${HUB_URL:?the address at which people open the hub}
    # What the machine sends to a published port comes from the network's gateway.
    HUB__Proxies: 10.86.0.1
    HUB__Database: Host=postgres;Username=hub;Password=${HUB_PASSWORD:?a password for the database};Database=hub
    HUB__ClusterJoin: "true"
    HUB__Backups__Folder: /backups
    HUB__Backups__Secret: ${HUB_BACKUP_KEY:?the key that hub backup-key makes}
    # Add HUB__Offsite__Endpoint and its companions here, for backups off this machine (docs/operate/backup.md).
    HUB__MetricsToken: ${HUB_METRICS_TOKEN:-}
  depends_on:
    postgres:
      condition: service_healthy
  # A hub that the others have declared dead exits.
  restart: unless-stopped
  # The hub drains within ten seconds.
  stop_grace_period: 20s
  read_only: true
  cap_drop: [ALL]
  security_opt: [no-new-privileges:true]
  # LibreOffice does not start without it.
  tmpfs: [/tmp]
  # Converters share what the hub leaves of 80 % of this.
  mem_limit: 2g
  ulimits:
    # One for each open page.
    nofile: 65536
  healthcheck:
    # The image has no curl.
    test:
      - CMD
      - bash
      - -c
      - exec 3<>/dev/tcp/127.0.0.1/5080 && printf 'GET /health/ready HTTP/1.0\r\n\r\n' >&3 && grep -q '^HTTP/1.1 200' <&3
    interval: 5s
    timeout: 5s
    # The first start after an upgrade brings the schema up to date.
    start_period: 10m

services:
  postgres:
    # Another major version cannot read this one's files, and from 18 on the image wants another mount.
    image: ${POSTGRES_IMAGE:-postgres:17}
    # 43 connections for each hub, and as many for a command beside them. No value of a confidential report is logged.
    command: [postgres, -c, max_connections=150, -c, log_parameter_max_length=0]
    environment:
      POSTGRES_USER: hub
      POSTGRES_PASSWORD: ${HUB_PASSWORD:?a password for the database}
      POSTGRES_DB: hub
    restart: unless-stopped
    shm_size: 256m
    volumes:
      - database:/var/lib/postgresql/data
    healthcheck:
      # By TCP, because the first start answers on the socket before the database is there.
      test: [CMD, pg_isready, -h, 127.0.0.1, -U, hub]
      interval: 2s
      retries: 30
    networks:
      inside:
        ipv4_address: 10.86.0.10

  hub-1:
    <<: *hub
    command: [run, --cluster-address, 10.86.0.11]
    ports:
      - 127.0.0.1:5080:5080
    volumes:
      - data-1:/data
      - backups:/backups
    networks:
      inside:
        ipv4_address: 10.86.0.11

  hub-2:
    <<: *hub
    command: [run, --cluster-address, 10.86.0.12]
    ports:
      - 127.0.0.1:5081:5080
    volumes:
      - data-2:/data
      - backups:/backups
    networks:
      inside:
        ipv4_address: 10.86.0.12

networks:
  inside:
    ipam:
      config:
        - subnet: 10.86.0.0/24
          gateway: 10.86.0.1

volumes:
  database:
  # Without off-site backups, copy all of it to another machine.
  backups:
  # Uploads and exports stand there while they are made, and the folder verification.
  data-1:
  data-2:

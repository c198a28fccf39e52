# The known images. docs/swarm/images.md explains them, and its tables are generated from this file.
#
#   names     the repositories that are this image; default: the name of the entry
#   sources   the image's own docs and Dockerfile
#   check     a health check that works with the tools in the image. It is a suggestion, and has no effect on a run
#   lacks     programs that health checks often call, and that the image does not have
#   requires  environment variables of which it needs one to start without data
#   least_mib the memory that it needs with its default settings, in MiB. It is assumed
#   used_as   `cache` if its data may be lost, unless it has the flag `--appendonly`
#   after_overlap  the key of `data`
#   image     keys as under `images` of a scenario, for the newest version. `listens_after` is assumed
#   variants  keys that replace those of `image`, in this order, if all conditions under `if` hold:
#               majors    the first number of the tag is in this range
#               series    the tag begins with these two numbers
#               before    the tag is an earlier version than this one
#               tag       the tag contains this text
#               variable  a service sets this environment variable
#               no_variable  no service sets it
#               argument  a service has an argument that begins with this text
#               mount     all services mount something at this path

# Databases
postgres:
  sources:
    - https://github.com/docker-library/docs/blob/master/postgres/content.md
    - https://github.com/docker-library/postgres/blob/master/docker-entrypoint.sh
    - https://github.com/docker-library/postgres/issues/171
  check: pg_isready -h 127.0.0.1 -U ${POSTGRES_USER:-postgres}
  after_overlap: { code: 0, after: 60s }
  lacks: [curl]
  requires: [POSTGRES_PASSWORD, POSTGRES_HOST_AUTH_METHOD]
  image:
    server: { ports: [5432], listens_after: 5s }
    data:
      # Each major version has a folder of its own in this one, and the entry point refuses to start beside an older one.
      paths: [/var/lib/postgresql]
      volumes: [/var/lib/postgresql]
      variable: PGDATA
      commands: [postgres, docker-entrypoint.sh]
      second_writer: damages
      reads: same_major
  variants:
    - if: { majors: [9, 17] }
      image: { data: { paths: [/var/lib/postgresql/data], volumes: [/var/lib/postgresql/data] } }
    - if: { majors: [9, 9] }
      image: { data: { reads: same_minor } }
    - if: { majors: [18, 99], mount: /var/lib/postgresql/data, no_variable: PGDATA }
      note: exits because of the mount at /var/lib/postgresql/data
      image:
        exit: { code: 1, after: 500ms }
        logs: ["PostgreSQL 18 and later do not start with a mount at /var/lib/postgresql/data; mount /var/lib/postgresql"]

mysql:
  sources:
    - https://github.com/docker-library/docs/blob/master/mysql/content.md
    - https://github.com/docker-library/mysql/blob/master/8.4/Dockerfile.oracle
    - https://github.com/sclorg/mysql-container/issues/209
  check: mysqladmin ping -h 127.0.0.1
  requires: [MYSQL_ROOT_PASSWORD, MYSQL_ALLOW_EMPTY_PASSWORD, MYSQL_RANDOM_ROOT_PASSWORD]
  least_mib: "256"
  image:
    server: { ports: [3306, 33060], listens_after: 15s }
    data:
      volumes: [/var/lib/mysql]
      commands: [mysqld, docker-entrypoint.sh]
      second_writer: fails
      reads: older
  variants:
    # A tag without a second number stands for the newest release, so `8` is 8.4.
    - if: { series: "8.4" }
      image: { data: { reads: 8.0..8.4 } }
    - if: { series: "8" }
      image: { data: { reads: 8.0..8.4 } }
    - if: { majors: [9, 9] }
      image: { data: { reads: 8.1.. } }
    - if: { majors: [5, 5] }
      least_mib: "128"

mariadb:
  sources:
    - https://github.com/docker-library/docs/blob/master/mariadb/content.md
    - https://github.com/MariaDB/mariadb-docker/blob/master/11.4/Dockerfile
  check: healthcheck.sh --connect --innodb_initialized
  requires:
    - MARIADB_ROOT_PASSWORD
    - MARIADB_ROOT_PASSWORD_HASH
    - MARIADB_ALLOW_EMPTY_ROOT_PASSWORD
    - MARIADB_RANDOM_ROOT_PASSWORD
    - MYSQL_ROOT_PASSWORD
    - MYSQL_ALLOW_EMPTY_PASSWORD
    - MYSQL_RANDOM_ROOT_PASSWORD
  least_mib: "192" # the buffer pool alone may take 128
  image:
    server: { ports: [3306], listens_after: 10s }
    data:
      volumes: [/var/lib/mysql]
      commands: [mariadbd, mysqld, docker-entrypoint.sh]
      second_writer: fails
      reads: older
  variants:
    - if: { majors: [11, 99] }
      lacks: [mysql, mysqladmin]

mongo:
  sources:
    - https://github.com/docker-library/docs/blob/master/mongo/content.md
    - https://github.com/docker-library/mongo/blob/master/8.0/Dockerfile
    - https://github.com/camicroscope/Distro/issues/148
    - https://github.com/mongodb/mongodb-kubernetes-operator/issues/1478
  check: mongosh --quiet --eval 'db.adminCommand({ping:1})'
  lacks: [mongo]
  least_mib: "96"
  image:
    server: { ports: [27017], listens_after: 5s }
    data:
      paths: [/data/db]
      volumes: [/data/db, /data/configdb]
      commands: [mongod, docker-entrypoint.sh]
      second_writer: fails
      reads: previous_major
  variants:
    - if: { majors: [2, 5] }
      check: mongo --quiet --eval 'db.adminCommand({ping:1})'
    # Before 5.0, each even second number is a major version.
    - if: { series: "4.0" }
      image: { data: { reads: 3.6..4.0 } }
    - if: { series: "4.2" }
      image: { data: { reads: 4.0..4.2 } }
    - if: { series: "4.4" }
      image: { data: { reads: 4.2..4.4 } }
    - if: { majors: [5, 5] }
      image: { data: { reads: 4.4..5.3 } }
    - if: { majors: [8, 8] }
      image: { data: { reads: 8.0.. } }
    - if: { series: "8.0" }
      image: { data: { reads: 7.0..8.0 } }
    - if: { argument: --configsvr }
      image: { data: { paths: [/data/configdb] } }
    - if: { majors: [2, 4] }
      lacks: [mongosh]
    - if: { majors: [5, 5] }
      lacks: []

couchdb:
  names: [couchdb, apache/couchdb]
  sources:
    - https://github.com/docker-library/docs/blob/master/couchdb/content.md
    - https://github.com/apache/couchdb-docker/blob/main/3.4.1/Dockerfile
  image:
    server: { ports: [5984, 4369, 9100], listens_after: 5s }
    data: { volumes: [/opt/couchdb/data], commands: [couchdb] }

influxdb:
  sources:
    - https://github.com/docker-library/docs/blob/master/influxdb/content.md
    - https://github.com/influxdata/influxdata-docker/tree/master/influxdb
  # The three major versions are different programs, and `latest` has moved between them.
  image:
    server: { listens_after: 3s }
  variants:
    - if: { majors: [1, 1] }
      check: influx -execute 'SHOW DIAGNOSTICS'
      image:
        server: { ports: [8086] }
        data: { volumes: [/var/lib/influxdb], commands: [influxd] }
    - if: { majors: [2, 2] }
      check: influx ping
      image:
        server: { ports: [8086] }
        data:
          paths: [/var/lib/influxdb2]
          volumes: [/var/lib/influxdb2, /etc/influxdb2]
          commands: [influxd]
          second_writer: fails

elasticsearch:
  names:
    - elasticsearch
    - docker.elastic.co/elasticsearch/elasticsearch
    - docker.elastic.co/elasticsearch/elasticsearch-oss
  sources:
    - https://github.com/elastic/dockerfiles/blob/8.11/elasticsearch/Dockerfile
    - https://www.elastic.co/docs/deploy-manage/upgrade/deployment-or-cluster/elasticsearch
  # With security, which is the default, the port speaks TLS and asks for a password: any answer will do.
  check: curl -sko /dev/null https://127.0.0.1:9200 || curl -so /dev/null http://127.0.0.1:9200
  least_mib: "384"
  image:
    server: { ports: [9200, 9300], listens_after: 30s }
    data:
      paths: [/usr/share/elasticsearch/data]
      commands: [eswrapper, elasticsearch]
      second_writer: fails
      reads: older
  variants:
    - if: { majors: [8, 8] }
      image: { data: { reads: 7.17.. } }
    - if: { majors: [9, 9] }
      image: { data: { reads: 8.18.. } }

# Caches, queues and coordination
redis:
  sources:
    - https://github.com/docker-library/docs/blob/master/redis/content.md
    - https://github.com/redis/docker-library-redis/blob/master/7.2/debian/Dockerfile
    - https://github.com/redis/redis/issues/13007
    - https://github.com/redis/redis/issues/14064
    - https://github.com/apecloud/ape-dts/issues/67
  # The client exits with 0 also while the server answers LOADING.
  check: redis-cli ping | grep -e PONG -e NOAUTH
  lacks: [curl]
  used_as: cache
  image:
    server: { ports: [6379] }
    data: { paths: [/data], commands: [redis-server], second_writer: damages }
  # The format of its snapshots has changed with 7.0, 7.2 and 7.4.
  variants:
    - if: { before: "8.6" }
      image: { data: { volumes: [/data] } }
    - if: { majors: [5, 6] }
      image: { data: { reads: 1.0..6.2 } }
    - if: { series: "7.0" }
      image: { data: { reads: 1.0..7.0 } }
    - if: { series: "7.2" }
      image: { data: { reads: 1.0..7.2 } }

valkey:
  names: [valkey/valkey]
  sources: [https://github.com/valkey-io/valkey-container/blob/mainline/8.0/debian/Dockerfile]
  check: valkey-cli ping | grep -e PONG -e NOAUTH
  lacks: [curl]
  used_as: cache
  image:
    server: { ports: [6379] }
    data: { paths: [/data], commands: [valkey-server], second_writer: damages }

memcached:
  sources: [https://github.com/docker-library/memcached/blob/master/1/debian/Dockerfile]
  lacks: [curl]
  image:
    server: { ports: [11211] }

rabbitmq:
  sources:
    - https://github.com/docker-library/docs/blob/master/rabbitmq/content.md
    - https://github.com/docker-library/rabbitmq/blob/master/4.2/ubuntu/Dockerfile
  check: rabbitmq-diagnostics -q check_port_connectivity
  lacks: [curl]
  least_mib: "64"
  image:
    server: { ports: [5672, 4369, 15692, 25672], listens_after: 10s }
    data: { volumes: [/var/lib/rabbitmq], commands: [rabbitmq-server], per_hostname: true, reads: older }
  variants:
    - if: { tag: management }
      image: { server: { ports: [5672, 4369, 15672, 15692, 25672] } }
    - if: { variable: RABBITMQ_NODENAME }
      image: { data: { per_hostname: false } }

nats:
  sources:
    - https://github.com/docker-library/docs/blob/master/nats/content.md
    - https://github.com/nats-io/nats-docker/blob/main/2.10.x/scratch/Dockerfile
  image:
    server: { ports: [4222, 6222, 8222] }

zookeeper:
  sources:
    - https://github.com/docker-library/docs/blob/master/zookeeper/content.md
    - https://github.com/31z4/zookeeper-docker/blob/master/3.9.4/Dockerfile
  check: zkServer.sh status
  image:
    server: { ports: [2181, 2888, 3888, 8080], listens_after: 5s }
    data: { paths: [/data, /datalog], volumes: [/data, /datalog, /logs], commands: [zkServer.sh] }

consul:
  names: [consul, hashicorp/consul]
  sources: [https://github.com/hashicorp/docker-consul/blob/master/0.X/Dockerfile]
  check: consul info
  image:
    server: { ports: [8500, 8300, 8301, 8301/udp, 8302, 8302/udp, 8600, 8600/udp], listens_after: 2s }
    data: { volumes: [/consul/data], commands: [agent, consul] }

# Storage
minio:
  names: [minio/minio, quay.io/minio/minio]
  sources:
    - https://github.com/minio/minio/blob/master/Dockerfile.release
    - https://github.com/minio/minio/blob/master/docs/orchestration/docker-compose/docker-compose.yaml
  check: mc ready local
  image:
    server: { ports: [9000], listens_after: 2s }
    data: { volumes: [/data], commands: [server, minio] }

registry:
  sources: [https://github.com/distribution/distribution-library-image/blob/master/Dockerfile]
  check: nc -z 127.0.0.1 5000
  lacks: [curl]
  image:
    server: { ports: [5000] }
    data:
      volumes: [/var/lib/registry]
      variable: REGISTRY_STORAGE_FILESYSTEM_ROOTDIRECTORY
      second_writer: shares
  variants:
    # The data is in a storage service.
    - if: { variable: REGISTRY_STORAGE }
      image: { data: { paths: [], variable: ~, second_writer: ~ } }

# Proxies and web servers. Those without `ports` listen wherever their configuration says.
traefik:
  sources:
    - https://github.com/docker-library/docs/blob/master/traefik/content.md
    - https://github.com/traefik/traefik-library-image/blob/master/v3.1/alpine/Dockerfile
  check: nc -z 127.0.0.1 80
  lacks: [curl]
  image: { proxy: traefik }
  variants:
    # It has other labels.
    - if: { majors: [1, 1] }
      check: ~
      image: { proxy: ~ }

caddy-docker-proxy:
  names: [lucaslorentz/caddy-docker-proxy]
  sources: [https://github.com/lucaslorentz/caddy-docker-proxy/blob/master/Dockerfile]
  image:
    proxy: caddy
    data: { paths: [/data], variable: XDG_DATA_HOME, second_writer: shares }
  variants:
    - if: { tag: alpine }
      check: nc -z 127.0.0.1 2019

caddy:
  sources:
    - https://github.com/docker-library/docs/blob/master/caddy/content.md
    - https://github.com/caddyserver/caddy-docker/blob/master/2.11/alpine/Dockerfile
  check: nc -z 127.0.0.1 80
  image:
    data: { paths: [/data], variable: XDG_DATA_HOME, commands: [caddy], second_writer: shares }

nginx:
  sources: [https://github.com/nginx/docker-nginx/blob/master/stable/debian/Dockerfile]
  check: curl -so /dev/null http://127.0.0.1/
  lacks: [wget]
  image:
    server: { ports: [80] }
  variants:
    - if: { tag: slim }
      check: nc -z 127.0.0.1 80
    - if: { tag: alpine }
      lacks: []
    - if: { tag: slim }
      lacks: [curl]

httpd:
  sources: [https://github.com/docker-library/httpd/blob/master/2.4/Dockerfile]
  lacks: [curl]
  image:
    server: { ports: [80] }

haproxy:
  sources: [https://github.com/docker-library/docs/blob/master/haproxy/content.md]
  lacks: [curl]
  image: {}

whoami:
  names: [traefik/whoami, containous/whoami]
  sources: [https://github.com/traefik/whoami/blob/master/Dockerfile]
  lacks: [sh, curl, wget]
  image:
    server: { ports: [80] }

docker-socket-proxy:
  names: [tecnativa/docker-socket-proxy, ghcr.io/tecnativa/docker-socket-proxy]
  sources: [https://github.com/Tecnativa/docker-socket-proxy/blob/master/Dockerfile]
  check: nc -z 127.0.0.1 2375
  image:
    server: { ports: [2375] }

# Monitoring
prometheus:
  names: [prom/prometheus, quay.io/prometheus/prometheus]
  sources:
    - https://github.com/prometheus/prometheus/blob/main/Dockerfile
    - https://github.com/prometheus/prometheus/blob/main/docs/management_api.md
  check: wget -qO /dev/null http://127.0.0.1:9090/-/ready
  lacks: [curl]
  image:
    server: { ports: [9090], listens_after: 2s }
    data: { volumes: [/prometheus], second_writer: fails }
  variants:
    - if: { argument: --storage.tsdb.no-lockfile }
      image: { data: { second_writer: damages } }
    - if: { tag: distroless }
      check: ~
      lacks: [sh, curl, wget]
      image: { data: { paths: [/prometheus], volumes: [] } }

alertmanager:
  names: [prom/alertmanager, quay.io/prometheus/alertmanager]
  sources:
    - https://github.com/prometheus/alertmanager/blob/main/Dockerfile
    - https://github.com/prometheus/alertmanager/blob/main/docs/management_api.md
  check: wget -qO /dev/null http://127.0.0.1:9093/-/ready
  lacks: [curl]
  image:
    server: { ports: [9093, 9094, 9094/udp], listens_after: 1s }
    data: { volumes: [/alertmanager] }

pushgateway:
  names: [prom/pushgateway, quay.io/prometheus/pushgateway]
  sources: [https://github.com/prometheus/pushgateway/blob/master/Dockerfile]
  check: wget -qO /dev/null http://127.0.0.1:9091/metrics
  lacks: [curl]
  image:
    server: { ports: [9091] }

node-exporter:
  names: [prom/node-exporter, quay.io/prometheus/node-exporter]
  sources: [https://github.com/prometheus/node_exporter/blob/master/Dockerfile]
  check: wget -qO /dev/null http://127.0.0.1:9100/
  lacks: [curl]
  image:
    server: { ports: [9100] }

cadvisor:
  names: [ghcr.io/google/cadvisor, gcr.io/cadvisor/cadvisor, gcr.io/google-containers/cadvisor, google/cadvisor]
  sources: [https://github.com/google/cadvisor/blob/master/deploy/Dockerfile]
  image:
    server: { ports: [8080], listens_after: 2s }
    health: { interval: 30s, timeout: 3s }

grafana:
  names: [grafana/grafana, grafana/grafana-oss, grafana/grafana-enterprise]
  sources: [https://grafana.com/docs/grafana/latest/setup-grafana/installation/docker/]
  check: wget -qO /dev/null http://127.0.0.1:3000/api/health
  least_mib: "48"
  image:
    server: { ports: [3000], listens_after: 5s }
    data: { paths: [/var/lib/grafana], variable: GF_PATHS_DATA }
  variants:
    # The data is in a database.
    - if: { variable: GF_DATABASE_HOST }
      image: { data: ~ }
    - if: { variable: GF_DATABASE_URL }
      image: { data: ~ }

kibana:
  names: [kibana, docker.elastic.co/kibana/kibana, docker.elastic.co/kibana/kibana-oss]
  sources: [https://github.com/elastic/dockerfiles/blob/8.11/kibana/Dockerfile]
  check: curl -so /dev/null http://127.0.0.1:5601/api/status
  least_mib: "256"
  image:
    server: { ports: [5601], listens_after: 30s }

# Applications
portainer:
  names: [portainer/portainer-ce, portainer/portainer-ee, portainer/portainer]
  sources:
    - https://github.com/portainer/portainer/blob/develop/build/linux/Dockerfile
    - https://github.com/portainer/portainer/blob/develop/api/cmd/portainer/main.go
  lacks: [sh, curl, wget]
  image:
    server: { ports: [9000, 9443, 8000], listens_after: 2s }
    data: { volumes: [/data], second_writer: fails, reads: older }
  variants:
    - if: { tag: alpine }
      check: wget -qO /dev/null http://127.0.0.1:9000/
      lacks: [curl]

portainer-agent:
  names: [portainer/agent]
  sources: [https://github.com/portainer/agent/blob/develop/README.md]
  image:
    server: { ports: [9001], listens_after: 2s }

adminer:
  sources: [https://github.com/TimWolla/docker-adminer/blob/master/5/Dockerfile]
  check: curl -so /dev/null http://127.0.0.1:8080/
  image:
    server: { ports: [8080] }
  variants:
    - if: { tag: fastcgi }
      check: nc -z 127.0.0.1 9000
      image: { server: { ports: [9000] } }

wordpress:
  sources: [https://github.com/docker-library/wordpress/blob/master/latest/php8.3/apache/Dockerfile]
  check: curl -so /dev/null http://127.0.0.1/
  image:
    server: { ports: [80], listens_after: 2s }
    data: { volumes: [/var/www/html], commands: [apache2-foreground, php-fpm], second_writer: shares }
  variants:
    - if: { tag: fpm }
      check: ~
      image: { server: { ports: [9000] } }

ghost:
  sources:
    - https://github.com/docker-library/docs/blob/master/ghost/content.md
    - https://github.com/docker-library/ghost/blob/master/6/bookworm/Dockerfile
  check: node -e 'require("net").connect(2368, "127.0.0.1", () => process.exit())'
  image:
    server: { ports: [2368], listens_after: 10s }
    data: { volumes: [/var/lib/ghost/content], commands: [node] }

pihole:
  names: [pihole/pihole]
  sources: [https://github.com/pi-hole/docker-pi-hole/blob/master/src/Dockerfile]
  image:
    server: { ports: [53, 53/udp, 67/udp, 80, 123/udp, 443], listens_after: 10s }
    health: { interval: 30s }
    data: { paths: [/etc/pihole] }

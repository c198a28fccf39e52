name: playground
about: Three hosts with Docker, and no swarm yet. A tutorial can rename or replace them.
cluster:
  start: empty
  managers: [manager1]
  workers: [worker1, worker2]
  settings: { health_checks: by-command, shell_files: per-host }
images:
  postgres: { data: { commands: [postgres], requires: [POSTGRES_PASSWORD, POSTGRES_HOST_AUTH_METHOD] } }
  mysql: { data: { commands: [mysqld], requires: [MYSQL_ROOT_PASSWORD, MYSQL_ALLOW_EMPTY_PASSWORD, MYSQL_RANDOM_ROOT_PASSWORD] } }
  mariadb:
    data:
      commands: [mariadbd, mysqld]
      requires: [MARIADB_ROOT_PASSWORD, MARIADB_ROOT_PASSWORD_HASH, MARIADB_ALLOW_EMPTY_ROOT_PASSWORD, MARIADB_RANDOM_ROOT_PASSWORD,
        MYSQL_ROOT_PASSWORD, MYSQL_ALLOW_EMPTY_PASSWORD, MYSQL_RANDOM_ROOT_PASSWORD]

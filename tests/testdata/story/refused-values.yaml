# Values that docker's client accepts but managers reject are not errors in the file.
name: refused-values
cluster: { managers: 1, workers: 1, settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "service create --detach --name web nginx" }
  - { at: 1s, docker: "service update --detach --update-max-failure-ratio 1.5 web" }
  - { at: 2s, docker: "service update --detach --limit-cpu -1 web" }
  - { at: 3s, docker: "service update --detach --rollback-max-failure-ratio 1.5 web" }
until: 4s

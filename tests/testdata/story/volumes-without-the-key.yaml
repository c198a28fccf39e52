name: volumes-without-the-key
about: Notes on volumes need no key, and only come where a replica leaves something behind or meets its predecessor.
cluster:
  managers: [ { name: m1, availability: drain } ]
  workers: [ w1, { name: w2, availability: pause } ]
  settings: { ties: by-id }
timeline:
  - { at: 0s, docker: "service create -d --name db --update-order start-first --mount src=dbdata,dst=/data db" }
  - { at: 1s, docker: "service create -d --name files --mount type=bind,src=/srv/files,dst=/files files" }
  - at: 2s
    docker: >-
      service create -d --name quiet --update-order start-first
      --mount src=settings,dst=/settings,readonly --mount dst=/scratch --mount src=of-{{.Task.ID}},dst=/own
      --mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock --mount type=bind,src=/etc/localtime,dst=/etc/localtime
      --mount type=bind,src=/srv/app.conf,dst=/app.conf --mount type=tmpfs,dst=/tmp quiet
  - { at: 3s, docker: "service create -d --name agent --mode global --update-order start-first --mount src=cache,dst=/cache agent" }
  - { at: 10s, docker: "service update -d --force db" }
  - { at: 20s, docker: "service update -d --force quiet" }
  - { at: 30s, docker: "service update -d --force agent" }
  - { at: 40s, docker: "node update --availability active w2" }
  - { at: 50s, docker: "node update --availability drain w1" }
  - { at: 70s, fault: { lose_disk: w2 } }
until: 75s

name: shop
params: { db_password: MARKER01x, other: MARKER02x }
cluster:
  managers: 1
  workers: [w1, { name: w2, labels: { token: MARKER03x } }]
images:
  app: { programs: [sh, curl, app] }
timeline:
  - { at: 0s, docker: "service create -d --name db -e POSTGRES_PASSWORD=${db_password} -e API_KEY=${other} -e LOG_LEVEL=debug postgres:16" }
  - { at: 0s, docker: "secret create pw -", input: MARKER04x }
  - at: 0s
    docker: config create site -
    input: |
      MARKER05x
  - at: 1s
    docker: service create -d --name web -p 80:80 -e URL=postgres://me:MARKER06x@db/shop --label api.token=MARKER07x nginx
  - { at: 1s, docker: "service create -d --name api --health-cmd 'curl -f http://me:MARKER08x@db:81/' app app --password MARKER09x" }
  - { at: 1s, docker: "service create -d --name missing -e 'TOKEN=two MARKER10x' app MARKER11x" }
  - { at: 1s, docker: "service create -d --name refused -e 'PASSWORD=MARKER12x{{.No}}' app" }
  - { at: 1s, docker: "service create -d --name files --mount type=volume,src=v,dst=/d,volume-opt=device=//me:MARKER13x@nas/a app" }
  - { at: 2s, docker: "node update --label-add secret=MARKER14x w1" }
  - at: 2s
    docker: stack deploy -c - inline
    input: |
      services:
        cache:
          image: redis
          command: redis-server --requirepass MARKER15x
          environment:
            MODE: MARKER16x
  - { at: 10s, traffic: { name: users, to: "web:80", through: [manager-1], rate: 2/s, for: 30s } }
  - { at: 12s, docker: "service update -d --env-add SIGNING_KEY=MARKER17x web" }
  - at: 14s
    script: |
      export PGPASSWORD=MARKER18x
      echo MARKER19x | docker secret create second -
      docker login -u me -p MARKER20x
      curl -u me:MARKER21x http://localhost/
  - { at: 25s, fault: { crash: w1 } }
until: 60s
expect:
  - { at: 60s, service: web, running: 2 }

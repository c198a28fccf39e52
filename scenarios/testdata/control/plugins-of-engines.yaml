name: plugins-of-engines
about: Services need a log driver that no engine has, and a volume driver that one engine has.
cluster: { managers: [ m1 ], workers: [ { name: w1, plugins: { volume: [ rexray ] } } ] }
timeline:
  - { at: 0s, docker: "service create --detach --name proxy --log-driver loki nginx" }
  - { at: 0s, docker: "service create --detach --name gelf --log-driver gelf nginx" }
  - { at: 0s, docker: "service create --detach --name db --mount type=volume,source=data,target=/data,volume-driver=rexray shop/db" }
until: 20s
expect:
  - { at: 20s, task: proxy.1, state: Pending, error: "no suitable node (missing plugin on 2 nodes)" }
  - { at: 20s, task: gelf.1, state: Running }
  - { at: 20s, task: db.1, state: Running, node: w1 }

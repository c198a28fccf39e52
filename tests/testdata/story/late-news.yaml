name: late-news
about: Late news still has the right reason. A failed leave has no late effect.
cluster: { managers: 3, workers: [ spare, draining, deaf ] }
images: { stubborn: { ignores_stop: true } }
timeline:
  - { at: 0s, docker: "service create --detach --name web --stop-grace-period 40s --constraint node.hostname==draining stubborn:1" }
  - { at: 5s, fault: { crash: spare } }
  - { at: 5s, fault: { block: [ deaf, all ], port: 2377, for: 55s } }
  - { at: 10s, docker: "node demote manager-3" }
  - { at: 12s, docker: "node promote manager-3" }
  - { at: 20s, docker: "node update --availability drain draining" }
  - { at: 25s, on: draining, docker: "swarm leave" }
  - { at: 30s, docker: [ "node promote spare", "node promote deaf" ] }
  - { at: 60s, fault: { restart: spare } }
until: 90s

# db is scaled away, so the crash of its host only matters after the scale-up.
name: crash-of-an-empty-host
cluster: { managers: [m1,m2,m3], workers: [w1,w2,w3] }
images: { pg: { data: { paths: [/data], second_writer: fails, reads: same_major } }, app: { health: { needs: ["db:5432"], interval: 5s, retries: 2 } } }
until: 200s
timeline:
  - { at: 0s, docker: "network create -d overlay n" }
  - { at: 1s, docker: "service create -d --name db --network n --mount type=volume,src=d,dst=/data --constraint node.hostname==w3 pg:15" }
  - { at: 2s, docker: "service create -d --name web --network n --replicas 2 -p 80:80 --constraint node.role==worker  app:1" }
  - { at: 50s, docker: "service scale -d db=0" }
  - { at: 80s, fault: { crash: w3, for: 70s } }
  - { at: 110s, docker: "service scale -d db=1" }

# The task is evicted when the pause ends, because of the label.
name: label-removed-during-a-pause
cluster: { managers: [m1,m2,m3], workers: [w1,w2,w3] }
images: { pg: { data: { paths: [/data], second_writer: fails, reads: same_major } } }
until: 200s
timeline:
  - { at: 0s, docker: "network create -d overlay n" }
  - { at: 0.5s, docker: "node update --label-add db=1 w3" }
  - { at: 1s, docker: "service create -d --name web --network n --mount type=volume,src=d,dst=/data --constraint node.labels.db==1 pg:15" }
  - { at: 40s, docker: "node update --availability pause w3" }
  - { at: 90s, docker: "node update --label-rm db w3" }
  - { at: 120s, docker: "node update --availability active w3" }

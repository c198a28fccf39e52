# A new variable does not cure a program that exits.
name: loop-survives-an-update
cluster: {managers: [{name: m1, availability: drain},{name: m2, availability: drain},{name: m3, availability: drain}], workers: [w1,w2,w3], shared_folders: [/mnt/nfs], settings: {ties: by-id}}
images: {'app:2': {exit: {code: 1, after: 15s}}}
until: 180s
timeline:
  - {at: "0s", docker: "network create -d overlay net"}
  - {at: "10s", docker: "service create --name web --network net -p 80:80 --replicas 2 app:1"}
  - {at: "20s", traffic: {name: "users", to: "web:80", rate: "5/s", for: "130s", through: ["m1"]}}
  - {at: "40s", docker: "service update --image app:2 web"}
  - {at: "82s", docker: "service update --env-add A=1 web"}
  - {at: "120s", docker: "service rollback web"}

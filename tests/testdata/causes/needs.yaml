name: needs
cluster: { managers: [m1], workers: [w1], settings: { ties: by-id } }
images: { web: { needs: ["db:5432"] }, db: { server: {listens_after: 12s} } }
timeline:
  - { at: 0s, docker: ["network create -d overlay net", "service create -d --name web --network net web", "service create -d --name db --network net db"] }
until: 110s

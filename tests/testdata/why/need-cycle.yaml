# Three programs without health checks wait for each other's ports, and a fourth waits for one of them.
name: need-cycle
cluster: { managers: [ m1 ], workers: [ w1 ], settings: { ties: by-id } }
images:
  orders: { needs: [ { to: "billing:80", else: wait } ] }
  billing: { needs: [ "stock:80" ] }
  stock: { needs: [ { to: "orders:80", else: wait } ] }
  web: { needs: [ { to: "orders:80", else: wait } ] }
  # No cycle: a name alone resolves while its program waits.
  left: { needs: [ { to: right, else: wait } ] }
  right: { needs: [ { to: "left:80", else: wait } ] }
timeline:
  - at: 0s
    docker: "stack deploy -c - shop"
    input: |
      services:
        orders: { image: orders }
        billing: { image: billing }
        stock: { image: stock }
        web: { image: web }
        left: { image: left }
        right: { image: right }
until: 40s

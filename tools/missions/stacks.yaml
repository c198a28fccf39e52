name: stacks
title: A stack in a file
scenario:
  cluster: { managers: [ manager1 ], workers: [ worker1, worker2 ] }
  images:
    nginx: { server: { ports: [ 80 ] } }
    httpd: { server: { ports: [ 80 ] } }
    redis: { server: { ports: [ 6379 ] } }
  timeline:
    - at: 0s
      script: |
        cat > shop.yml <<EOF
        services:
          web:
            image: nginx
          cache:
            image: redis
        EOF
        docker stack deploy -c shop.yml shop
  until: 10s
intro: A stack file describes several services, and `docker stack deploy` makes them the desired state. The stack shop was
  deployed from `shop.yml`, with the services web and cache.
predict:
  question: You delete cache from the file, and deploy it again. What happens to the service shop_cache?
  answers: [ It is removed, It keeps running, The deployment is refused ]
  right: b
steps:
  - say: Look at the file, and at what it has become.
    do: [ cat shop.yml, docker stack services shop ]
    view: hosts
    see: The names of the services begin with the name of the stack.
    prints: [ shop_web, shop_cache ]
  - say: Write the file without cache, and with two replicas of web.
    do: |
      cat > shop.yml <<EOF
      services:
        web:
          image: nginx
          deploy:
            replicas: 2
      EOF
  - say: Deploy it.
    do: [ docker stack deploy -c shop.yml shop, sleep 5, docker stack services shop ]
    see: shop_web has two replicas now, and shop_cache is still there.
    prints: [ 2/2, shop_cache ]
    expect: [ { at: 5s, service: shop_cache, alive: 1 } ]
explain:
  - The swarm never sees the file. The docker client reads it, and creates or updates each service in it. What the file
    does not mention is left alone.
  - The services of a stack share an overlay network, on which they find each other by their short names.
goal:
  say: Make the stack shop consist of two services. web runs three replicas of nginx, and answers on port 8080. api runs two
    of httpd. Give the images no tag. web must be able to call api by that name.
  test:
    - { at: 20s, traffic: { name: users, to: "shop_web:8080", through: all, rate: 6/s, for: 5s } }
    - { at: 20s, traffic: { name: calls, to: "api:80", from: shop_web, rate: 2/s, for: 5s } }
  checks:
    - say: The stack has three replicas of web and two of api
      expect:
        - { at: 20s, service: shop_web, replicas: 3/3 }
        - { at: 20s, service: shop_api, replicas: 2/2 }
        - { at: 20s, run: docker stack services shop, prints: [ shop_web, shop_api ] }
    - say: web answers on port 8080
      expect: [ { over: [ 20s, 25s ], traffic: users, failed: 0 } ]
    - say: web reaches api by name
      expect: [ { at: 35s, traffic: calls, ok: 10 } ]
hints:
  - Write the whole file again, from `cat > shop.yml <<EOF` to `EOF`.
  - 'A service publishes a port with `ports: ["8080:80"]`, beside its `image`.'
  - "`docker stack deploy --prune` removes the services that the file no longer has."
solution: |
  cat > shop.yml <<EOF
  services:
    web: { image: nginx, ports: ["8080:80"], deploy: { replicas: 3 } }
    api: { image: httpd, deploy: { replicas: 2 } }
  EOF
  docker stack deploy --prune -c shop.yml shop
also_right:
  - |
    cat > shop.yml <<EOF
    services:
      web: { image: nginx, ports: ["8080:80"], deploy: { replicas: 3 } }
      api: { image: httpd, deploy: { replicas: 2 } }
    EOF
    docker stack deploy -c shop.yml shop
    docker service rm shop_cache
wrong:
  - |
    cat > shop.yml <<EOF
    services:
      web: { image: httpd, ports: ["8080:80"], deploy: { replicas: 3 } }
      api: { image: nginx, deploy: { replicas: 2 } }
    EOF
    docker stack deploy --prune -c shop.yml shop
  - |
    cat > shop.yml <<EOF
    services:
      web: { image: nginx, ports: ["8080:80"], deploy: { replicas: 3 } }
      api: { image: httpd, deploy: { replicas: 2 } }
    EOF
    docker stack deploy -c shop.yml shop
  - |
    cat > shop.yml <<EOF
    services:
      web: { image: nginx, ports: ["8080:8080"], deploy: { replicas: 3 } }
      api: { image: httpd, deploy: { replicas: 2 } }
    EOF
    docker stack deploy --prune -c shop.yml shop
  - |
    cat > shop.yml <<EOF
    services:
      web: { image: nginx, ports: ["8080:80"], deploy: { replicas: 3 } }
      api: { image: httpd, deploy: { replicas: 2 }, networks: [back] }
    networks: { back: {} }
    EOF
    docker stack deploy --prune -c shop.yml shop

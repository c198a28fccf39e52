name: changed-config
about: A stack is deployed again with new content in a config.
cluster: { managers: 1 }
timeline:
  - { at: 0s, docker: "config create --label com.docker.stack.namespace=shop shop_site -", input: old }
  - at: 10s
    id: deploy
    docker: "stack deploy -c - shop"
    input: |
      services: { web: { image: nginx, configs: [site] } }
      configs: { site: { file: changed-config.yaml } }

name: redeploy-without-credentials
about: A deployment without `--with-registry-auth` loses the digest of a private image, but the service keeps its credentials.
cluster: { managers: [m1] }
images: { r.example/app: { private: true } }
x-stack: &stack |
  services: { app: { image: "r.example/app:1" } }
timeline:
  - { at: 0s, docker: stack deploy --with-registry-auth -c - shop, input: *stack }
  - { at: 20s, id: again, docker: stack deploy -c - shop, input: *stack }
expect:
  - { command: again, prints: could not be accessed on a registry }
  - { at: 40s, service: shop_app, running: 1, update: completed }

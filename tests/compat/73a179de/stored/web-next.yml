services:
  web:
    image: example/web:2
    ports: ["8080:80"]
    environment: { MODE: "${MODE}" }
    volumes: ["uploads:/uploads"]
    depends_on: [worker]
  worker:
    image: example/worker:1
    deploy: { placement: { constraints: [node.role == nobody] } }
volumes: { uploads: {} }

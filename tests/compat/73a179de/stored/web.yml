services:
  web:
    image: example/web:1
    ports: ["8080:80"]
    volumes: ["uploads:/uploads"]
volumes: { uploads: {} }

services:
  api: {image: "shop/api:1", environment: {DB_PASSWORD: hunter2secret}, networks: [n], deploy: { replicas: 4 } }
networks: {n: {ipam: {config: [{subnet: 10.9.0.0/28}]}}}

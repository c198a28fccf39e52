services: { cache: { image: "example/cache:1" } }

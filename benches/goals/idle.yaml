name: idle
cluster: { managers: 7, workers: 10000 }
until: 24h

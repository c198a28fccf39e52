images:
  "example/web:2": { exit: { after: 1s, code: 1 } }

name: secrets
title: A new password
scenario:
  cluster: { managers: [ manager1 ], workers: [ worker1, worker2 ] }
  images: { nginx: { server: { ports: [ 80 ] } } }
  timeline:
    - { at: 0s, docker: "secret create password -", input: example }
    - { at: 1s, docker: "service create --name api --replicas 2 --publish 8080:80 --secret password nginx" }
  until: 10s
intro: A secret is a small file that the managers keep, and give only to the tasks that need it. The service api reads the
  secret password from `/run/secrets/password`.
predict:
  question: You run `docker secret create password` again, with new content. What happens?
  answers: [ The command is refused, The running tasks see the new content, The tasks of api are replaced ]
  right: a
steps:
  - say: Try to overwrite the secret.
    do: echo another-example | docker secret create password -
    view: hosts
    see: The name is taken.
    prints: AlreadyExists
  - say: Then try to remove it first.
    do: docker secret rm password
    see: That is refused too, as long as a service uses it.
    prints: in use by the following service
explain:
  - The content of a secret never changes, and no command prints it. New content is a new secret, with another name.
  - Which secrets a service has is a part of its desired state, so changing them replaces its tasks. The name of the file
    in the container, the target, may differ from the name of the secret, the source.
goal:
  say: The password has leaked. Give api a new secret called `password-2` in the same file as before, and get rid of the
    old one. Users must not notice.
  test:
    - { at: start, traffic: { name: users, to: "api:8080", through: manager1, rate: 10/s, for: 15s } }
  checks:
    - say: api has password-2 as `/run/secrets/password`
      expect:
        - at: 15s
          run: >-
            docker service inspect api --format '{{range .Spec.TaskTemplate.ContainerSpec.Secrets}}{{.SecretName}}:{{println .File.Name}}{{end}}'
            | grep -E '^password-2:(/run/secrets/)?password$'
        - { at: 15s, service: api, replicas: 2/2 }
    - say: The old secret is gone
      expect: [ { at: 15s, run: "docker secret ls --format '<{{.Name}}>'", lacks: <password> } ]
    - say: No request is lost, from your first command on
      expect: [ { over: [ start, 15s ], traffic: users, failed: 0 } ]
hints:
  - Create the new secret, switch the service to it, and remove the old one last.
  - One `docker service update` can take both `--secret-rm` and `--secret-add`.
  - "`--secret-add source=NAME,target=FILE` chooses the name of the file."
solution: |
  echo another-example | docker secret create password-2 -
  docker service update --secret-rm password --secret-add source=password-2,target=password api
  docker secret rm password
also_right:
  - |
    echo another-example | docker secret create password-2 -
    docker service update --update-order start-first --secret-rm password --secret-add source=password-2,target=/run/secrets/password api
    docker secret rm password
wrong:
  - |
    echo another-example | docker secret create password-2 -
    docker service update --secret-rm password --secret-add password-2 api
    docker secret rm password
  - |
    echo another-example | docker secret create password-2 -
    docker service rm api
    docker secret rm password
    docker service create --name api --replicas 2 --publish 8080:80 --secret source=password-2,target=password nginx
  - |
    echo another-example | docker secret create password-2 -
    docker service update --secret-rm password --secret-add source=password-2,target=password api
  - |
    echo another-example | docker secret create password-2 -
    echo example | docker secret create other -
    docker service update --secret-rm password --secret-add password-2 --secret-add source=other,target=password api
    docker secret rm password

# Updates web to app:2, and keeps a service that is switched off at zero replicas.
# The bug, as in shizunge/gantry#125: a service whose task is just being replaced looks as if it were switched off.
set -e
image=$(docker service inspect --format '{{.Spec.TaskTemplate.ContainerSpec.Image}}' web)
case $image in app:2*) exit 0 ;; esac
if [ "$1" = buggy ]; then
    column=$(docker service ls --filter name=web --format '{{.Replicas}}')
    replicas=${column%%/*}
else
    replicas=$(docker service inspect --format '{{.Spec.Mode.Replicated.Replicas}}' web)
fi
[ "$replicas" -eq 0 ] && keep=--replicas=0
docker service update --detach $keep --image app:2 web

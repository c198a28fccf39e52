# Updates web to app:2, and rolls a failed update back.
# The bug: it also rolls back if the update never began, and so undoes the change before it.
state=$(docker service inspect --format '{{.Spec.TaskTemplate.ContainerSpec.Image}}' web) || exit 1
case $state in app:2*) exit 0 ;; esac
docker service update --detach --image app:2 web && exit 0
if [ "$1" = repaired ]; then
    [ "$(docker service inspect --format '{{with .UpdateStatus}}{{.State}}{{end}}' web)" = paused ] || exit 1
fi
docker service rollback --detach web

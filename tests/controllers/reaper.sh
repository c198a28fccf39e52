# Removes the preview services whose branch has no config any more.
# The bug: a read that fails is taken for an empty list.
branches=$(docker config ls --format '{{.Name}}') || [ "$1" = buggy ] || exit 1
for service in $(docker service ls --filter label=preview --format '{{.Name}}'); do
    echo "$branches" | grep -qx "branch-${service#preview-}" || docker service rm "$service"
done

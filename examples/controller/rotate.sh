# Patches worker-1 once: drains it, marks it, and lets it take tasks again.
set -e
[ -e "$TMPDIR/patched" ] && exit 0
# Leave the node alone if somebody else has drained it.
state=$(docker node inspect --format '{{.Spec.Availability}}' worker-1)
[ "$state" = active ] || exit 0
docker node update --availability drain worker-1
docker node update --label-add patched=yes worker-1
docker node update --availability active worker-1
touch "$TMPDIR/patched"

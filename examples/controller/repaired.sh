# Like rotate.sh, but it notes that it has begun, so a later tick finishes the job.
set -e
[ -e "$TMPDIR/patched" ] && exit 0
state=$(docker node inspect --format '{{.Spec.Availability}}' worker-1)
[ "$state" = active ] || [ -e "$TMPDIR/begun" ] || exit 0
touch "$TMPDIR/begun"
docker node update --availability drain worker-1
docker node update --label-add patched=yes worker-1
docker node update --availability active worker-1
touch "$TMPDIR/patched"

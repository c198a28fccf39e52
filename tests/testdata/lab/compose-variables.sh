printf 'services:\n  web:\n    image: nginx:${TAG}\n    environment:\n      TITLE: ${TITLE} # not ${THIS}\n' > compose.yml
printf 'MAJOR=1\nTAG=${MAJOR}.27${SUFFIX}\n' > tag.env
export TITLE='Room #4'
docker compose --env-file tag.env -p a up -d
docker inspect a-web-1 --format '{{.Config.Image}} {{json .Config.Env}}'
export TITLE='Note: hello'
docker compose --env-file tag.env -p b up -d
docker exec b-web-1 printenv TITLE
echo 'TITLE="open' > broken.env
docker compose --env-file tag.env --env-file broken.env -p c up -d

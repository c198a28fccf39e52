docker swarm init
echo MARKER50x | docker secret create password -
docker service create -d --name web -e API_TOKEN=MARKER51x --label url=https://me:MARKER52x@example.com nginx
docker run -d redis redis-server --requirepass MARKER53x
docker service create --replcas 2 -e PASSWORD=MARKER54x nginx

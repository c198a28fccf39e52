docker swarm init > /dev/null
ssh worker1 docker swarm join --token $(docker swarm join-token -q worker) manager1:2377
mkdir -p /srv/site/css /srv/site/empty
echo home > /srv/site/index.html
echo style > /srv/site/css/site.css
docker service create -d --name site --constraint node.role==worker --mount type=bind,src=/srv/site,dst=/data nginx > /dev/null
scp /srv/site worker1:/srv
scp -r /srv/site worker1:/srv
sleep 10
docker service ls --format '{{.Replicas}}'
ssh worker1 ls /srv/site
ssh worker1 cat /srv/site/css/site.css
cp -r /srv/site /tmp/new
cp -r /srv/site /tmp/new
ls /tmp/new
mkdir /tmp/contents
cp -r /srv/site/. /tmp/contents
ls /tmp/contents
cp -r /srv/site /no/such
cp -r /srv/site /tmp/new/index.html
cp -r /srv/nothing /tmp

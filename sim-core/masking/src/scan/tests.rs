use super::*;
use crate::{HIDDEN, mask};

/// Each secret stands between `«` and `»`.
const EXAMPLES: &str = r#"
service create --name db -e POSTGRES_PASSWORD=«postgres» -e LOG_LEVEL=debug postgres:16
service create --env=PGPASSWORD=«a» -e "API_KEY=«two words»" -e 'dbPass=«x»' -e PW='«a b»' app
service create -e PASSWORD_FILE=/run/secrets/db -e TOKEN=$TOKEN -e AUTH=false -e KEYCLOAK_HOST=keycloak -e AUTHOR=me app
service create -e MODE=«Zx81kQ9v» -e NOTE=«top-secret» -e DB=postgres16 -e JAVA_OPTS=-Xmx1024m -e TZ=Europe/Berlin app
service create -e URL=postgres://app:«p@ss/word»@db:5432/shop -e DSN=app:«pw»@tcp(db)/shop -e API=http://auth:80/v1 app
service create -e HOOK=«https://chat.example/T0a1b2c3d4» -e Q=http://api/?a=1&token=«abc» app
service create -e 'OPTS=-Xmx1g -Ddb.password=«pw» -Dlog=info' -e PASSWORD:«typo» app
service create --label traefik.http.routers.auth.rule=Host(`a.test`) --label traefik.http.middlewares.a.basicauth.users=«me:$apr1$x» app
service create --secret db_password --secret source=db_password,target=pw --with-registry-auth app:3f9a2c1d7
service create -d app@sha256:3f9a2c1d73f9a2c1d73f9a2c1d7 serve --secret «abc» --port 80 --api-key=«k» «Zx81kQ9v»
service create --health-cmd 'redis-cli -a «pw» ping' redis redis-server --requirepass «pw» --appendonly yes
service create --health-cmd "mysqladmin ping -uroot -p«pw»" -p 3306:3306 mysql
service create alpine sh -c 'curl -H "Authorization: «Bearer abc»" -u me:«pw» http://api && sleep 1000'
service create --mount type=volume,dst=/d,volume-opt=device=//me:«pw»@nas/share --constraint node.labels.key==a app
service update --secret-add db_password --env-add TOKEN=«t» --args '--password «pw»' --env-rm TOKEN web
volume create --opt o=addr=nas,password=«pw» data
node update --label-add token=«t» --label-add zone=a k0ov1krth2nshf2k9fis3367m
swarm join --token «SWMTKN-1-abc» manager-1:2377
docker login -u me -p «pw» registry.example
echo «pw» | docker secret create db -
printf "«a b»" | docker login --password-stdin
echo «pw» > db_password.txt; echo hello > index.html
export GITHUB_TOKEN=«t»
secret create db_password -
  - { at: 0s, docker: "service create -e PASSWORD=«pw» -e \"TOKEN=«a b»\" app", on: manager-1 }
params: { db_password: «pw», replicas: 3 }
      POSTGRES_PASSWORD: «@not yaml» # a comment
      POSTGRES_PASSWORD: "«never closed»
      - MYSQL_ROOT_PASSWORD=«pw»
    command: ["app", "--password", "«pw»", "--port", "80"]
    secrets: [db_password]
about: What happens to a secret: it isn't lost
{"Env":["A=b","TOKEN=«t»"],"password":"«pw»","Image":"app:3f9a2c1d7","Labels":{"by":"me@example.com"}}
    input: '{"Args":["--password","«pw»","--port","80"],"Name":"a b"}'
    command: ["app","--password","«pw»","--port","80"]
service create -e PASSWORD: «pw» -e TOKEN = «pw» -e SECRET= «pw» -e API_KEY -e KEY='«$ecret1»' -e PW=“«a b»” app
service create app psql -c "CREATE USER a WITH PASSWORD '«pw»'" -c "CREATE USER b IDENTIFIED BY '«pw»'"
service create -e "CONFIG=rails['smtp_password'] = '«pw»'" -e 'DB=Server=db;User Id=sa;Pwd=«a b;»' -e 'URL=mongodb://me:«a b»@db' app
service create --health-cmd 'curl -fsu me:«pw» localhost' app --character-set-server=utf8mb4 --default-authentication-plugin=mysql_native_password
service create -e PROXY_PASS=http://api:80 -e OAUTH_PROVIDER=github -e UPSTREAM=password-reset:8080 -e TOKEN=<token> app htpasswd -h
docker exec a ls | cut -d' ' -f2; echo 'TAG="1.25" # pinned' > .env
service create -e 'J={"password":"«pw»"}' -e H="Authorization=«Bearer» «t»" --health-cmd 'sqlcmd -U sa -P «pw»' app
service create -e AUTH_REPLICAS=3 -e KEY_PREFIX=app -e BYPASS=cache -e PASS_OF_ADMIN=«pw» app
  - { at: 5s, service: auth, running: 1, because: "auth: must run" }
echo «pw» | docker secrets craete a -
  - { at: 9s, docker: "service create -d -e 'TOKEN=«a{{.No}}»' nginx" }
service create -e 'J={"user": "a", "password": "«pw»"}' app
printf '«pw»' > pw.txt
«Zx81kQ9v»
API_TOKEN:«typo»
service create -e TIMEOUT=1h30m20s app
"#;

fn masked(marked: &str) -> String {
    let parts = marked.split(['«', '»']).enumerate();
    parts.map(|(index, part)| if index % 2 == 1 { HIDDEN } else { part }).collect()
}

#[test]
fn secrets_are_masked_and_everything_else_stays() {
    for example in EXAMPLES.lines() {
        let expected = masked(example);
        assert_eq!(mask(&example.replace(['«', '»'], "")), expected);
        assert_eq!(mask(&expected), expected, "masking twice changes nothing");
    }
}

#[test]
fn a_command_goes_on_in_the_next_line() {
    for example in ["docker run -d \\\r\n  app \\\r\n  «Zx81kQ9v»\r\n", "- --password\n- «pw»\n- --port\n"]
    {
        assert_eq!(mask(&example.replace(['«', '»'], "")), masked(example));
    }
}

#[test]
fn every_piece_of_a_text_has_ordered_secrets_within_one_line() {
    let text = EXAMPLES.replace(['«', '»'], "é");
    let boundaries: Vec<usize> = text.char_indices().map(|(at, _)| at).collect();
    for (index, start) in boundaries.iter().enumerate() {
        for length in [1, 2, 3, 7, 19, 45] {
            let piece = &text[*start..boundaries.get(index + length).copied().unwrap_or(text.len())];
            let mut end = 0;
            for Secret { value, name_start } in find(piece) {
                assert!(end <= value.start && name_start <= value.start, "{piece}");
                assert!(!piece[value.clone()].contains('\n'), "{piece}");
                end = value.end;
            }
        }
    }
}

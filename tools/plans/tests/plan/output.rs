//! Plans as people read them.
use expect_test::{Expect, expect};
use plans::PlanSet;

use crate::world::Case;

const STACK: &str = "
services:
  web:
    image: shop/web:1.4
    ports: ['80:8080']
    healthcheck: {test: curl localhost, interval: 5s}
    deploy:
      replicas: 3
      placement: {constraints: [node.role == worker]}
  api:
    image: shop/api:1.4
    depends_on: [db]
    ports: ['8080:8080']
    deploy: {placement: {constraints: [node.role == worker]}}
  db:
    image: postgres:16
    volumes: ['data:/var/lib/postgresql/data']
    deploy: {placement: {constraints: [node.labels.disk == ssd]}}
volumes: {data: {}}
version: '3.9'
";
const PLACES: &[(&str, &[&str])] = &[("web", &["w1", "w2", "w3"]), ("api", &["w1"]), ("db", &["w1"])];
const TIMES: &str = "  shop/web: {pull: 12s, server: {listens_after: 3s}}
  shop/api: {pull: 12s, server: {listens_after: 6s}}
";

fn check(case: &Case, text: &str, expected: Expect) {
    let printed = case.plan(text).to_text(false).to_string();
    expected.assert_eq(&printed);
    assert_eq!(case.clone().without_details().plan(text).to_text(false).to_string(), printed);
}

#[test]
fn a_plan_without_details_tries_only_the_cases_that_it_prints() {
    let stack = |version: &str| STACK.replace("postgres:16", &format!("postgres:{version}"));
    let cases = |case: &Case, version: &str| -> Vec<&str> {
        case.plan(&stack(version)).what_if.iter().map(|case| case.case).collect()
    };
    let whole = Case::runs(STACK, PLACES);
    let screen = whole.clone().without_details();
    assert_eq!(cases(&whole, "16.4"), ["image-missing", "ends-at-once", "node-fails"]);
    assert_eq!(cases(&screen, "16.4"), ["image-missing", "ends-at-once"]);
    // This version cannot read the data, which is all that the plan tells.
    assert!(cases(&screen, "17.0").is_empty());
}

#[test]
fn a_first_deployment() {
    check(
        &Case::runs("services: {other: {image: o}}", &[("other", &["w2"])]),
        STACK,
        expect![[r#"
            shop: 3 services are new, 1 stays as it is.

              + api     1 task        on one of w1, w3
                                      port 8080
              + db      0 tasks
              = other   1 task kept
              + web     3 tasks       on w1, w2 and w3
                                      port 80

            PROBLEM  db exits, because it does not get POSTGRES_PASSWORD: postgres:16 needs it to create its
              data. [docker-stack.yml:15]

            WARNING  other was removed from the files but is still running. `--prune` removes it.
              [docker-stack.yml:2]

            NOTE  Swarm ignores `depends_on` of api: it starts at once, and does not wait for its
              dependencies. [docker-stack.yml:12]

            Site port 8080: api; needs db, the data of db. Site port 80: web; needs api (assumed), db (assumed),
            the data of db.

            Based on cluster.json, 20 runs. Assumed: pulls take 5 s; the usual behaviour of postgres:16; the
            health check of web passes once the program listens (--details).
        "#]],
    );
}

#[test]
fn a_harmless_update() {
    let case = Case::runs(STACK, PLACES).images(TIMES);
    check(
        &case,
        &STACK.replace("web:1.4", "web:1.5"),
        expect![[r#"
            shop: 1 service changes, 2 stay as they are.

              ~ web   3 of 3 tasks replaced, one by one   image  shop/web:1.4 -> shop/web:1.5

            No problem found. It takes 58 s, and at least 2 of 3 tasks run all the time. No request fails.
            If the new image is missing or broken: web is left with 2 of 3 tasks until an operator intervenes.
            Site port 80: web; needs api (assumed), db (assumed), the data of db. Site port 8080: api; needs db,
            the data of db.

            Based on cluster.json, 15 runs. Assumed: the health check of web passes once the program listens
            (--details).
        "#]],
    );
}

#[test]
fn a_new_image_for_a_single_replica() {
    check(
        &Case::runs(STACK, PLACES),
        &STACK.replace("api:1.4", "api:1.5"),
        expect![[r#"
            shop: 1 service changes, 2 stay as they are.

              ~ api   1 of 1 task replaced   image  shop/api:1.4 -> shop/api:1.5

            No new problem. It takes 11 s (assumed pull and start times).
            As with any update: api restarts (one replica; down at least as long as it takes to start). Tried:
            with start-first, no request to api fails. (--details, --fix)
            If the new image is missing or broken: api is down until an operator intervenes. Tried: with a
            health check and start-first, api then loses no request.
            Site port 8080: api; needs db, the data of db. Site port 80: web; needs api (assumed), db (assumed),
            the data of db.

            Based on cluster.json, 20 runs. Assumed: pulls take 5 s (--details).
        "#]],
    );
}

#[test]
fn a_standing_finding_is_not_cut_inside_a_path() {
    let stack = "services: {db: {image: 'postgres:16', volumes: ['/srv/No. 1:/var/lib/postgresql/data']}}";
    let text =
        Case::was(stack).plan(&stack.replace("16", "16.4")).to_text(false).to_string().replace('\n', " ");
    assert!(text.contains("in the host path /srv/No. 1") && !text.contains("nothing pins it"), "{text}");
}

#[test]
fn several_stacks() {
    let (case, text) = (Case::was(STACK), STACK.replace("api:1.4", "api:1.5"));
    let mut set = PlanSet::new(vec![case.plan(STACK), case.plan(&text)]);
    "wiki".clone_into(&mut set.reports[0].stack);
    expect![[r#"
        1 of 2 stacks changes.

        shop: 1 service changes, 2 stay as they are.

          ~ api   1 of 1 task replaced   image  shop/api:1.4 -> shop/api:1.5

        No new problem. It takes 11 s (assumed pull and start times).
        As with any update: api restarts (one replica; down at least as long as it takes to start). Tried:
        with start-first, no request to api fails. (--details, --fix)
        If the new image is missing or broken: api is down until an operator intervenes. Tried: with a
        health check and start-first, api then loses no request.
        Site port 8080: api; needs db, the data of db. Site port 80: web; needs api (assumed), db (assumed),
        the data of db.

        Unchanged: wiki.

        Based on 3 managers and 3 workers, 40 runs. Assumed: pulls take 5 s (--details).
    "#]]
    .assert_eq(&set.to_text(false).to_string());
    let markdown = set.to_markdown();
    let start = "<!-- swarm-sim plans -->\n### 1 of 2 stacks changes\n#### shop: no new problem\n";
    assert!(markdown.starts_with(start) && markdown.contains("\nUnchanged: wiki"), "{markdown}");
    assert_eq!(set.to_json()["plans"][1]["stack"], "shop");
}

#[test]
fn an_update_that_loses_requests() {
    let safe = "healthcheck: {test: curl localhost, interval: 5s}\n    deploy: {update_config: {order: start-first}, ";
    let case = Case::runs(&STACK.replacen("deploy: {", safe, 1), PLACES).images(TIMES);
    let text = STACK.replace("api:1.4", "api:1.5");
    check(
        &case,
        &text,
        expect![[r#"
            shop: 1 service changes, 2 stay as they are.

              ~ api   1 of 1 task replaced   image  shop/api:1.4 -> shop/api:1.5
                                             deploy.update_config.order  start-first -> stop-first
                                             healthcheck.interval  removed (was 5s)
                                             healthcheck.test  removed

            PROBLEM  api does not answer for 17 to 18 s. [docker-stack.yml:10]
              Its only task stops before the new one starts. Without a health check the new one gets requests
              6 s before it listens. Downtime in the worst run: 8.7 s image pull, 0.5 s start, 6.0 s in which
              the program did not listen. Before this change, an update loses no request. The settings for api
              have to be added by hand: only you know a command that checks it.
              Add to services.api (tried: no request fails, the update takes 28 s instead of 18 s):

                  healthcheck:
                    test: [CMD, your-check]   # succeeds when the service answers
                    interval: 5s
                    start_period: 60s
                  deploy:
                    update_config:
                      order: start-first

              Both are needed: with order alone, all requests fail for 5 s; with healthcheck alone, all requests
              fail for 22 s.

            WARNING  api loses healthcheck.test: the file does not have it. [docker-stack.yml:10]

            Site port 8080: api; needs db, the data of db. Site port 80: web; needs api (assumed), db (assumed),
            the data of db.

            Based on cluster.json, 20 runs.
        "#]],
    );
    expect![[r#"
        <!-- swarm-sim plan: shop -->
        ### shop: api does not answer for 17 to 18 s
        | service | tasks | change |
        |---|---|---|
        | api | 1 of 1 task replaced | `image` `shop/api:1.4` → `shop/api:1.5`<br>`deploy.update_config.order` `start-first` → `stop-first`<br>`healthcheck.interval` removed (was `5s`)<br>`healthcheck.test` removed |

        **Problem** (`docker-stack.yml:10`): api does not answer for 17 to 18 s. Its only task stops before the new one starts. Without a health check the new one gets requests 6 s before it listens. Downtime in the worst run: 8.7 s image pull, 0.5 s start, 6.0 s in which the program did not listen. Before this change, an update loses no request. The settings for api have to be added by hand: only you know a command that checks it.

        Add to services.api (tried: no request fails, the update takes 28 s instead of 18 s):

        ```yaml
        healthcheck:
          test: [CMD, your-check]   # succeeds when the service answers
          interval: 5s
          start_period: 60s
        deploy:
          update_config:
            order: start-first
        ```

        Both are needed: with order alone, all requests fail for 5 s; with healthcheck alone, all requests fail for 22 s.

        **Warning** (`docker-stack.yml:10`): api loses healthcheck.test: the file does not have it.

        Site port 8080: api; needs db, the data of db. Site port 80: web; needs api (assumed), db (assumed), the data of db.

        <details><summary>Details</summary>

        ```text
          what if                                      running tasks   failed requests        the update
          shop/api:1.5 cannot be pulled                api: 0 of 1     98 %, never recovers   pauses
          shop/api:1.5 exits with an error after 1 s   api: 0 of 1     99 %, never recovers   pauses
          w2 fails meanwhile                           api: 0 of 1     100 % for 34 s         never ends

        The run with seed 13, with the deployment at 10s:

           10.000 s  m1$ docker stack deploy shop
                       | Updating service shop_db (id: 1vhddfom6r04x63g6oda27lhf)
                       | Updating service shop_api (id: 4ehgjihwdus86np00ccjhyauz)
                       | Updating service shop_web (id: 10rs898t4duohysj3vmen5rcq)
           10.007 s  shop_api is being updated (new image and health check)
           10.011 s    shop_api.1 is replaced
           10.066 s    the new shop_api.1 goes to w2
           10.166 s    the new shop_api.1 pulls its image
           13.414 s    the old shop_api.1 has stopped
           22.720 s    the new shop_api.1 is running
           27.722 s  shop_api has completed its update
        ```

        </details>

        <sub>Based on cluster.json, 20 runs.</sub>
    "#]].assert_eq(&case.plan(&text).to_markdown());
}

#[test]
fn an_update_that_never_ends() {
    let big = STACK.replace("replicas: 3", "replicas: 3\n      resources: {reservations: {memory: 5g}}\n      update_config: {order: start-first}");
    check(
        &Case::runs(&big, PLACES),
        &big.replace("web:1.4", "web:1.5"),
        expect![[r#"
            shop: 1 service changes, 2 stay as they are.

              ~ web   0 of 3 tasks replaced   image  shop/web:1.4 -> shop/web:1.5

            PROBLEM  The update of web never ends. All its tasks keep running. [docker-stack.yml:3]
              Each new task starts before an old one stops (start-first), and no node can take one more:

                  w1, w2 and w3   needs 5 GiB, 3 GiB free of 8 GiB
                  m1, m2 and m3   needs node.role==worker, has 'MANAGER'

              Either of these under services.web helps (tried):
                  deploy.update_config.order: stop-first     done after 47 s, no request fails
                  deploy.resources.reservations.memory: 3g   done after 37 s, no request fails

              The first of them:

            --- a/docker-stack.yml
            +++ b/docker-stack.yml
            @@ -8,5 +8,5 @@
                   replicas: 3
                   resources: {reservations: {memory: 5g}}
            -      update_config: {order: start-first}
            +      update_config: {order: stop-first}
                   placement: {constraints: [node.role == worker]}
               api:

            Site port 80: web; needs api (assumed), db (assumed), the data of db. Site port 8080: api; needs db,
            the data of db.

            Based on cluster.json, 11 runs.
        "#]],
    );
}

#[test]
fn a_scale_by_hand_that_is_undone() {
    let scaled = STACK.replace("replicas: 3", "replicas: 8");
    let nodes: &[&str] = &["w1", "w2", "w3", "w1", "w2", "w3", "w1", "w2"];
    let places = [("web", nodes), ("api", &["w1"]), ("db", &["w1"])];
    let case = Case::changed(STACK, &scaled, &places).load("web", 200);
    let case = case.images("  shop/web: {server: {takes: 25ms, at_once: 1}}\n");
    check(
        &case,
        STACK,
        expect![[r#"
            shop: 1 service changes, 2 stay as they are.

              ~ web   5 of 8 tasks stopped   deploy.replicas  8 -> 3

            WARNING  37 % of the requests to web fail from 5 s on, and it never recovers. [docker-stack.yml:3]

            WARNING  This undoes the last change of web, which may have been made by hand: deploy.replicas
              goes back from 8 to 3. [docker-stack.yml:3]
              To keep it, write deploy.replicas: 8.

            Site port 80: web; needs api (assumed), db (assumed), the data of db. Site port 8080: api; needs db,
            the data of db.

            Based on cluster.json, 20 runs.
        "#]],
    );
}

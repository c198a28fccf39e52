//! What `swarm-sim plan` reads: commits, unknown values, refused files and several stacks.
#[cfg(unix)]
mod old_side;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::{Value, json};

use crate::common::{ProgramOutput, command, finish, folder, run};

/// A folder with a Git repository of its own.
struct Project(PathBuf);

impl Project {
    /// With these files in its first commit.
    fn new(name: &str, files: &[(&str, &str)]) -> Self {
        let project = Project(folder(&format!("plan-inputs-{name}")));
        project.git(&["init", "--quiet"]).write(files).commit();
        project
    }

    fn git(&self, arguments: &[&str]) -> &Self {
        let mut git = Command::new("git");
        git.current_dir(&self.0).env_clear().env("PATH", std::env::var_os("PATH").unwrap_or_default());
        let ran = git.args(["-c", "user.name=a", "-c", "user.email=a@example.com"]).args(arguments).output();
        assert!(ran.as_ref().is_ok_and(|ran| ran.status.success()), "{ran:?}");
        self
    }

    fn commit(&self) -> &Self {
        self.git(&["add", "--all"]).git(&["commit", "--quiet", "--allow-empty", "--message", "Change"])
    }

    fn write(&self, files: &[(&str, &str)]) -> &Self {
        for (name, text) in files {
            let path = self.0.join(name);
            fs::create_dir_all(path.parent().expect("it has a folder")).expect("it can be made");
            fs::write(path, text).expect("it can be written");
        }
        self
    }

    fn plan(&self, line: &str) -> ProgramOutput {
        plan(&self.0, line, &[])
    }

    fn json(&self, line: &str) -> Value {
        let ran = self.plan(&format!("{line} --format json"));
        serde_json::from_str(&ran.stdout).unwrap_or_else(|_| panic!("{ran:?}"))
    }
}

/// Plans on a small cluster, with only these variables.
fn plan(folder: &Path, line: &str, variables: &[(&str, &str)]) -> ProgramOutput {
    let nodes = if line.contains("--cluster") { "" } else { "--managers 1 --workers 1" };
    let line = format!("plan {nodes} {line}");
    let mut command = command(folder, &line.split_whitespace().collect::<Vec<_>>());
    command
        .env_clear()
        .env("PATH", std::env::var_os("PATH").unwrap_or_default())
        .envs(variables.iter().copied());
    command.env("GIT_CEILING_DIRECTORIES", env!("CARGO_TARGET_TMPDIR"));
    finish(command)
}

#[track_caller]
fn says(ran: &ProgramOutput, words: &str) {
    let all = format!("{} {}", ran.stdout, ran.stderr).split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(all.contains(words), "no `{words}` in:\n{}{}", ran.stdout, ran.stderr);
}

fn finding<'a>(plan: &'a Value, code: &str) -> Option<&'a Value> {
    plan["findings"].as_array().expect("it is a plan").iter().find(|finding| finding["code"] == code)
}

const SITE: &str = "services:\n  web: {image: 'web:1', configs: [site], volumes: ['./www:/www:ro']}\n\
                    configs: {site: {file: site.conf}}\n";
const WEB: &str = "services: {web: {image: 'web:1'}}\n";

#[test]
fn an_edited_config_is_refused_from_any_folder() {
    let project = Project::new("config", &[("deploy/stack.yml", SITE), ("deploy/site.conf", "one")]);
    says(&project.plan("-c deploy/stack.yml --was git:HEAD"), "nothing changes");
    project.write(&[("deploy/site.conf", "two")]);
    says(&project.plan("-c deploy/stack.yml --was git:HEAD"), "only updates to Labels are allowed");
    let ran = plan(&project.0.join("deploy"), "stack.yml --was git:HEAD", &[]);
    says(&ran, "only updates to Labels are allowed");
    assert_eq!(ran.code, 1);
}

#[test]
fn old_files_are_read_beside_the_old_stack_file_if_they_are_there() {
    let project =
        Project::new("beside", &[("new/stack.yml", SITE), ("new/site.conf", "two"), ("old/was.yml", SITE)]);
    says(&project.plan("-c new/stack.yml --was old/was.yml"), "nothing changes");
    project.write(&[("old/site.conf", "one")]);
    says(&project.plan("-c new/stack.yml --was old/was.yml"), "only updates to Labels are allowed");
}

#[test]
fn a_deleted_file_is_refused_only_if_the_stack_needs_it_and_git_does_not_ignore_it() {
    let project = Project::new("deleted", &[("stack.yml", SITE), ("site.conf", "one"), ("was.yml", SITE)]);
    project.git(&["rm", "--quiet", "site.conf"]);
    says(&project.plan("-c stack.yml --was git:HEAD"), "open site.conf: no such file or directory");
    project.write(&[(".gitignore", "*.conf")]);
    says(&project.plan("-c stack.yml --was git:HEAD"), "nothing changes");
    project.write(&[("stack.yml", WEB)]);
    for was in ["git:HEAD", "was.yml"] {
        says(&project.plan(&format!("-c stack.yml --was {was}")), "1 service changes");
    }
}

#[test]
fn a_new_config_without_its_file_is_a_warning_unless_git_ignores_it() {
    let project = Project::new("missing", &[("stack.yml", WEB)]);
    let plan = project.write(&[("stack.yml", SITE)]).json("-c stack.yml --was git:HEAD");
    let missing = finding(&plan, "file-missing").expect("it is found");
    assert_eq!((&missing["level"], &missing["new"]), (&json!("warning"), &json!(true)));
    let plan = project.write(&[(".gitignore", "site.conf")]).json("-c stack.yml --was git:HEAD");
    assert_eq!(finding(&plan, "file-missing"), None);
}

#[test]
fn a_new_file_is_a_first_deployment_and_a_moved_one_is_followed() {
    let project = Project::new("moved", &[("a.yml", WEB)]);
    project.git(&["mv", "a.yml", "b.yml"]).write(&[("c.yml", "services: {other: {image: 'other:1'}}")]);
    says(&project.plan("-c b.yml --stack shop --was git:HEAD"), "shop: nothing changes");
    says(&project.plan("-c c.yml --stack shop --was git:HEAD"), "shop is new");
    says(&project.plan("-c b.yml -c c.yml --stack shop --was git:HEAD"), "1 service is new");
}

#[test]
fn errors_of_git_say_what_to_do() {
    let project = Project::new("errors", &[("stack.yml", WEB)]);
    let fails = |folder: &Path, line: &str, words: &str| {
        let ran = plan(folder, line, &[]);
        says(&ran, words);
        assert_eq!((ran.code, ran.stdout.as_str()), (2, ""));
    };
    fails(&project.0, "stack.yml --was git:origin/main", "has no branch, tag or commit `origin/main`");
    fails(&project.0, "stack.yml --was git:--all", "names no branch");
    fails(&project.0, "a=stack.yml b=stack.yml --was stack.yml", "write `--was git:REF`");
    project.commit().git(&["clone", "--quiet", "--depth=1", "--no-local", ".", "shallow"]);
    fails(&project.0.join("shallow"), "stack.yml --was git:HEAD~1", "shallow: run `git fetch --unshallow`");
    fs::remove_dir_all(project.0.join(".git")).expect("it can be removed");
    fails(&project.0, "stack.yml --was git:HEAD", "git finds no repository");
}

const UNKNOWN: &str = "\
services:
  web:
    image: ${REGISTRY}/web:${TAG:?}
    env_file: prod.env
    environment: [LEVEL=1, 'USERS=admin:$apr1$saltsalt$hashhash', 'URL=https://${DOMAIN}/']
    ports: ['${ADDRESS}:${PORT}:80']
    volumes: ['${DATA}/www:/www:ro', 'cache_${STAGE}:/cache:ro']
    networks: [edge]
    secrets: [key]
    read_only: ${READ_ONLY}
    stop_grace_period: ${GRACE}
    deploy:
      replicas: ${REPLICAS}
      placement: {constraints: ['node.role == ${ROLE}', 'node.labels.stage == ${STAGE}']}
      resources: {limits: {memory: '${MEMORY}', cpus: '${CPUS}'}}
  tool: {image: '${TOOL}', networks: [edge]}
networks: {edge: {external: true, name: '${NETWORK}'}}
volumes: {cache_prod: {}}
secrets: {key: {file: key.pem, name: 'key-${DIGEST}'}}
";

#[test]
fn unknown_values_are_the_same_on_both_sides_and_shown_as_the_file_has_them() {
    let project = Project::new("unknown", &[("stack.yml", UNKNOWN)]);
    let ran = project.plan("stack.yml --was git:HEAD");
    says(&ran, "nothing changes");
    says(&ran, "Unknown, assumed unchanged: ADDRESS, CPUS, DATA,");
    says(&ran, "If ${TAG} and ${TOOL} change, the tasks of");
    let edited = UNKNOWN.replace("/web:", "/shop:").replace("${MEMORY}", "1g").replace(":80'", ":81'");
    project.write(&[("stack.yml", &edited)]);
    let ran = project.plan("stack.yml --was git:HEAD");
    says(&ran, "${REGISTRY}/web:${TAG} -> ${REGISTRY}/shop:${TAG}");
    says(&ran, "${MEMORY} -> 1g");
    says(&ran, "${PORT}:81");
    for format in effort::rows(["text --details", "markdown", "json", "sarif"]) {
        let ran = project.plan(&format!("stack.yml --was git:HEAD --format {format}"));
        assert!(ran.code < 2 && !ran.stdout.contains("zq") && !ran.stdout.contains("saltsalt"), "{ran:?}");
    }
    let plan = project.json("stack.yml --was git:HEAD");
    assert!(plan["based_on"].to_string().contains(r#""key.pem","prod.env""#), "{plan:#}");
    assert!(plan["services"].as_array().expect("a list").iter().all(|service| service["converges"] == true));
}

#[test]
fn an_empty_default_is_unknown_where_it_is_invalid() {
    let stack = "services:\n  web:\n    image: ${OWNER-}/web:1\n    environment: ['A=${A:-}']\n";
    let project = Project::new("default", &[("stack.yml", stack)]);
    says(&project.plan("stack.yml --was git:HEAD"), "assumed unchanged: OWNER (");
}

#[test]
fn a_private_file_may_move() {
    let stack = "services: {web: {image: 'web:1', secrets: [key]}}\nsecrets: {key: {file: key.pem}}";
    let project = Project::new("private", &[("stack.yml", stack)]);
    project.write(&[("stack.yml", &stack.replace("key.pem", "keys/key.pem"))]);
    says(&project.plan("stack.yml --was git:HEAD"), "nothing changes");
}

#[test]
fn an_unknown_number_is_that_of_the_other_side() {
    let ports = |port| format!("services: {{web: {{image: 'web:1', ports: ['{port}:80']}}}}");
    let project = Project::new("port", &[("old.yml", &ports("8080")), ("new.yml", &ports("${PORT}"))]);
    says(&project.plan("new.yml --was old.yml"), "nothing changes");
    let stack = |replicas| format!("services: {{web: {{image: 'web:1', deploy: {{replicas: {replicas}}}}}}}");
    let project = Project::new("number", &[("stack.yml", &stack("3"))]);
    says(
        &project.write(&[("stack.yml", &stack("'${N}'"))]).plan("stack.yml --was git:HEAD"),
        "nothing changes",
    );
}

#[test]
fn an_edited_config_with_an_unknown_name_gets_a_new_one() {
    let stack = SITE.replace("{file:", "{name: 'site-${DIGEST}', file:");
    let project = Project::new("digest", &[("stack.yml", &stack), ("site.conf", "one")]);
    let plan = project.write(&[("site.conf", "two")]).json("stack.yml --was git:HEAD");
    assert_eq!((finding(&plan, "refused"), &plan["services"][0]["replaced_tasks"]), (None, &json!(1)));
}

#[test]
fn placeholders_are_unknown_unless_only_the_new_file_has_them() {
    let stack = "services:\n  web:\n    image: {{image}}\n    hostname: '{{.Node.Hostname}}'\n    \
                 deploy: {replicas: __COUNT__}\n    environment: [A__B__C=1]\n";
    let project = Project::new("placeholders", &[("stack.yml", stack), ("plain.yml", WEB)]);
    let ran = project.write(&[("stack.yml", &stack.replace("=1", "=2"))]).plan("stack.yml --was git:HEAD");
    says(&ran, "environment.A__B__C changed");
    says(&ran, "assumed unchanged: __COUNT__, {{image}}.");
    assert!(finding(&project.json("stack.yml --was plain.yml"), "refused").is_some());
}

#[test]
fn a_placeholder_that_may_be_a_part_of_a_secret_is_not_named() {
    let stack = "services:\n  web:\n    image: web:{{tag}} # was <hunter1>\n    command: [login, '%HUNTER2%']\n    \
                 environment:\n      PASSWORD: pa{{hunter3}}\n      VERSION: v{{tag}}\n";
    let project = Project::new("secret-placeholders", &[("stack.yml", stack)]);
    let project = project.write(&[("stack.yml", &stack.replace("v{{", "w{{"))]);
    says(&project.plan("stack.yml --was git:HEAD"), "assumed unchanged: {{tag}}, and 3 more.");
    for format in effort::rows(["text", "markdown", "json", "sarif"]) {
        let output = project.plan(&format!("stack.yml --was git:HEAD --details --format {format}")).stdout;
        assert!(!output.is_empty() && !output.to_lowercase().contains("hunter"), "{output}");
    }
}

#[test]
fn unknown_values_are_those_that_a_dump_has() {
    let project = Project::new("dump", &[("stack.yml", UNKNOWN)]);
    let labels = json!({ "com.docker.stack.namespace": "shop" });
    let service = |name: &str, image: &str, mut task: Value, replicas: u64, ports: Value| {
        task["ContainerSpec"]["Image"] = image.into();
        task["ContainerSpec"]["Labels"] = labels.clone();
        task["Networks"] = json!([{ "Target": "n1", "Aliases": [name] }]);
        let mut labels = labels.clone();
        labels["com.docker.stack.image"] = image.into();
        json!({ "ID": name, "Version": { "Index": 9 }, "Spec": {
            "Name": format!("shop_{name}"), "Labels": labels, "TaskTemplate": task,
            "Mode": { "Replicated": { "Replicas": replicas } }, "EndpointSpec": { "Ports": ports },
        }})
    };
    let digest = format!("(digest-0011223344556677-{})", "0".repeat(32));
    let web = json!({
        "ContainerSpec": {
            "Env": ["LEVEL=1", "PASSWORD=hunter2", "URL=https://shop.example/", format!("USERS={digest}")],
            "Mounts": [
                { "Type": "bind", "Source": "/srv/www", "Target": "/www", "ReadOnly": true },
                { "Type": "volume", "Source": "shop_cache_prod", "Target": "/cache", "ReadOnly": true,
                  "VolumeOptions": { "Labels": labels } },
            ],
            "Secrets": [{ "SecretName": "key-7", "File": { "Name": "key", "UID": "0", "GID": "0", "Mode": 292 } }],
            "ReadOnly": true,
            "StopGracePeriod": 20_000_000_000_u64,
        },
        "Resources": { "Limits": { "NanoCPUs": 500_000_000, "MemoryBytes": 1 << 28 } },
        "Placement": { "Constraints": ["node.role == manager", "node.labels.stage == prod"] },
    });
    let port =
        json!([{ "Protocol": "tcp", "TargetPort": 80, "PublishedPort": 8080, "PublishMode": "ingress" }]);
    let dump = json!([
        { "ID": "m1", "Spec": { "Role": "manager", "Availability": "active", "Labels": { "stage": "prod" } },
          "Description": { "Hostname": "m1", "Resources": { "NanoCPUs": 2_000_000_000, "MemoryBytes": 1_u64 << 32 } },
          "Status": { "State": "ready" } },
        { "Id": "n1", "Name": "public", "Driver": "overlay", "Scope": "swarm" },
        { "Secret": "key-7" },
        service("web", "example.com/team/web:1.4", web, 2, port),
        service("tool", "tool:3", json!({}), 1, json!([])),
    ]);
    project.write(&[("cluster.json", &dump.to_string())]);
    let plan = project.json("stack.yml --cluster cluster.json");
    let fields = [&plan["services"][0]["fields"], &plan["services"][1]["fields"]];
    assert_eq!((&plan["stack"], fields), (&json!("shop"), [&json!([]); 2]));
    project.write(&[("stack.yml", &UNKNOWN.replace("LEVEL=1", "LEVEL=2"))]);
    let plan = project.json("stack.yml --cluster cluster.json");
    let fields = plan["services"][1]["fields"].as_array().expect("a list");
    assert_eq!(fields.iter().map(|field| &field["path"]).collect::<Vec<_>>(), ["environment.LEVEL"]);
}

#[test]
fn env_files_set_variables_for_each_side_and_the_environment_wins() {
    let stack = "services: {web: {image: 'web:${TAG}', environment: {TOKEN: '${TOKEN}'}}}";
    let old = "# Versions\nexport MAJOR='1'\nTAG=\"${MAJOR}.4\" # pinned\nTOKEN=hunter2\n";
    let project = Project::new("env", &[("stack.yml", stack), ("ci.env", old)]);
    project.write(&[("ci.env", &old.replace(".4", ".5").replace("hunter2", ""))]);
    let line = "stack.yml --was git:HEAD --env-file ci.env";
    let ran = project.plan(line);
    says(&ran, "web:1.4 -> web:1.5");
    says(&ran, "TOKEN of web is empty now");
    says(&plan(&project.0, line, &[("TAG", "9"), ("TOKEN", "x")]), "nothing changes");
    let ran = project.write(&[("ci.env", "A=1\nhunter2 hunter2")]).plan(line);
    says(&ran, "ci.env:2: this line sets no variable");
    assert!(ran.code == 2 && !ran.stderr.contains("hunter2"));
}

#[test]
fn an_invalid_new_file_is_a_finding_and_an_invalid_old_one_a_first_deployment() {
    let bad = "services:\n  web:\n    image: web\n    port: 80\n";
    let constraint =
        "services: {web: {image: web, deploy: {placement: {constraints: [node.role = manager]}}}}";
    let project = Project::new("invalid", &[("good.yml", WEB), ("bad.yml", bad), ("late.yml", constraint)]);
    for format in effort::rows(["text", "markdown", "json", "sarif"]) {
        let ran = project.plan(&format!("bad.yml --was good.yml --format {format}"));
        says(&ran, "Docker refuses bad.yml");
        assert!(ran.code == 1 && !ran.stdout.contains("nothing changes"), "{ran:?}");
    }
    says(&project.plan("bad.yml --was good.yml"), "bad.yml:4");
    assert_eq!(project.plan("bad.yml --was good.yml --fail-on new").code, 1);
    assert_eq!(project.plan("bad.yml --was good.yml --fail-on never").code, 0);
    let ran = project.plan("bad.yml --was bad.yml --fail-on new");
    says(&ran, "bad.yml:4");
    assert_eq!(ran.code, 0);
    assert_eq!(project.plan("late.yml --was late.yml --fail-on new").code, 0);
    assert_eq!(project.plan("late.yml --was bad.yml --fail-on new").code, 1);
    for old in ["bad.yml", "late.yml"] {
        let plan = project.json(&format!("good.yml --was {old}"));
        assert!(finding(&plan, "old-files-invalid").is_some() && plan["services"][0]["action"] == "create");
    }
}

#[test]
fn a_refusal_quotes_neither_variables_nor_env_files() {
    let project = Project::new(
        "quotes",
        &[
            ("number.yml", "services: {web: {image: web, deploy: {replicas: '${COUNT}'}}}"),
            ("file.yml", "services: {web: {image: web, env_file: bad.env}}"),
            ("bad.env", "hunter2 hunter2"),
        ],
    );
    for file in ["number.yml", "file.yml"] {
        let ran = plan(&project.0, file, &[("COUNT", "hunter2")]);
        assert!(ran.code == 1 && !ran.stdout.contains("hunter2"), "{ran:?}");
    }
}

#[test]
fn a_refusal_hides_the_line_of_an_env_file_and_not_its_name() {
    let stack = r#"services: {web: {image: web, env_file: "a [b] 'c'.env"}}"#;
    let project = Project::new("env-line", &[("stack.yml", stack), ("a [b] 'c'.env", "=hunter2")]);
    says(&project.plan("stack.yml"), "(a [b] 'c'.env): no variable name on line (hidden).");
}

#[test]
fn only_a_limit_of_this_program_is_an_error_instead_of_a_refusal() {
    let deep = format!("x-a: {}{}", "[".repeat(300), "]".repeat(300));
    let words = "services: {web: {image: web, 'the maximum number of hosts is 65534': 1}}";
    let secrets: String = (0..9).map(|number| format!("s{number}: {{file: big}}, ")).collect();
    let many = format!("{WEB}secrets: {{{secrets}}}");
    let big = "x".repeat(15 << 20);
    let project = Project::new("limits", &[]);
    project.write(&[("deep.yml", &deep), ("words.yml", words), ("many.yml", &many), ("big", &big)]);
    for (file, code, part) in [
        ("deep.yml", 2, "exceeded max depth"),
        ("many.yml", 2, "the maximum total size"),
        ("words.yml", 1, "Docker refuses words.yml"),
    ] {
        let ran = project.plan(file);
        says(&ran, part);
        assert_eq!(ran.code, code, "{file}");
    }
}

#[test]
fn several_stacks_have_names_of_their_own_and_do_not_stop_each_other() {
    let port = |port| format!("services: {{web: {{image: 'web:1', ports: ['{port}:80']}}}}");
    let files = ["eu/shop/compose.yml", "us/shop/compose.yml", "wiki.compose.yaml", "bad.yml"];
    let project = Project::new(
        "several",
        &[(files[0], &port(80)), (files[1], &port(81)), (files[2], WEB), (files[3], WEB)],
    );
    project.write(&[(files[1], &port(80)), (files[3], "services: [")]);
    let set = project.json(&format!("--was git:HEAD {} docs=wiki.compose.yaml", files.join(" ")));
    let plans = set["plans"].as_array().unwrap_or_else(|| panic!("{set:#}"));
    let names: Vec<&Value> = plans.iter().map(|plan| &plan["stack"]).collect();
    assert_eq!(names, ["eu-shop", "us-shop", "wiki", "bad", "docs"]);
    assert_eq!((&plans[0]["verdict"], &plans[0]["based_on"]["runs"]), (&json!("unchanged"), &json!(0)));
    assert_eq!(finding(&plans[1], "port-in-other-stack").map(|finding| &finding["new"]), Some(&json!(true)));
    assert!(finding(&plans[3], "refused").is_some());
    says(&project.plan("a=bad.yml a=wiki.compose.yaml"), "two stacks have the name `a`");
}

#[test]
fn a_service_of_an_unchanged_stack_can_be_named_in_accept() {
    let project = Project::new("accept", &[("a.yml", WEB), ("b.yml", "services: {db: {image: 'db:1'}}")]);
    project.write(&[("a.yml", &WEB.replace("web:1", "web:2"))]);
    let ran = project.plan("a.yml b.yml --was git:HEAD --accept db:outage --fail-on new");
    says(&ran, "Unchanged: b.");
    assert_eq!(ran.code, 0);
    let ran = project.plan("a.yml b.yml --was git:HEAD --accept cache:outage");
    says(&ran, "there is no service `cache`");
    says(&ran, "web and db");
    assert_eq!(ran.code, 2);
}

#[test]
fn a_service_needs_a_network_of_the_proxy_in_another_stack() {
    let proxy = "services: {traefik: {image: 'traefik:v3.4', command: [--providers.swarm], networks: [public]}}\n\
                 networks: {public: {}}";
    let shop = |network| {
        format!(
            "services:\n  web:\n    image: web:1\n    networks: [edge]\n    deploy:\n      labels:\n        \
             - traefik.enable=true\n        - traefik.http.routers.web.rule=Host(`shop.example`)\n        \
             - traefik.http.services.web.loadbalancer.server.port=80\nnetworks: {{edge: {{external: true, name: {network}}}}}"
        )
    };
    let project = Project::new("proxy", &[("proxy.yml", proxy), ("shop.yml", &shop("proxy_public"))]);
    for (network, is_apart) in [("traefik_public", false), ("backend", true)] {
        let set = project.write(&[("shop.yml", &shop(network))]).json("--was git:HEAD shop.yml proxy.yml");
        let found = finding(&set["plans"][0], "proxy-in-other-stack");
        assert_eq!(found.map(|finding| &finding["new"]), is_apart.then_some(&json!(true)), "{set:#}");
    }
}

#[test]
fn a_new_scenario_finds_its_stack_wherever_it_is_saved() {
    let project = Project::new("new", &[("deploy/stack.yml", SITE), ("deploy/site.conf", "one")]);
    let arguments = ["new", "deploy/stack.yml", "--managers", "1", "--workers", "0"];
    project.write(&[("deploy/piped.yaml", &run(&project.0, &arguments).stdout)]);
    for name in ["deploy/saved.yaml", "saved.yaml"] {
        let mut new = command(&project.0, &arguments);
        new.stdout(fs::File::create(project.0.join(name)).expect("it can be made"));
        assert_eq!(finish(new).code, 0);
    }
    for name in ["deploy/piped.yaml", "deploy/saved.yaml", "saved.yaml"] {
        let ran = run(&project.0, &["run", name]);
        assert_eq!(ran.code, 0, "{name}: {}", ran.stderr);
    }
}

#[test]
fn an_unknown_value_does_not_decide_how_a_script_ends() {
    let stack = "services:\n  web:\n    image: web\n    command: [sh, -c, '[ \"${MODE}\" = prod ] || exit 1; serve']\n";
    let project = Project::new("unknown-in-script", &[("stack.yml", stack)]);
    assert!(finding(&project.json("stack.yml"), "never-converges").is_none());
    let project = project.write(&[("stack.yml", &stack.replace("[ \"${MODE}\" = prod ]", "false"))]);
    assert!(finding(&project.json("stack.yml"), "never-converges").is_some());
}

#[test]
fn no_finding_prints_a_value_that_is_a_part_of_a_name() {
    let stack = |first: &str, second: &str| {
        format!(
            "services:\n  web:\n    image: web:1.0\n    environment: ['KEY:hunter1={first}', 'PASWORD:hunter2={second}']\n"
        )
    };
    let project =
        Project::new("value-in-name", &[("old.yml", &stack("a", "b")), ("stack.yml", &stack("", "\"b\""))]);
    let output = project.plan("stack.yml --was old.yml --details").stdout;
    assert!(
        output.contains("is empty now") && output.contains("has quotes") && !output.contains("hunter"),
        "{output}"
    );
}

#[test]
fn a_run_names_the_required_variable_that_has_a_placeholder() {
    let project = Project::new("required", &[("stack.yml", "services: { a: { image: 'a:${A_TAG:?}' } }")]);
    let ran = run(&project.0, &["run", "stack.yml"]);
    assert!(ran.code == 0 && ran.stdout.contains("Unknown: A_TAG"), "{ran:?}");
}

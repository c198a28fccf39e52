//! Advice as an edit of the user's files: what it keeps, what it declines, and that it never does harm.
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::process::Command;

use expect_test::expect;
use from_stack::inputs::{Question, Target};
use plans::{FixedFiles, Level, Plan, PlanOptions, fix, plan_with};
use scenarios::known_images::ImagesFile;
use scenarios::stack_deploy;
use stacks::{Client, StackFile};

const SECRET: &str = "hunter2";
const WEB: &str = "services:\n  web:\n    image: shop/web:2\n    ports: ['80:80']\n";
const ROUTE: [&str; 3] = [
    "traefik.enable=true",
    "traefik.http.routers.NAME.rule=Host(`NAME.example`)",
    "traefik.http.services.NAME.loadbalancer.server.port=80",
];

/// A new release: images go from the tag 1 to the tag 2.
struct Release {
    files: Vec<StackFile>,
    was: Vec<StackFile>,
    options: PlanOptions,
}

fn text(file: &StackFile) -> &str {
    str::from_utf8(&file.contents).expect("it is text")
}

impl Release {
    fn of(texts: &[&str]) -> Self {
        let files = |tag: &str| {
            let file = |(text, name): (&&str, &str)| StackFile {
                name: name.to_owned(),
                contents: text.replace(":2", tag).into_bytes(),
            };
            texts.iter().zip(["stack.yml", "prod.yml"]).map(file).collect()
        };
        Release { files: files(":2"), was: files(":1"), options: PlanOptions::default() }
    }

    /// The program of an image listens after 20 s.
    fn slow(mut self, image: &str) -> Self {
        let images = format!("images: {{{image}: {{server: {{listens_after: 20s}}}}}}");
        self.options.images = Some(ImagesFile::parse(&images, "images.yml").expect("it is valid"));
        self
    }

    fn ask<R>(&self, files: &[StackFile], answer: impl Fn(&Question<'_>) -> R) -> R {
        answer(&Question {
            files,
            client: &Client::without_files(),
            stack: Some("shop"),
            cluster: Target::Nodes { managers: 1, workers: 2 },
            was: &self.was,
            images: None,
            load: Default::default(),
            prune: false,
            now: None,
        })
    }

    fn plan_of(&self, files: &[StackFile]) -> Plan {
        self.ask(files, |question| plan_with(question, &self.options, &|| ())).expect("docker accepts it")
    }

    fn fix_of(&self, files: &[StackFile]) -> FixedFiles {
        self.ask(files, |question| fix(question, &self.options, &|| ())).expect("docker accepts it")
    }

    fn fixed(&self) -> String {
        self.fix_of(&self.files).files.iter().map(text).collect::<Vec<_>>().join("---\n")
    }

    /// The advised settings, and all reasons.
    fn advice(&self) -> (Vec<String>, String) {
        let findings = self.plan_of(&self.files).findings;
        let settings =
            findings.iter().flat_map(|finding| &finding.advice).flat_map(|advice| &advice.settings);
        let reasons: Vec<&str> =
            findings.iter().flat_map(|finding| &finding.reasons).map(String::as_str).collect();
        (settings.map(|setting| setting.path.clone()).collect(), reasons.join(" "))
    }

    fn diffs(&self) -> Vec<String> {
        self.plan_of(&self.files).findings.into_iter().filter_map(|finding| finding.diff).collect()
    }

    /// The files after `git apply`, which `patch` has to agree with.
    fn patched(&self, name: &str, diff: &str) -> Vec<StackFile> {
        let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
        fs::create_dir_all(&folder).expect("created");
        fs::write(folder.join("advice.diff"), diff).expect("written");
        let apply = |line: &str| {
            self.files
                .iter()
                .for_each(|file| fs::write(folder.join(&file.name), &file.contents).expect("written"));
            let words: Vec<&str> = line.split(' ').collect();
            let mut command = Command::new(words[0]);
            command
                .args(&words[1..])
                .current_dir(&folder)
                .env("GIT_CEILING_DIRECTORIES", env!("CARGO_TARGET_TMPDIR"));
            let ran = command.output().expect("it is installed");
            assert!(ran.status.success(), "{line}: {ran:?}\n{diff}");
            let read = |file: &StackFile| StackFile {
                contents: fs::read(folder.join(&file.name)).expect("read"),
                ..file.clone()
            };
            self.files.iter().map(read).collect::<Vec<_>>()
        };
        let files = apply("git apply advice.diff");
        assert_eq!(files, apply("patch -p1 -F0 --batch -i advice.diff"));
        files
    }
}

#[test]
fn the_version_is_raised_only_in_a_single_file() {
    let base = format!("version: '3.3'\n{WEB}    deploy: {{update_config: {{delay: 1s}}}}\n");
    let release =
        Release::of(&[&base, "version: \"3.3\"\nservices:\n  web:\n    deploy:\n      replicas: 1"]);
    assert!(release.diffs().is_empty() && release.advice().1.contains("other stacks may read them"));
    let release = Release::of(&[&base]);
    let diff = release.diffs().concat();
    assert!(diff.contains("+version: '3.4'") && diff.contains("{delay: 1s, order: start-first}"), "{diff}");
    assert_eq!(release.patched("diff-versions", &diff), release.fix_of(&release.files).files);
}

#[test]
fn what_a_service_inherits_is_carried_over() {
    let stack = "\
x-deploy: &deploy
    update_config: {delay: 1s}
x-app: &app
    deploy:
        labels: [team=shop]
services:
    api:
        <<: *app
        image: shop/api:2
        ports: ['81:80']
    web:
        image: shop/web:2
        deploy: *deploy  # as usual
        ports: ['80:80']
    worker: {<<: *app, image: 'shop/worker:2'}
";
    expect![[r#"
        x-deploy: &deploy
            update_config: {delay: 1s}
        x-app: &app
            deploy:
                labels: [team=shop]
        services:
            api:
                <<: *app
                image: shop/api:2
                ports: ['81:80']
                deploy:
                    labels:
                        - team=shop
                    update_config:
                        order: start-first
            web:
                image: shop/web:2
                deploy:  # as usual
                    <<: *deploy
                    update_config:
                        delay: 1s
                        order: start-first
                ports: ['80:80']
            worker: {<<: *app, image: 'shop/worker:2'}
    "#]]
    .assert_eq(&Release::of(&[stack]).fixed());
}

#[test]
fn a_shared_anchor_or_a_variable_is_left_alone() {
    let shared = format!(
        "{WEB}    deploy: &all\n      replicas: 1\n  beat:\n    image: shop/web:2\n    deploy: *all\n"
    );
    let variable = format!("{WEB}    deploy:\n      update_config:\n        order: ${{ORDER:-stop-first}}\n");
    for (stack, why) in
        effort::rows([(shared, "an anchor would pass the edit on"), (variable, "a variable sets the value")])
    {
        let release = Release::of(&[&stack]);
        let (settings, reasons) = release.advice();
        assert!(
            settings == ["deploy.update_config.order"] && reasons.contains(why),
            "{settings:?} {reasons}"
        );
        assert_eq!((release.fixed(), release.diffs()), (stack, Vec::new()));
    }
}

#[test]
fn a_line_with_a_secret_is_edited_but_not_shown() {
    let stack = format!(
        "services:\n  web: {{image: 'shop/web:2', ports: ['80:80'], environment: {{KEY: {SECRET}}}}}\n"
    );
    let release = Release::of(&[&stack]);
    assert!(release.diffs().is_empty() && release.advice().1.contains("would show lines that may be secret"));
    assert!(release.fixed().ends_with("}, deploy: {update_config: {order: start-first}}}\n"));
}

#[test]
fn nothing_overlaps_that_must_run_once_or_gets_no_requests() {
    assert_eq!(Release::of(&[WEB]).advice().0, ["deploy.update_config.order"]);
    let once = ["    command: celery beat\n", "    deploy: {restart_policy: {condition: none}}\n"];
    let stacks = once.iter().map(|keys| format!("{WEB}{keys}"));
    for stack in effort::rows(stacks.chain([
        WEB.replace("    ports: ['80:80']\n", ""),
        WEB.replace("shop/web", "redis"),
        WEB.replace("shop/web", "shop/dbmigrator"),
    ])) {
        let settings = Release::of(&[&stack]).advice().0;
        assert!(settings.iter().all(|path| path.starts_with("healthcheck")), "{stack}: {settings:?}");
    }
}

#[test]
fn only_a_real_health_check_is_written() {
    let unknown = Release::of(&[WEB]).slow("shop/web");
    assert!(unknown.advice().0.contains(&"healthcheck.test".to_owned()));
    assert_eq!((unknown.fixed(), unknown.diffs()), (WEB.to_owned(), Vec::new()));
    let known = Release::of(&[&WEB.replace("shop/web", "nginx")]).slow("nginx");
    expect![[r#"
        services:
          web:
            image: nginx:2
            ports: ['80:80']
            healthcheck:
              test: [CMD-SHELL, "curl -so /dev/null http://127.0.0.1/"]
              interval: 5s
              start_period: 60s
            deploy:
              update_config:
                order: start-first
    "#]]
    .assert_eq(&known.fixed());

    let pasted = Release::of(&[&format!("{WEB}    healthcheck: {{test: [CMD, your-check]}}\n")]);
    let findings = pasted.plan_of(&pasted.files).findings;
    assert!(
        findings.iter().any(|finding| finding.code == "placeholder-check" && finding.level == Level::Problem)
    );
}

#[test]
fn behind_traefik_the_label_is_spelled_like_the_others() {
    for spelling in ["swarm", "docker"] {
        let labels = ROUTE.map(|label| format!("        - {}\n", label.replace("NAME", "web"))).concat();
        let stack = format!(
            "services:\n  web:\n    image: shop/web:2\n    deploy:\n      labels:\n{labels}        - traefik.{spelling}.network=edge\n    \
             networks: [edge]\nnetworks:\n  edge: {{external: true}}\n"
        );
        let settings = Release::of(&[&stack]).slow("shop/web").advice().0;
        let label = format!("deploy.labels.traefik.{spelling}.lbswarm");
        for path in ["healthcheck.test", "deploy.update_config.order", &label] {
            assert!(settings.iter().any(|setting| setting == path), "{settings:?}");
        }
    }
}

#[test]
fn a_bad_release_is_only_rolled_back_without_a_database() {
    let remedy = |stack: &str| {
        let release = Release::of(&[stack]);
        release.plan_of(&release.files).to_json()["what_if"][0]["prevented_by"].to_string()
    };
    assert!(remedy(WEB).contains("start-first") && remedy(WEB).contains("rollback"));
    for database in
        effort::rows(["    environment: [DATABASE_URL=x]\n", "  store: {image: store, volumes: [/data]}\n"])
    {
        let settings = remedy(&format!("{WEB}{database}"));
        assert!(settings.contains("healthcheck.test") && !settings.contains("rollback"), "{settings}");
    }
    assert_eq!(remedy(&format!("{WEB}    volumes: [/data]\n")), "null");
}

/// Generates stacks from a seed.
struct Generator(u64);

impl Generator {
    fn below(&mut self, limit: usize) -> usize {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) as usize % limit
    }

    fn pick<'a>(&mut self, choices: &[&'a str]) -> &'a str {
        choices[self.below(choices.len())]
    }

    /// The entries of a service, with a tab for each level.
    fn service(&mut self, name: &str, port: usize) -> Vec<String> {
        let image = self.pick(&["shop/app", "shop/app", "shop/app", "shop/slow", "nginx", "redis"]);
        let mut entries = vec![format!("image: {image}:2 # remark {port}")];
        let mut deploy = self
            .pick(&["", "", "\n\treplicas: 1 # one", "\n\treplicas: 3\n\tupdate_config:\n\t\tparallelism: 0"])
            .to_owned();
        if self.below(3) == 0 {
            let labels = ROUTE.map(|label| label.replace("NAME", name));
            deploy += "\n\tlabels:";
            deploy += &match self.below(3) {
                0 => labels.map(|label| format!("\n\t- \"{label}\"")).concat(),
                1 => labels.map(|label| format!("\n\t\t{}'", label.replacen('=', ": '", 1))).concat(),
                _ => format!(" {labels:?}"),
            };
            entries.extend([format!("deploy:{deploy}"), "networks: [edge]".to_owned()]);
        } else {
            let forms = [
                "deploy:",
                "deploy: *deploy",
                "<<: *app",
                "\"deploy\": {}",
                "deploy:\n\t<<: *deploy",
                "deploy: { update_config: {delay: 1s}, # slowly\n\t}",
                "deploy: &deploy\n\treplicas: 1",
            ];
            entries.push(if deploy.is_empty() {
                self.pick(&forms).to_owned()
            } else {
                format!("deploy:{deploy}")
            });
            entries.push(format!("ports: ['{port}:80']"));
        }
        let mounts = [
            "volumes: ['data:/data']",
            "volumes:\n\t- /srv/shop:/data",
            "volumes: ['/etc/shop:/etc/shop:ro']",
        ];
        let secrets = [
            "environment:\n\tKEY: SECRET",
            "# - KEY=SECRET",
            "command: |\n\tserve SECRET\n",
            "labels: [key=SECRET]",
        ];
        entries.extend((self.below(3) == 0).then(|| self.pick(&mounts).to_owned()));
        entries.push(self.pick(&secrets).replace("SECRET", SECRET));
        let first = self.below(entries.len());
        entries.rotate_left(first);
        entries
    }

    fn stack(&mut self) -> String {
        let mut text = self.pick(&["", "version: '3.8'\n", "---\n# The shop\n"]).to_owned();
        text += "x-deploy: &deploy\n\tupdate_config:\n\t\tmonitor: 6s # shared\n";
        text += &format!("x-app: &app\n\tdeploy:\n\t\tlabels: {{key: {SECRET}}}\n");
        text += "volumes:\n\tdata:\nnetworks:\n\tedge: {external: true}\nservices:\n";
        for (index, name) in ["web", "api", "admin"].into_iter().take(1 + self.below(3)).enumerate() {
            text += &format!("\t{}:\n", self.pick(&["NAME", "'NAME'"]).replace("NAME", name));
            let entries = self.service(name, 8000 + index).join("\n");
            entries.lines().for_each(|line| text += &format!("\t\t{line}\n"));
            text += self.pick(&["", "\n", "\t# next\n"]);
        }
        let text = text.replace('\t', self.pick(&["  ", "    ", "   "]));
        let text = if self.below(4) == 0 { text.trim_end() } else { &text };
        format!(
            "{}{}",
            self.pick(&["", "", "\u{feff}"]),
            text.replace('\n', self.pick(&["\n", "\n", "\r\n"]))
        )
    }
}

/// Returns true if there was advice to apply.
fn check_that_advice_does_no_harm(seed: u64) -> bool {
    let stack = Generator(seed).stack();
    let release = Release::of(&[&stack]).slow("shop/slow");
    let (before, fixed) = (release.plan_of(&release.files), release.fix_of(&release.files));
    let edited = text(&fixed.files[0]);
    let context = format!("seed {seed}:\n{stack}\nbecame\n{edited}");
    let read =
        |files: &[StackFile]| stack_deploy("shop", files, &Client::without_files()).expect(&context).services;
    for diff in before.findings.iter().filter_map(|finding| finding.diff.as_deref()) {
        assert!(!diff.contains(SECRET) && !diff.contains("your-check"), "{context}\n{diff}");
        let patched = read(&release.patched("diff-generated", diff));
        let changed = read(&release.files).into_iter().zip(patched).filter(|(old, new)| old != new);
        assert_eq!(changed.count(), 1, "{context}\n{diff}");
    }
    if edited == stack {
        return false;
    }
    let comments = |text: &str| -> Vec<String> {
        text.lines().filter_map(|line| Some(line.split_once('#')?.1.to_owned())).collect()
    };
    assert_eq!(comments(&stack), comments(edited), "{context}");
    let layout = |text: &str| {
        (text.starts_with('\u{feff}'), text.ends_with('\n'), text.replace("\r\n", "").contains('\n'))
    };
    assert_eq!(layout(&stack), layout(edited), "{context}");
    for (old, new) in read(&release.files).iter().zip(read(&fixed.files)) {
        let (old, new) = (&old.spec, &new.spec);
        let container = &old.task.container;
        if container.image.starts_with("redis") || container.mounts.iter().any(|mount| !mount.read_only) {
            let overlap =
                |spec: &sim_core::model::ServiceSpec| (spec.mode, spec.update.unwrap_or_default().order);
            assert_eq!(overlap(old), overlap(new), "{context}");
        }
    }
    // What remains of an outage is a milder form of it.
    let kinds = |report: &Plan| -> BTreeSet<_> {
        let code = |code: &'static str| if code == "requests-lost" { "outage" } else { code };
        report.findings.iter().map(|finding| (code(finding.code), finding.service.clone())).collect()
    };
    let after = kinds(&release.plan_of(&fixed.files));
    assert!(after.is_subset(&kinds(&before)), "{context}\n{after:?}");
    assert_eq!(release.fix_of(&fixed.files).files, fixed.files, "{context}");
    true
}

/// `PROPTEST_CASES` and `PROPTEST_RNG_SEED` choose other stacks.
#[test]
fn advice_for_generated_stacks_keeps_their_text_and_does_no_harm() {
    let number = |name: &str, default: u64| {
        std::env::var(name).map_or(default, |text| text.parse().expect("a number"))
    };
    let (first, count) = (number("PROPTEST_RNG_SEED", 0), u64::from(effort::cases(6)));
    let fixed = (first..first + count).filter(|seed| check_that_advice_does_no_harm(*seed)).count() as u64;
    assert!(fixed >= (count / 4).max(1), "only {fixed} of {count} stacks got advice");
}

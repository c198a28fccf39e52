//! The old side is what the commit has, or is named as unknown. Templates are rendered on both sides.
use super::*;

const UPDATE: &str = "web:1 -> web:2";
const UNCHANGED: &str = "<!-- swarm-sim unchanged -->\n";

impl Project {
    /// Runs a script with the commands `commit`, `plan`, and `stack TAG`, which prints a stack file.
    fn shell(&self, script: &str) -> ProgramOutput {
        let functions = r#"git() { command git -c user.name=a -c user.email=a@example.com -c protocol.file.allow=always "$@"; }
            commit() { git add --all; git commit -qm Change; }
            plan() { "$PROGRAM" plan --managers 1 --workers 0 "$@"; }
            stack() { echo "services: {web: {image: 'web:$1'}}"; }"#;
        let mut shell = Command::new("sh");
        shell.args(["-ec", &format!("{functions}\n{script}")]).current_dir(&self.0).env_clear();
        shell
            .env("PATH", std::env::var_os("PATH").unwrap_or_default())
            .env("PROGRAM", env!("CARGO_BIN_EXE_swarm-sim"));
        finish(shell)
    }
}

#[test]
fn links_lead_where_they_led_and_the_index_hides_no_edit() {
    let project = Project::new("links", &[("v1/s.yml", WEB)]);
    project
        .shell("mkdir v2; stack 2 >v2/s.yml; ln -s v1 current; ln -s ../current/s.yml v2/link.yml; commit");
    says(&project.shell("ln -sfn v2 current; plan --was git:HEAD current/s.yml"), UPDATE);
    says(&project.plan("--was git:HEAD v2/link.yml"), UPDATE);
    project.shell("git update-index --skip-worktree v1/s.yml; stack 2 >v1/s.yml");
    says(&project.plan("--was git:HEAD v1/s.yml"), UPDATE);
}

#[test]
fn a_submodule_is_read_at_its_old_commit_or_named() {
    let project = Project::new("submodule", &[(".gitignore", "library")]);
    project.shell(
        "git init -q library; (cd library; stack 1 >s.yml; commit); git submodule -q add file://$PWD/library lib; commit
        (cd library; stack 2 >s.yml; commit); git -C lib pull -q; commit",
    );
    says(&project.plan("--was git:HEAD~1 lib/s.yml"), UPDATE);
    says(&project.shell("plan --was git:HEAD~1 lib/s.yml --render 'cat $1'"), UPDATE);
    let ran = project.shell(
        "git clone -q --recurse-submodules --shallow-submodules . job; cd job; plan --was git:HEAD~1 lib/s.yml --format markdown",
    );
    says(&ran, "nothing changes in what was compared");
    says(&ran, "not compared: `lib/s.yml`");
    assert!(!ran.stdout.ends_with(UNCHANGED));
}

#[test]
fn a_variable_that_a_commit_adds_was_unset() {
    let project = Project::new("added", &[("s.yml", &WEB.replace('1', "${TAG:-1}")), ("old.env", "A=1")]);
    project.write(&[("new.env", "TAG=2"), ("old.env", "TAG=2")]);
    says(&project.plan("--was git:HEAD s.yml --env-file old.env"), UPDATE);
    says(&project.plan("--was git:HEAD s.yml --env-file new.env"), "not compared: new.env");
    says(&project.commit().plan("--was git:HEAD~1 s.yml --env-file new.env"), UPDATE);
}

#[test]
fn private_files_and_deleted_stacks_are_named() {
    let files = [("a.yml", SITE), ("b.yml", WEB), ("site.conf", "one"), (".gitignore", "*.conf")];
    let project = Project::new("named", &files);
    let ran = project.plan("--was git:HEAD a.yml b.yml --format markdown");
    says(&ran, "not compared: site.conf");
    assert!(ran.stdout.ends_with(UNCHANGED));
    let ran = project.shell("rm b.yml; plan --was git:HEAD *.yml --format markdown");
    says(&ran, "b.yml was deleted");
    assert!(!ran.stdout.ends_with(UNCHANGED));
}

#[test]
fn hooks_work_in_linked_work_trees_and_bare_repositories() {
    let project = Project::new("hook", &[("stacks/s.yml", WEB)]);
    let definition = include_str!("../../../.pre-commit-hooks.yaml");
    let entry =
        definition.lines().find_map(|line| line.strip_prefix("  entry: swarm-sim")).expect("it has one");
    project.write(&[(".git/hooks/pre-commit", &format!("#!/bin/sh\n\"$PROGRAM\"{entry} stacks/s.yml"))]);
    project.shell("chmod +x .git/hooks/pre-commit; git worktree add -q second; git clone -q --bare . bare");
    says(&project.shell("cd second; stack 2 >stacks/s.yml; commit"), UPDATE);
    says(
        &project.shell(
            "cd second; rm .git; export GIT_DIR=../bare GIT_WORK_TREE=.; plan --was git:HEAD stacks/s.yml",
        ),
        UPDATE,
    );
}

#[test]
fn preprocessed_files_are_recognized_and_their_refusal_is_not_new() {
    let files = [
        ("jinja.yml", "services:\n{% for site in sites %}\n  {{ site }}: {image: web}\n{% endfor %}\n"),
        ("go.yml", "services:\n  web:\n    image: web\n{{- if .Debug }}\n    tty: true\n{{- end }}\n"),
        ("anchors.yml", "services: {web: *web}\n"),
        ("include.yml", "include: [db.yml]\nservices: {}\n"),
        ("overlay.yml", "services:\n  web:\n    ports:\n      - (( append ))\n"),
    ];
    let project = Project::new("preprocessed", &files);
    for (name, text) in files {
        let line = format!("{name} --was git:HEAD --fail-on new");
        let ran = project.write(&[(name, &format!("# Moved down\n{text}"))]).plan(&line);
        says(&ran, "render it first");
        assert_eq!(ran.code, 0, "{name}");
        assert_eq!(project.write(&[(name, "services: [")]).plan(&line).code, 1);
    }
}

#[test]
fn each_side_is_rendered_from_its_own_files() {
    let template = "services: {web: {image: *image, volumes: ['HERE/www:/www:ro']}}\n";
    let script = ". ./.env; cat ../anchors.yml \"$1\" | sed \"s|HERE|$PWD|\" >out; cat out";
    let project = Project::new(
        "render",
        &[
            ("app/s.yml", template),
            ("app/render", script),
            ("app/.env", ""),
            ("anchors.yml", "x-i: &image web:1\n"),
            (".gitignore", ".env\nout"),
        ],
    );
    let line = "mkdir -p tmp; export TMPDIR=$PWD/tmp; cd app; plan --was git:HEAD $PWD/s.yml --render 'sh render \"$@\"'";
    let ran = project.shell(line);
    says(&ran, "nothing changes");
    says(&ran, "not compared: .env");
    says(&project.write(&[("anchors.yml", "x-i: &image web:2\n")]).shell(line), UPDATE);
    assert_eq!(project.shell("ls tmp; git status --short").stdout, " M anchors.yml\n");
    says(&project.shell("stack A >a; stack B >b; plan -c b --was a --render 'tr AB 12 <$1'"), UPDATE);
    for (command, words) in effort::rows([
        ("'echo hunter2 >&2; exit 3'", "--render fails for HEAD:app/s.yml: exit status: 3"),
        ("true", "it prints nothing"),
        ("yes", "16 MiB"),
        ("cat --fix", "--fix"),
    ]) {
        let ran = project.shell(&format!("plan --was git:HEAD app/s.yml --render {command}"));
        says(&ran, words);
        assert!(ran.code == 2 && !ran.stderr.contains("hunter2"), "{ran:?}");
    }
}

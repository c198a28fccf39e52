//! What `plan --fix` offers, writes and leaves alone.
use std::fs;
use std::process::Command;

use super::{Change, DATABASE, ONE_NODE, WEB};

#[test]
fn fix_keeps_what_the_author_has_written() {
    for more in effort::rows([
        "deploy: {update_config: {order: stop-first}}",
        "volumes: ['data:/up'], deploy: {update_config: {order: start-first}}",
    ]) {
        let change = Change::of("authored", ONE_NODE, &format!("{WEB}, {more}"));
        let before = change.read("new.yml");
        change.says("PLAN --fix", 0, &["Not written to new.yml", "a value that you have written"]);
        assert_eq!(change.read("new.yml"), before);
    }
}

#[test]
fn fix_of_several_stacks_spares_shared_files_and_writes_all_or_nothing() {
    let change = Change::of("shared", ONE_NODE, WEB);
    let base = change.read("new.yml");
    change.write("new.yml", &change.read("old.yml"));
    change.write("prod.yml", "services:\n  app:\n    volumes: ['data:/up']\n");
    let overlay = "services:\n  app:\n    user: test\n";
    ["a.yml", "b.yml"].iter().for_each(|name| change.write(name, overlay));
    for line in ["init", "add .", "-c user.name=test -c user.email=test@example.com commit -m old"] {
        assert!(
            Command::new("git")
                .args(line.split(' '))
                .current_dir(&change.0)
                .output()
                .unwrap()
                .status
                .success()
        );
    }
    change.write("new.yml", &base);
    let fix = "plan --was git:HEAD --fix --fail-on never plain=new.yml prod=new.yml,prod.yml a=new.yml,a.yml";
    let mut permissions = fs::metadata(change.0.join("b.yml")).unwrap().permissions();
    permissions.set_readonly(true);
    fs::set_permissions(change.0.join("b.yml"), permissions).unwrap();
    change.says(&format!("{fix} b=new.yml,b.yml"), 2, &["b.yml is read-only"]);
    assert_eq!(change.read("a.yml"), overlay);
    change.says(&format!("{fix} --accept outage:nobody"), 2, &["nobody"]);
    assert_eq!(change.read("a.yml"), overlay);
    change.says(fix, 0, &["Not written to new.yml, because prod reads it too", "Changed a.yml"]);
    assert_eq!(change.read("new.yml"), base);
    assert!(!change.says(fix, 0, &[]).contains("Changed"));
}

#[test]
fn fix_is_not_offered_again() {
    let change = Change::of("offer", "", WEB);
    change.says("PLAN", 0, &["--fix"]);
    assert!(!change.says("PLAN --fix", 0, &[]).contains("--fix)"));
}

#[test]
fn the_offer_to_fix_says_what_it_writes_if_a_risk_remains() {
    let change = Change::of("partial-fix", "", WEB);
    let stack = format!(
        "volumes: {{data: {{}}}}\nservices:\n  db: {{{DATABASE}}}\n  web:\n    image: web:VERSION\n    ports: ['80:80']\n"
    );
    change.write("old.yml", &stack.replace("VERSION", "1"));
    change.write("new.yml", &stack.replace("VERSION", "2"));
    change.says("PLAN", 0, &["data is at risk", "(--details; --fix writes only start-first for web)"]);
}

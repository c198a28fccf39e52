//! `swarm-sim plan --fix` on real files.
use std::fs;
use std::os::unix::fs::{PermissionsExt, symlink};

use crate::common::{files, folder, run};

const STACK: &str =
    "version: \"3.3\"\nservices:\n  web:\n    image: shop/web:2 # the shop\n    ports: [\"80:80\"]\n";

#[test]
fn the_file_behind_a_link_is_fixed_once_and_keeps_its_permissions() {
    let folder = folder("plan-fix");
    let real = folder.join("real.yml");
    fs::write(folder.join("old.yml"), STACK.replace("web:2", "web:1")).expect("written");
    fs::write(&real, STACK).expect("written");
    fs::set_permissions(&real, fs::Permissions::from_mode(0o640)).expect("set");
    symlink("real.yml", folder.join("stack.yml")).expect("linked");
    let fix = || run(&folder, &["plan", "-c", "stack.yml", "--was", "old.yml", "--fix"]);
    let expected =
        STACK.replace("3.3", "3.4") + "    deploy:\n      update_config:\n        order: start-first\n";

    let ran = fix();
    let changes = "Changed stack.yml:\n  web: deploy.update_config.order: start-first\n  version: 3.4, which these keys need\n";
    assert_eq!((ran.code, ran.stderr.as_str()), (0, changes));
    assert_eq!(fs::read_to_string(&real).expect("read"), expected);
    assert_eq!(real.metadata().expect("it exists").permissions().mode() & 0o777, 0o640);
    assert!(folder.join("stack.yml").is_symlink());
    assert_eq!(files(&folder), ["old.yml", "real.yml", "stack.yml"]);

    assert_eq!(fix().stderr, "stack.yml: no advice to apply\n");
    assert_eq!(fs::read_to_string(&real).expect("read"), expected);
}

#[test]
fn accepted_findings_and_standard_input_are_not_fixed() {
    let folder = folder("plan-fix-refused");
    let stack = STACK.replace("3.3", "3.8") + "    x-swarm-sim: {accept: [outage]}\n";
    fs::write(folder.join("old.yml"), stack.replace("web:2", "web:1")).expect("written");
    fs::write(folder.join("stack.yml"), &stack).expect("written");
    assert_eq!(run(&folder, &["plan", "-c", "stack.yml", "--was", "old.yml", "--fix"]).code, 0);
    assert_eq!(fs::read_to_string(folder.join("stack.yml")).expect("read"), stack);
    let ran = run(&folder, &["plan", "-c", "-", "--fix"]);
    assert!(ran.code == 2 && ran.stderr.contains("--fix cannot edit standard input"), "{ran:?}");
}

//! An edited file at any output path of any command stays as it is.
use std::fs;
use std::path::PathBuf;

use super::Project;
use super::command_lines::{has_flag, with_files, with_words};

/// Each command takes the first of these for which it writes something.
const INPUTS: [&str; 4] = ["stack.yml", "unsafe.yml", "small.yaml", "script.sh"];
const SMALL: &str = "name: small\nparams: { db_password: a }\ncluster: { managers: 1, workers: 2 }\ntimeline:\n  \
                     - { at: 0s, docker: service create -d --name web --constraint node.hostname==worker-1 nginx }\n\
                     expect:\n  - { always: [10s, 60s], service: web, alive: 1 }\n";

/// A stack that never starts.
const UNSAFE: &str = "services: { web: { image: nginx, deploy: { placement: { constraints: [node.labels.a==b, node.labels.a==c] } } } }";

/// Runs a line with the first input that makes it write files. Returns that line, and the files.
fn first_run(project: &Project, template: &str) -> (String, Vec<PathBuf>) {
    for name in INPUTS {
        project.clear_outputs();
        let line = template.replace("INPUT", name);
        let ran = project.run(&line);
        let mut files = project.outputs();
        files.retain(|file| !file.file_name().unwrap_or_default().to_string_lossy().starts_with('.'));
        if !files.is_empty() && (ran.code != 2 || name == "script.sh") {
            return (line, files);
        }
    }
    panic!("`{template}` writes no file, so it is not tested");
}

fn edit(file: &PathBuf) -> Vec<u8> {
    let mut bytes = fs::read(file).expect("it was written");
    bytes.extend(b"\n# Mine.\n");
    fs::write(file, &bytes).expect("it can be edited");
    bytes
}

#[test]
fn an_edited_output_needs_force_and_an_unedited_one_does_not() {
    let project = Project::with_cluster("files-edited");
    project.stub.write("small.yaml", SMALL);
    project.stub.write("unsafe.yml", UNSAFE);
    for template in with_files() {
        let (line, files) = first_run(&project, &template);
        // No command could write a session again, and shards may be running.
        let is_repeatable = !line.contains("save out") && !line.contains("--plan out");
        let again = project.run(&line);
        assert_eq!(again.code == 2, !is_repeatable, "{line}: {}", again.stderr);

        for file in effort::rows(&files) {
            let original = fs::read(file).expect("it was written");
            let edited = edit(file);
            let ran = project.run(&line);
            assert_eq!(fs::read(file).ok(), Some(edited), "`{line}` has harmed {}", file.display());
            assert!(
                ran.code == 2 && ran.stderr.contains("--force"),
                "{line}, {}: {}",
                file.display(),
                ran.stderr
            );
            fs::write(file, original).expect("it can be restored");
        }

        assert!(has_flag(&line, "--force") || line.starts_with("ctl "), "`{line}` has no --force");
        let edited = edit(&files[0]);
        let forced = project.run(&with_words(&line, "--force"));
        assert_ne!(fs::read(&files[0]).ok(), Some(edited), "{line} --force: {}", forced.stderr);
    }
}

#[test]
fn a_file_of_the_user_at_the_path_of_an_output_stays() {
    let project = Project::with_cluster("files-foreign");
    project.stub.write("small.yaml", SMALL);
    project.stub.write("unsafe.yml", UNSAFE);
    for template in with_files() {
        let (line, files) = first_run(&project, &template);
        let edited_copies: Vec<Vec<u8>> = files.iter().map(edit).collect();
        for (file, edited_copy) in effort::rows(files.iter().zip(edited_copies)) {
            for content in [b"My notes.\n".to_vec(), edited_copy] {
                project.clear_outputs();
                fs::create_dir_all(file.parent().expect("it is in a folder")).expect("it can be made");
                fs::write(file, &content).expect("it can be written");
                project.run(&line);
                assert_eq!(fs::read(file).ok(), Some(content), "`{line}` has harmed {}", file.display());
            }
        }
    }
}

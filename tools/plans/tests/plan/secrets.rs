//! What plans and their errors say in place of values that may be secret.
use plans::Plan;

use crate::world::{Case, found};

const MARK: &str = "hunter2";

fn assert_hidden(plan: &Plan) {
    for text in [plan.to_text(true).to_string(), plan.to_markdown(), plan.to_json().to_string()] {
        assert!(!text.contains(MARK), "{text}");
    }
}

#[test]
fn a_value_that_docker_refuses_is_named_and_not_quoted() {
    for value in ["x{{hunter2}}", "hunter2{{", "{{.Node.hunter2}}", "{{hunter2 | a}}", "\\n\\\"{{hunter2}}"] {
        let stack = format!("services: {{web: {{image: w, environment: {{PASSWORD: \"{value}\"}}}}}}");
        let plan = Case::default().plan(&stack);
        assert!(found(&plan, "refused").text.contains("PASSWORD=(hidden)"), "{}", plan.to_text(true));
        assert_hidden(&plan);
        let error = Case::was(&stack).try_plan("services: {web: {image: w}}").unwrap_err().to_string();
        assert!(error.contains("PASSWORD") && !error.contains(MARK), "{error}");
    }
}

#[test]
fn a_program_that_the_image_lacks_is_not_quoted() {
    for program in ["hunter2", "/bin/hunter2"] {
        let case = Case::default().images("  w: {programs: [sh]}");
        let plan = case.plan(&format!("services: {{web: {{image: w, command: {program} now}}}}"));
        assert!(plan.to_text(true).to_string().contains("exec: (hidden)"), "{}", plan.to_text(true));
        assert_hidden(&plan);
    }
}

#[test]
fn an_error_shows_its_line_unless_that_may_be_secret() {
    let error = |rest: &str| {
        let stack = format!("services:\n  web:\n    image: w\n{rest}");
        Case::default().try_plan(&stack).unwrap_err().to_string()
    };
    for rest in [
        "    environment:\n      USER: a\n      PASSWORD: pa$ hunter2\n",
        "    environment:\n    - PASSWORD=pa$ hunter2\n",
        "    environment: {PASSWORD: *hunter2}\n",
        "    environment: {PASSWORD: !!int hunter2}\n",
        "    command: login 'hunter2\n",
        "    enviroment: [PASSWORD=hunter2]\n",
        "    comand: login hunter2\n",
        "    sysctls: {kernel.domainname: pa$ hunter2}\n",
        "    credential_spec: {file: pa$ hunter2}\n",
        "    build: {args: {TOKEN: pa$ hunter2}}\n",
        "x-common: &common\n  PASSWORD: [hunter2\n",
    ] {
        let error = error(rest);
        assert!(error.contains("docker-stack.yml:") && !error.contains(MARK), "{error}");
    }
    assert!(error("    environment: {A: b}\n    ports: [eighty]\n").contains("ports: [eighty]"));
}

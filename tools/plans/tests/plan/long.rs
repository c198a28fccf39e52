//! Plans that are too long for a comment.
use plans::Plan;

use crate::world::Case;

/// A plan of one service with 25 changed variables and an outage, repeated for this many services.
fn long_plan(services: usize) -> Plan {
    let stack = |version: u32| {
        let variables: Vec<String> =
            (0..25).map(|number| format!("SETTING_NUMBER_{number}: v{version}")).collect();
        format!("services: {{web: {{image: 'web:{version}', environment: {{{}}}}}}}", variables.join(", "))
    };
    let mut plan = Case::was(&stack(1)).plan(&stack(2));
    let (service, finding) = (plan.services.remove(0), plan.findings.remove(0));
    for number in 0..services {
        let name = format!("service-number-{number}");
        let text = format!("No task of {name} runs.");
        let reasons =
            vec![format!("The reason of number {number} is its own, and takes many more words to explain.")];
        let mut own = finding.clone();
        (own.service, own.text, own.reasons) = (Some(name.clone()), text, reasons);
        (own.is_new, own.level, own.at) = (true, plans::Level::Problem, None);
        plan.findings.push(own);
        plan.services.push(from_stack::trial::ServicePlan { name, ..service.clone() });
    }
    plan.story = plan.story.repeat(400);
    plan
}

#[test]
fn markdown_shortens_fields_and_details_and_keeps_the_findings() {
    let markdown = long_plan(45).to_markdown();
    assert!(markdown.len() < 65_536);
    assert!((0..45).all(|number| markdown.contains(&format!("No task of service-number-{number} runs."))));
    assert_eq!(markdown.matches("<br>and 20 more (--format text --details) |").count(), 45);
    assert!(markdown.contains("Left out to fit: the story") && markdown.ends_with("</sub>\n"), "{markdown}");
}

#[test]
fn markdown_drops_detail_in_steps_and_names_each_finding() {
    for (services, form) in effort::rows([
        (600, "**Problem**: No task of service-number-7 runs.<br>"),
        (2_000, "`outage`, 2000 times: "),
    ]) {
        let markdown = long_plan(services).to_markdown();
        assert!(markdown.len() < 65_536 && markdown.contains(form), "{markdown}");
        assert!((0..services).all(|number| markdown.contains(&format!(" service-number-{number}"))));
    }
    let markdown = long_plan(4_000).to_markdown();
    assert!(markdown.len() < 65_536 && markdown.contains("`outage`, 4000 times: "), "{markdown}");
}

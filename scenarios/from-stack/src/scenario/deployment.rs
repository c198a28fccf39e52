//! The entry of a generated scenario that deploys the stack.
use scenarios::edit::yaml::{scalar, verbatim};
use scenarios::shell::quote;
use sim_core::model::command::ResolveImage;
use sim_core::model::constraint::{Constraint, Operator};
use stacks::StackFile;

use super::SavedVariables;
use crate::error::PlanError;
use crate::inputs::Prepared;
use crate::inputs::shareable::Concealer;

/// The path of a file that the scenario contains.
const STANDARD_INPUT: &str = "-";

/// How a scenario gets its stack.
#[derive(Clone, Copy)]
pub enum Deployment<'a> {
    /// It reads the stack files.
    Files {
        /// Their names beside the scenario. A file whose path is `-` is copied into it.
        paths: &'a [String],
        /// The variables, if the scenario is saved and must then do without those of the client.
        saved: Option<&'a SavedVariables>,
    },
    /// It has the objects of the stack, without the values that may be secret.
    Objects,
}

impl Deployment<'_> {
    /// The lines of the entry. Fails if a file that must be copied is not UTF-8.
    pub(super) fn entry(self, files: &[StackFile], prepared: &Prepared) -> Result<String, PlanError> {
        let (comment, allowance) = match has_rule_for_own_nodes(prepared) {
            true => (IDLE_RULES, "allow_no_effect: true"),
            false => ("", ""),
        };
        let Deployment::Files { paths, saved } = self else {
            let keys =
                Concealer::new(&prepared.setup).deployment(prepared.objects[0].clone(), &prepared.deploy);
            let allowance = if allowance.is_empty() { String::new() } else { format!("    {allowance}\n") };
            return Ok(format!(
                "{comment}  # The stack as docker sends it, without values that may be secret.\n  - at: 0s\n{allowance}{keys}"
            ));
        };
        let mut keys = format!("at: 0s, docker: {}", scalar(&command_line(paths, saved, prepared)));
        let input = piped_input(files, paths)?;
        // The files that a piped stack refers to may not be beside the saved scenario.
        let may_lack_input = saved.is_some_and(|saved| !saved.withheld.is_empty() || input.is_some());
        if may_lack_input || !prepared.unknown.is_empty() {
            keys.push_str(", placeholders: true");
        }
        if !allowance.is_empty() {
            keys.push_str(&format!(", {allowance}"));
        }
        if let Some(input) = input {
            keys.push_str(&format!(", input: {}", verbatim(input)));
        }
        Ok(format!("{comment}  - {{{keys}}}\n"))
    }
}

const IDLE_RULES: &str = "  # Not tested: a constraint with `!=` or a placement preference may apply to none of these nodes.\n  \
    # Describe your own nodes under `cluster`, and then remove `allow_no_effect`.\n";

/// True if a service has a preference, or excludes nodes by anything but their role. That such a rule applies to none of the
/// assumed nodes is no mistake of the stack.
fn has_rule_for_own_nodes(prepared: &Prepared) -> bool {
    let excludes = |text: &String| {
        Constraint::parse(text)
            .is_ok_and(|rule| rule.operator() != Operator::Equal && rule.key() != "node.role")
    };
    let mut placements =
        prepared.deploy.services.iter().filter_map(|service| service.spec.task.placement.as_ref());
    placements
        .any(|placement| !placement.preferences.is_empty() || placement.constraints.iter().any(excludes))
}

/// `TAG=1 docker stack deploy -c stack.yml shop`. Without variables, it begins with `stack`.
fn command_line(paths: &[String], saved: Option<&SavedVariables>, prepared: &Prepared) -> String {
    let variables = saved.into_iter().flat_map(|saved| &saved.written);
    let mut words: Vec<String> = variables.map(|(name, value)| format!("{name}={}", quote(value))).collect();
    if !words.is_empty() {
        words.push("docker".to_owned());
    }
    let command = match prepared.deploy.resolve_image {
        ResolveImage::Always => "stack deploy",
        ResolveImage::Changed => "stack deploy --resolve-image changed",
        ResolveImage::Never => "stack deploy --resolve-image never",
    };
    words.push(command.to_owned());
    words.extend(paths.iter().map(|path| format!("-c {}", quote(&csv_field(path)))));
    words.push(quote(&prepared.deploy.stack));
    words.join(" ")
}

/// A path as a value of docker's `--compose-file`, which is a line of CSV.
fn csv_field(path: &str) -> String {
    if path.contains([',', '"', '\n']) {
        format!("\"{}\"", path.replace('"', "\"\""))
    } else {
        path.to_owned()
    }
}

/// The text of the file that comes from standard input, if one does.
fn piped_input<'a>(files: &'a [StackFile], paths: &[String]) -> Result<Option<&'a str>, PlanError> {
    let Some((file, _)) = files.iter().zip(paths).find(|(_, path)| *path == STANDARD_INPUT) else {
        return Ok(None);
    };
    std::str::from_utf8(&file.contents).map(Some).map_err(|_| PlanError::Refused {
        problem: format!("{} is not UTF-8, so a scenario cannot contain it", file.name),
        help: "save the stack as a file, and give its name".to_owned(),
    })
}

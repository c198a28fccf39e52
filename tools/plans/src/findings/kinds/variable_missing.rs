//! A service lacks a variable that its image or its command needs.
use crate::findings::commands;
use crate::findings::deployed::{self, Deployed};
use crate::findings::versions::shown;
use crate::findings::{Kind, Level, ReportedFinding, Topic, claim};
use crate::words::plain;

pub(crate) const KIND: Kind = Kind {
    code: "variable-missing",
    level: Level::Warning,
    topic: Topic::Settings,
    meaning: &[
        "the change removes a variable that the command or the health check still reads, or a known image does not get one that it needs to start without data",
    ],
    find: |evidence| deployed::each(evidence, find),
};

fn find(service: &Deployed<'_>) -> Option<ReportedFinding> {
    // A missing `env_file` may have any variable.
    if commands::variables(service.container()).any(|(name, _)| service.is_unknown(name)) {
        return None;
    }
    Some(still_read(service).or_else(|| required(service))?.at_keys(&["environment"]))
}

fn still_read(service: &Deployed<'_>) -> Option<ReportedFinding> {
    let (old, new) = (service.old_container()?, service.container());
    let check = commands::check(new).map_or(&[][..], |(command, _)| command);
    let has = |container, name: &str| commands::variable(container, name).is_some();
    let scripts = [("command", commands::words(new).join(" ")), ("health check", check.join(" "))];
    scripts.iter().find_map(|(what, script)| {
        let is_gone =
            |name: &&str| has(old, name) && !has(new, name) && !script.contains(&format!("{name}="));
        let variable = commands::references(script).find(is_gone)?;
        let text = format!(
            "The {what} of {} still reads {}, which it no longer gets.",
            service.name,
            plain(variable)
        );
        Some(service.finding(&KIND, text, &[]).about(variable))
    })
}

/// A database that has run without the variable has its data already, and does not need it.
fn required(service: &Deployed<'_>) -> Option<ReportedFinding> {
    let (image, container) = (service.known_image()?, service.container());
    let has_one = |container| {
        let mut names = commands::variables(container).map(|(name, _)| name.trim_end_matches("_FILE"));
        names.any(|name| image.required_variables().any(|required| required == name))
    };
    let variable = image.required_variables().next()?;
    let runs_server = container.command.is_empty() && !service.data_paths(service.after).is_empty();
    if !runs_server || has_one(container) || !service.old_container().is_none_or(has_one) {
        return None;
    }
    let why = format!(": {} exits if it starts without data.", shown(&container.image));
    let text = claim(format!("{} does not get {variable}", service.name), &why);
    Some(service.finding(&KIND, text, &[]).about(variable))
}

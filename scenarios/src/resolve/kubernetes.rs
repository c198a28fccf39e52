//! `kubernetes`: the settings of the comparison with Kubernetes.
use side_by_side::{Amount, Budget, Settings};
use sim_core::kernel::SimDuration;

use super::reader::{HERE, Reader};
use super::settings::apply_flags;
use crate::error::{Location, Problem, ScenarioErrors};
use crate::file::{BudgetFile, KubernetesFile};
use crate::parse;
use crate::source::SourceText;
use crate::yaml::Spanned;

/// What the name of a setting begins with on the command line: `--set kubernetes.toleration=30s`.
pub(super) const PREFIX: &str = "kubernetes.";

/// The settings of the file, with those from the command line.
pub(crate) fn resolve(
    reader: &mut Reader<'_>,
    file: Option<&KubernetesFile>,
    sets: &[(String, String)],
) -> Settings {
    let mut settings = Settings::default();
    if let Some(file) = file {
        apply(&mut settings, reader, file);
    }
    apply_flags(reader, sets, PREFIX, |reader, file| apply(&mut settings, reader, file));
    settings
}

/// Settings with those from the command line, whose errors [`resolve`] has reported.
pub(crate) fn with_flags(
    mut settings: Settings,
    source: &SourceText<'_>,
    sets: &[(String, String)],
) -> Settings {
    apply_flags(&mut Reader::new(source), sets, PREFIX, |reader, file| apply(&mut settings, reader, file));
    settings
}

/// Settings with those of a text: what a file has between the braces after `kubernetes:`.
pub(crate) fn changed(mut settings: Settings, text: &str) -> Result<Settings, ScenarioErrors> {
    let text = format!("{{ {text} }}");
    let source = SourceText::typed("kubernetes", &text);
    let file = parse::table::<KubernetesFile>(&text, &source)?;
    let mut reader = Reader::new(&source);
    apply(&mut settings, &mut reader, &file.value);
    if matches!(
        file.value,
        KubernetesFile { toleration: None, min_ready: None, budget: None, pre_stop: None }
    ) {
        let at = reader.place(file.at, HERE);
        let help = "write a setting such as `toleration: 30s`; `kubernetes reset` takes all back";
        reader.fail(at, Problem::Contradiction("the value is missing"), help);
    }
    reader.finish(settings)
}

fn apply(settings: &mut Settings, reader: &mut Reader<'_>, file: &KubernetesFile) {
    for (text, key, setting) in [
        (&file.toleration, "toleration", &mut settings.toleration),
        (&file.min_ready, "min_ready", &mut settings.min_ready),
        (&file.pre_stop, "pre_stop", &mut settings.pre_stop),
    ] {
        *setting = reader.given(text, &format!("kubernetes/{key}"), whole_seconds).or(*setting);
    }
    if let Some(written) = &file.budget {
        settings.budget = reader.within("kubernetes/budget", |reader| budget(reader, written));
    }
}

fn whole_seconds(reader: &mut Reader<'_>, text: &str, at: &Location) -> Option<SimDuration> {
    let span = reader.duration(text, at)?;
    if span != SimDuration::from_secs(span.as_secs()) {
        let problem = Problem::Invalid { what: "number of seconds", text: text.to_owned() };
        reader.fail(at.clone(), problem, "Kubernetes takes whole seconds, such as `5s`");
    }
    Some(span)
}

fn budget(reader: &mut Reader<'_>, file: &Spanned<BudgetFile>) -> Option<Budget> {
    let BudgetFile { max_unavailable, min_available } = &file.value;
    let at = reader.place(file.at, HERE);
    let keys = [("max_unavailable", max_unavailable.is_some()), ("min_available", min_available.is_some())];
    let key = reader.exactly_one(&keys, &at, "write `{ max_unavailable: 1 }` or `{ min_available: 2 }`")?;
    let amount = reader.given(max_unavailable.as_ref().or(min_available.as_ref()), key, amount)?;
    Some(if max_unavailable.is_some() {
        Budget::MaxUnavailable(amount)
    } else {
        Budget::MinAvailable(amount)
    })
}

fn amount(reader: &mut Reader<'_>, text: &str, at: &Location) -> Option<Amount> {
    match text.strip_suffix('%') {
        Some(percent) => reader.number(percent.trim_end(), at, "percentage", 100).map(Amount::Percent),
        None => reader.number(text, at, "number of pods", i32::MAX.unsigned_abs().into()).map(Amount::Pods),
    }
}

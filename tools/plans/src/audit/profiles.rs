//! The profiles of the services in words, for `--details` and JSON.
use reports::locale::Locale;
use scenarios::profile::{Answer, Clue, Data, Profile, Role, Trait};

use super::model::Model;

/// The profile of one service.
#[derive(Clone, Debug)]
pub(crate) struct ProfileText {
    /// Its full name.
    pub(crate) service: String,
    pub(crate) parts: Vec<PartText>,
}

/// One part of a profile.
#[derive(Clone, Debug)]
pub(crate) struct PartText {
    /// Its key under `x-swarm-sim`.
    pub(crate) key: &'static str,
    /// A value of that key, `unclear` or `configuration`.
    pub(crate) value: &'static str,
    /// Its evidence as a clause. None if it is the default.
    pub(crate) evidence: Option<String>,
}

/// The profiles of all services but assumed proxies.
pub(super) fn all(model: &Model) -> Vec<ProfileText> {
    let real = model.services.iter().filter(|(name, _)| !model.input.is_assumed_proxy(name));
    real.map(|(name, service)| ProfileText { service: name.clone(), parts: parts(&service.profile, model) })
        .collect()
}

fn parts(profile: &Profile, model: &Model) -> Vec<PartText> {
    let part = |key, value, clue: &Clue| {
        let clause = clue.clause("it", model.input.stack.as_deref().unwrap_or_default(), Locale::ENGLISH);
        PartText { key, value, evidence: (*clue != Clue::Default).then(|| model.input.unknown.show(&clause)) }
    };
    let answer = |key, answer: &Trait<Answer>, [yes, no]: [&'static str; 2]| {
        let value = match answer.value {
            Answer::Yes => yes,
            Answer::Unclear => "unclear",
            Answer::No => no,
        };
        part(key, value, &answer.clue)
    };
    let role = match profile.role.value {
        Role::Serves => "serves",
        Role::RunsOnce => "once",
        Role::Periodic(_) => "periodic",
    };
    let data = match profile.data.value {
        Data::None => "none",
        Data::Configuration => "configuration",
        Data::Cache => "cache",
        Data::Unclear => "unclear",
        Data::Lasting => "lasting",
    };
    vec![
        part("role", role, &profile.role.clue),
        part("data", data, &profile.data.clue),
        answer("concurrent", &profile.concurrent, ["true", "false"]),
        answer("migrates", &profile.migrates, ["true", "false"]),
        answer("image", &profile.local_image, ["local", "registry"]),
        answer("paths", &profile.local_paths, ["local", "everywhere"]),
    ]
}

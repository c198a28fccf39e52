//! Reads what stack files say about their services and docker does not pass on: corrections under `x-swarm-sim`, `build`, `expose`,
//! `depends_on`, and how paths are written.
use reports::analysis::profile::{Data, Role, Schedule, Statement, Statements};
use reports::analysis::sites::key_in_stack;
use reports::on_one_line;
use serde_json::{Map, Value};
use sim_core::kernel::SortedSet;
use sim_core::model::ServiceSpec;
use sim_core::model::command::StackDeploy;
use sim_core::model::spec::MountKind;
use stacks::{Stack, StackError};

use crate::suggest;

/// The key at the top of a stack file, and in a service.
pub const KEY: &str = "x-swarm-sim";
/// The keys under [`KEY`] in a service.
const SERVICE_KEYS: [&str; 7] = ["accept", "role", "data", "concurrent", "migrates", "image", "paths"];
/// How a path begins that only the client can resolve.
const CLIENT_PREFIXES: [&str; 6] = [".", "~", "$PWD", "${PWD", "$HOME", "${HOME"];

/// The statement about each service of a stack.
///
/// # Errors
/// If a correction has a value that it cannot have.
pub fn read_statements(stack: &Stack, deploy: &StackDeploy) -> Result<Statements, StackError> {
    let of_stack = stack.extension(KEY);
    let keys: SortedSet<(String, String)> = stack.service_keys().into_iter().collect();
    let mut statements = Statements::default();
    for spec in deploy.services.iter().map(|create| &create.spec) {
        let service = key_in_stack(&deploy.stack, &spec.annotations.name);
        let has_key = |key: &str| keys.contains(&(service.to_owned(), key.to_owned()));
        let is_listed = |key: &str| of_stack.get(key).is_some_and(|list| names(list).contains(&service));
        let mut statement = corrections(stack, service, spec)?;
        statement.data = statement.data.or(is_listed("data").then_some(Data::Lasting));
        statement.is_built = has_key("build");
        statement.listens = has_key("expose") || is_listed("sites");
        statement.client_paths = client_paths(stack, service, spec);
        statements.0.insert(spec.annotations.name.clone(), statement);
    }
    for caller in deploy.services.iter().map(|create| &create.spec.annotations.name) {
        let service = key_in_stack(&deploy.stack, caller);
        let depends_on = stack.service_words(service, &["depends_on"]);
        let needs = of_stack.get("needs").map(|needs| names(&needs[service])).unwrap_or_default();
        for needed in depends_on.iter().map(String::as_str).chain(needs) {
            if let Some(statement) = statements.0.get_mut(&format!("{}_{needed}", deploy.stack)) {
                statement.dependent.get_or_insert_with(|| caller.clone());
            }
        }
    }
    Ok(statements)
}

/// Each key under [`KEY`] in a service that means nothing, with a sentence that names its line. Docker and earlier versions take such
/// files, so they are not refused.
pub fn unknown_keys(stack: &Stack) -> Vec<(String, String)> {
    let mut unknown = Vec::new();
    for (service, _) in stack.service_keys().into_iter().filter(|(_, key)| key == KEY) {
        for (key, _) in stack.service_extension(&service, KEY) {
            if SERVICE_KEYS.contains(&key.as_str()) {
                continue;
            }
            let at = stack.location(&["services", &service, KEY, &key].map(str::to_owned));
            let at = at.map(|at| format!("{}:{}: ", at.file, at.line)).unwrap_or_default();
            let end = suggest::closest(&key, &SERVICE_KEYS)
                .map_or(".".to_owned(), |similar| format!("; did you mean `{similar}`?"));
            let text = format!("{at}{KEY} of {service}: the unknown key `{key}` is ignored{end}");
            unknown.push((on_one_line(&key), on_one_line(&text)));
        }
    }
    unknown
}

/// The table under [`KEY`] in one service.
struct Corrections<'a> {
    stack: &'a Stack,
    service: &'a str,
    table: Map<String, Value>,
}

impl Corrections<'_> {
    /// The meaning of the word under a key. None if the key is missing.
    fn choice<T: Copy>(&self, key: &str, choices: &[(&str, T)]) -> Result<Option<T>, StackError> {
        let Some(value) = self.table.get(key) else { return Ok(None) };
        if let Some((_, meaning)) = choices.iter().find(|(word, _)| value == word) {
            return Ok(Some(*meaning));
        }
        let words: Vec<String> = choices.iter().map(|(word, _)| format!("`{word}`")).collect();
        let message = on_one_line(&format!("{KEY} of {}: invalid `{key}`", self.service));
        let help = format!("write {}", reports::phrases::joined(&words, "or"));
        Err(self.stack.error_at(&["services", self.service, KEY, key], message, &help))
    }
}

fn corrections(stack: &Stack, service: &str, spec: &ServiceSpec) -> Result<Statement, StackError> {
    const BOOLEANS: [(&str, bool); 2] = [("true", true), ("false", false)];
    let written = Corrections { stack, service, table: stack.service_extension(service, KEY) };
    let periodic = Role::Periodic(Schedule {
        delay: spec.task.restart.and_then(|policy| policy.delay).unwrap_or_default(),
    });
    Ok(Statement {
        role: written
            .choice("role", &[("serves", Role::Serves), ("once", Role::RunsOnce), ("periodic", periodic)])?,
        data: written
            .choice("data", &[("lasting", Data::Lasting), ("cache", Data::Cache), ("none", Data::None)])?,
        concurrent: written.choice("concurrent", &BOOLEANS)?,
        migrates: written.choice("migrates", &BOOLEANS)?,
        local_image: written.choice("image", &[("local", true), ("registry", false)])?,
        local_paths: written.choice("paths", &[("local", true), ("everywhere", false)])?,
        ..Statement::default()
    })
}

/// The written source and the target of each bind mount of a relative or home path.
fn client_paths(stack: &Stack, service: &str, spec: &ServiceSpec) -> Vec<(String, String)> {
    let mut paths = Vec::new();
    for (source, target) in stack.written_mounts(service) {
        let mut bound = spec.task.container.mounts.iter().filter(|mount| mount.kind == MountKind::Bind);
        let mount = bound.find(|mount| mount.target.trim_end_matches('/') == target.trim_end_matches('/'));
        if let Some(mount) = mount.filter(|_| CLIENT_PREFIXES.iter().any(|prefix| source.starts_with(prefix)))
        {
            paths.push((source.to_owned(), mount.target.clone()));
        }
    }
    paths
}

/// The words in a value, however its lists are nested.
fn names(value: &Value) -> Vec<&str> {
    match value.as_array() {
        Some(items) => items.iter().flat_map(names).collect(),
        None => Vec::from_iter(value.as_str()),
    }
}

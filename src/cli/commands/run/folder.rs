//! The folder of `--report`.
use std::path::Path;

use reports::CHARTS;
use reports::formats::charts::HARM_CHART;

use super::tables;
use crate::failure::CliError;
use crate::files::{self, Output};

pub(super) const METRICS_JSON: &str = "metrics.json";
pub(super) const METRICS_CSV: &str = "metrics.csv";
pub(super) const OPEN_METRICS: &str = "metrics.txt";
pub(super) const PAGE: &str = "report.html";
/// The start of `metrics.json`.
const MARK: &str = "{\n  \"schema\": \"swarm-sim/metrics/";

pub(super) struct ReportFolder<'a> {
    pub(super) path: &'a Path,
    /// True if it has a report without receipts, as versions up to 0.6.0 wrote it.
    has_earlier_report: bool,
}

impl<'a> ReportFolder<'a> {
    pub(super) fn at(path: &'a Path) -> Self {
        let has_report =
            files::head(&path.join(METRICS_JSON)).starts_with(MARK) && path.join(METRICS_CSV).exists();
        ReportFolder {
            path,
            has_earlier_report: has_report && !Output::in_folder(path, METRICS_JSON).is_in_ledger(),
        }
    }

    /// The files that a report may write here.
    pub(super) fn names(&self) -> Vec<String> {
        [PAGE, METRICS_JSON, METRICS_CSV, OPEN_METRICS, HARM_CHART]
            .into_iter()
            .chain(CHARTS.iter().map(|chart| chart.file))
            .map(str::to_owned)
            .chain(tables::names(self.path))
            .collect()
    }

    pub(super) fn output(&self, name: &str) -> Output {
        let looks_right = !name.ends_with(".svg") || files::is_chart(&self.path.join(name));
        Output::in_folder(self.path, name).recognized(self.has_earlier_report && looks_right)
    }

    /// Refuses a folder that has anything but an unedited report, unless `force` is set.
    pub(super) fn check(&self, force: bool) -> Result<(), CliError> {
        files::check_folder(self.path, "the report")?;
        if !self.path.exists() {
            return files::check_parent(self.path);
        }

        let names = self.names();
        let mut paths = names.iter().map(|name| self.path.join(name));
        if let Some(path) = paths.find(|path| path.exists() && !path.is_file()) {
            let problem = format!("{} is not a regular file", path.display());
            return Err(CliError::refused(problem, "remove it, or choose another folder"));
        }
        let is_of_report = |path: &Path| {
            let name = path.file_name().unwrap_or_default().to_string_lossy();
            // Version 0.1.0 named a temporary file after its target, as a kept copy is.
            let target = name.strip_suffix(".partial").or(name.strip_suffix(".old")).unwrap_or(&name);
            files::is_temporary(&*name)
                || files::is_ledger(&*name)
                || names.iter().any(|known| known == target)
        };
        if !force && !files::entries(self.path)?.iter().all(|path| is_of_report(path)) {
            let problem = format!("{} contains files that are not part of a report", self.path.display());
            let help = "choose another folder, or use --force to write the report there anyway";
            return Err(CliError::refused(problem, help));
        }
        names.iter().try_for_each(|name| self.output(name).check())
    }
}

//! Every public item of `reports`. Written by `pin_api.py`; never change it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)] struct Own;
use reports::CHARTS as _;
const _: () = { fn f() { let _: &[reports::ChartKind] = reports::CHARTS; } };
use reports::ChartKind as _;
const _: () = { fn f(v: &reports::ChartKind) { let reports::ChartKind { file: f0, meaning: f1, .. } = v; let _: &&'static str = f0; let _: &&'static str = f1; } };
const _: () = { fn f(a0: &reports::ChartKind, a1: &sim_core::record::Recording, a2: &reports::ScenarioInfo) { let _: Option<String> = <reports::ChartKind>::draw(a0, a1, a2); } };
implements!(reports::ChartKind: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + std::fmt::Debug);
use reports::CostChart as _;
const _: () = { fn f(v: &reports::CostChart) { let reports::CostChart { title: f0, subtitle: f1, panels: f2 } = v; let _: &String = f0; let _: &String = f1; let _: &Vec<reports::CostPanel> = f2; } };
const _: () = { fn f(a0: &reports::CostChart) { let _: String = <reports::CostChart>::draw(a0); } };
implements!(reports::CostChart: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq);
use reports::CostCurve as _;
const _: () = { fn f(v: &reports::CostCurve) { let reports::CostCurve { name: f0, points: f1 } = v; let _: &String = f0; let _: &Vec<(f64, f64)> = f1; } };
const _: () = { fn f(a0: &reports::CostCurve) { let _: Option<f64> = <reports::CostCurve>::slope(a0); } };
implements!(reports::CostCurve: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq);
use reports::CostPanel as _;
const _: () = { fn f(v: &reports::CostPanel) { let reports::CostPanel { quantity: f0, curves: f1 } = v; let _: &String = f0; let _: &Vec<reports::CostCurve> = f1; } };
implements!(reports::CostPanel: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq);
use reports::metrics_csv as _;
const _: () = { fn f(a0: &sim_core::record::Recording) { let _: String = reports::metrics_csv(a0); } };
use reports::metrics_json as _;
const _: () = { fn f(a0: &reports::Run<'_>) { let _: String = reports::metrics_json(a0); } };
use reports::run_json as _;
const _: () = { fn f(a0: &reports::Run<'_>) { let _: String = reports::run_json(a0); } };
use reports::run_json_with as _;
const _: () = { fn f(a0: &reports::Run<'_>, a1: &[reports::Remedy]) { let _: String = reports::run_json_with(a0, a1); } };
use reports::LossCounts as _;
const _: () = { fn f(a0: &reports::Run<'_>) { let _: reports::LossCounts = <reports::LossCounts>::of(a0); } };
const _: () = { fn f(a0: &reports::LossCounts) { let _: bool = <reports::LossCounts>::is_empty(a0); } };
const _: () = { fn f(a0: &reports::LossCounts) { let _: u64 = <reports::LossCounts>::total(a0); } };
implements!(reports::LossCounts: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq);
use reports::Remedy as _;
const _: () = { fn f(v: &reports::Remedy) { let reports::Remedy { with: f0, with_service: f1, service: f2, changes: f3, losses: f4 } = v; let _: &String = f0; let _: &String = f1; let _: &String = f2; let _: &usize = f3; let _: &reports::LossCounts = f4; } };
implements!(reports::Remedy: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug);
use reports::open_metrics as _;
const _: () = { fn f(a0: &sim_core::record::Recording) { let _: String = reports::open_metrics(a0); } };
use reports::PageView as _;
const _: () = { fn f(a0: &mut reports::PageView, a1: sim_core::kernel::time::SimTime, a2: sim_core::View<'_>) { let _: () = <reports::PageView>::look(a0, a1, a2); } };
implements!(reports::PageView: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use reports::page_json as _;
const _: () = { fn f(a0: &reports::Run<'_>, a1: &reports::PageView, a2: &[reports::Remedy]) { let _: String = reports::page_json(a0, a1, a2); } };
use reports::perfetto_json as _;
const _: () = { fn f(a0: &sim_core::record::Recording) { let _: String = reports::perfetto_json(a0); } };
use reports::PlacementExplanation as _;
const _: () = { fn f<'a>(v: &reports::PlacementExplanation<'a>) { let reports::PlacementExplanation { task: f0, decisions: f1 } = v; let _: &&'a str = f0; let _: &&'a [sim_core::model::explanation::Explanation] = f1; } };
const _: () = { trait Has<'x, 'a>: Send {} impl<'x, 'a> Has<'x, 'a> for reports::PlacementExplanation<'a> {} };
const _: () = { trait Has<'x, 'a>: Sync {} impl<'x, 'a> Has<'x, 'a> for reports::PlacementExplanation<'a> {} };
const _: () = { trait Has<'x, 'a>: Unpin {} impl<'x, 'a> Has<'x, 'a> for reports::PlacementExplanation<'a> {} };
const _: () = { trait Has<'x, 'a>: std::panic::UnwindSafe {} impl<'x, 'a> Has<'x, 'a> for reports::PlacementExplanation<'a> {} };
const _: () = { trait Has<'x, 'a>: std::panic::RefUnwindSafe {} impl<'x, 'a> Has<'x, 'a> for reports::PlacementExplanation<'a> {} };
const _: () = { trait Has<'x, 'a>: Clone {} impl<'x, 'a> Has<'x, 'a> for reports::PlacementExplanation<'a> {} };
const _: () = { trait Has<'x, 'a>: Copy {} impl<'x, 'a> Has<'x, 'a> for reports::PlacementExplanation<'a> {} };
const _: () = { trait Has<'x, 'a>: std::fmt::Debug {} impl<'x, 'a> Has<'x, 'a> for reports::PlacementExplanation<'a> {} };
use reports::RaftHistory as _;
implements!(reports::RaftHistory: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + std::fmt::Debug);
use reports::RaftView as _;
const _: () = { fn f(a0: &mut reports::RaftView, a1: sim_core::kernel::time::SimTime, a2: sim_core::View<'_>) { let _: () = <reports::RaftView>::look(a0, a1, a2); } };
const _: () = { fn f(a0: reports::RaftView, a1: sim_core::kernel::time::SimTime, a2: sim_core::View<'_>) { let _: reports::RaftHistory = <reports::RaftView>::finish(a0, a1, a2); } };
implements!(reports::RaftView: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + std::fmt::Debug + Default);
use reports::ExpectationResult as _;
const _: () = { fn f(v: &reports::ExpectationResult) { let reports::ExpectationResult { place: f0, text: f1, seen: f2, because: f3, verdict: f4 } = v; let _: &String = f0; let _: &String = f1; let _: &String = f2; let _: &Option<String> = f3; let _: &reports::ExpectationStatus = f4; } };
implements!(reports::ExpectationResult: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq);
use reports::ExpectationStatus as _;
const _: () = { fn f(v: &reports::ExpectationStatus) { match v {
    reports::ExpectationStatus::Passed {  } => {  }
    reports::ExpectationStatus::Failed {  } => {  }
    reports::ExpectationStatus::NotReached {  } => {  }
} } };
implements!(reports::ExpectationStatus: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq);
use reports::Run as _;
const _: () = { fn f<'a>(v: &reports::Run<'a>) { let reports::Run { scenario: f0, recording: f1, view: f2, trace_hash: f3, state_hashes: f4, expectations: f5, violations: f6, placement: f7, raft: f8 } = v; let _: &&'a reports::ScenarioInfo = f0; let _: &&'a sim_core::record::Recording = f1; let _: &sim_core::View<'a> = f2; let _: &u64 = f3; let _: &&'a [(sim_core::kernel::time::SimTime, u64)] = f4; let _: &&'a [reports::ExpectationResult] = f5; let _: &&'a [sim_core::run::Violation] = f6; let _: &Option<reports::PlacementExplanation<'a>> = f7; let _: &Option<&'a reports::RaftHistory> = f8; } };
const _: () = { fn f(a0: &reports::Run<'_>) { let _: u64 = <reports::Run<'_>>::state_hash(a0); } };
const _: () = { fn f(a0: &reports::Run<'_>) { let _: bool = <reports::Run<'_>>::passed(a0); } };
const _: () = { trait Has<'x, 'a>: Send {} impl<'x, 'a> Has<'x, 'a> for reports::Run<'a> {} };
const _: () = { trait Has<'x, 'a>: Sync {} impl<'x, 'a> Has<'x, 'a> for reports::Run<'a> {} };
const _: () = { trait Has<'x, 'a>: Unpin {} impl<'x, 'a> Has<'x, 'a> for reports::Run<'a> {} };
const _: () = { trait Has<'x, 'a>: Clone {} impl<'x, 'a> Has<'x, 'a> for reports::Run<'a> {} };
const _: () = { trait Has<'x, 'a>: Copy {} impl<'x, 'a> Has<'x, 'a> for reports::Run<'a> {} };
use reports::ScenarioInfo as _;
const _: () = { fn f(v: &reports::ScenarioInfo) { let reports::ScenarioInfo { name: f0, about: f1, file: f2, seed: f3, params: f4, command_names: f5 } = v; let _: &String = f0; let _: &String = f1; let _: &String = f2; let _: &u64 = f3; let _: &Vec<(String, String)> = f4; let _: &Vec<(sim_core::model::fact::CommandId, String)> = f5; } };
implements!(reports::ScenarioInfo: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default);
use reports::story as _;
const _: () = { fn f(a0: &sim_core::record::Recording) { let _: reports::Text = reports::story(a0); } };
use reports::counted as _;
const _: () = { fn f(a0: u64, a1: &str) { let _: String = reports::counted(a0, a1); } };
use reports::expectation_lines as _;
const _: () = { fn f(a0: &[reports::ExpectationResult]) { let _: reports::Text = reports::expectation_lines(a0); } };
use reports::metrics_table as _;
const _: () = { fn f(a0: &sim_core::record::Recording) { let _: reports::Text = reports::metrics_table(a0); } };
use reports::report as _;
const _: () = { fn f(a0: &reports::Run<'_>) { let _: reports::Text = reports::report(a0); } };
use reports::report_with as _;
const _: () = { fn f(a0: &reports::Run<'_>, a1: &[reports::Remedy]) { let _: reports::Text = reports::report_with(a0, a1); } };
use reports::Text as _;
const _: () = { fn f() { let _: reports::Text = <reports::Text>::new(); } };
const _: () = { fn f(a0: &mut reports::Text, a1: reports::Tone, a2: impl std::fmt::Display) { let _: () = <reports::Text>::push(a0, a1, a2); } };
const _: () = { fn f(a0: &mut reports::Text, a1: impl std::fmt::Display) { let _: () = <reports::Text>::plain(a0, a1); } };
const _: () = { fn f(a0: &mut reports::Text) { let _: () = <reports::Text>::end_line(a0); } };
const _: () = { fn f(a0: &mut reports::Text, a1: &str) { let _: () = <reports::Text>::section(a0, a1); } };
const _: () = { fn f(a0: &mut reports::Text, a1: reports::Text) { let _: () = <reports::Text>::append(a0, a1); } };
const _: () = { fn f(a0: &reports::Text) { let _: _ = <reports::Text>::spans(a0); } };
const _: () = { fn f(a0: &reports::Text) { let _: bool = <reports::Text>::is_empty(a0); } };
implements!(reports::Text: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + Default + PartialEq + Eq + std::fmt::Display);
use reports::Tone as _;
const _: () = { fn f(v: &reports::Tone) { match v {
    reports::Tone::Plain {  } => {  }
    reports::Tone::Heading {  } => {  }
    reports::Tone::Faint {  } => {  }
    reports::Tone::Command {  } => {  }
    reports::Tone::Fault {  } => {  }
    reports::Tone::Good {  } => {  }
    reports::Tone::Bad {  } => {  }
} } };
implements!(reports::Tone: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq);
use reports::trace_header as _;
const _: () = { fn f(a0: &reports::ScenarioInfo) { let _: String = reports::trace_header(a0); } };
use reports::trace_line as _;
const _: () = { fn f(a0: &sim_core::model::fact::FactRecord, a1: &sim_core::metrics::ObjectIndex) { let _: String = reports::trace_line(a0, a1); } };
use reports::Answer as _;
const _: () = { fn f(a0: &reports::Answer<'_>) { let _: String = <reports::Answer<'_>>::json(a0); } };
const _: () = { fn f<'a>(a0: &reports::Answer<'a>) { let _: bool = <reports::Answer<'a>>::lists_losses(a0); } };
const _: () = { fn f<'a>(a0: reports::Answer<'a>, a1: &'a [reports::Remedy]) { let _: reports::Answer<'a> = <reports::Answer<'a>>::with_remedies(a0, a1); } };
const _: () = { fn f<'a>(a0: &reports::Answer<'a>) { let _: reports::Text = <reports::Answer<'a>>::text(a0); } };
const _: () = { trait Has<'x, 'a>: Send {} impl<'x, 'a> Has<'x, 'a> for reports::Answer<'a> {} };
const _: () = { trait Has<'x, 'a>: Sync {} impl<'x, 'a> Has<'x, 'a> for reports::Answer<'a> {} };
const _: () = { trait Has<'x, 'a>: Unpin {} impl<'x, 'a> Has<'x, 'a> for reports::Answer<'a> {} };
use reports::UnknownSubject as _;
const _: () = { fn f(v: &reports::UnknownSubject) { let reports::UnknownSubject { name: f0, known: f1 } = v; let _: &String = f0; let _: &Vec<String> = f1; } };
implements!(reports::UnknownSubject: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display + std::error::Error);
use reports::why as _;
const _: () = { fn f<'a>(a0: &'a reports::Run<'a>, a1: &str) { let _: std::result::Result<reports::Answer<'a>, reports::UnknownSubject> = reports::why(a0, a1); } };
use reports::Expectation as _;
const _: () = { fn f(v: &reports::Expectation) { let _: &(reports::ExpectationResult) = v; } };
use reports::Verdict as _;
const _: () = { fn f(v: &reports::Verdict) { let _: &(reports::ExpectationStatus) = v; } };
use reports::Placement as _;
const _: () = { fn f<'a>(v: &reports::Placement<'a>) { let _: &(reports::PlacementExplanation<'a>) = v; } };

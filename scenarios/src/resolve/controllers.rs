//! `controllers`, the interrupts that the timeline has for them, and `counterexample`.
use reports::analysis::controllers::{InterruptKind, Interruption};
use reports::analysis::untested::UntestedKind;
use reports::wording::time::time_as_written;
use sim_core::kernel::SimTime;

use super::names::{self, PlaceNames};
use super::reader::{HERE, Reader, position, positive, word};
use crate::controllers::{DeclaredController, DeclaredInterrupt};
use crate::declared::{POLICY_SUBJECT, Reason};
use crate::error::Problem;
use crate::file::{ControllerFile, CounterexampleFile, InterruptFile};
use crate::words::{Words, words};
use crate::yaml::Spanned;
use crate::{limits, suggest};

/// The declared controllers, so far without interrupts.
pub(super) fn resolve(
    reader: &mut Reader<'_>,
    files: &[Spanned<ControllerFile>],
    names: &PlaceNames,
) -> Vec<DeclaredController> {
    let mut all: Vec<DeclaredController> = Vec::new();
    for (index, file) in files.iter().enumerate() {
        let read = reader.within(format!("controllers/{index}"), |reader| controller(reader, file, names));
        let Some(read) = read else {
            reader.leave_undefined(&file.value.name.value);
            continue;
        };
        if let Err(exceeded) = limits::CONTROLLERS.check(all.len() as u64 + 1) {
            reader.exceed(read.at, exceeded);
            break;
        }
        if all.iter().any(|other| other.name == read.name) {
            let problem = Problem::Contradiction("another controller has this name");
            reader.fail(read.at.clone(), problem, "give each controller a name of its own");
            continue;
        }
        all.push(read);
    }
    all
}

fn controller(
    reader: &mut Reader<'_>,
    file: &Spanned<ControllerFile>,
    names: &PlaceNames,
) -> Option<DeclaredController> {
    let ControllerFile { name, on, every, from, engine } = &file.value;
    let name = reader.given(name, "name", Reader::plain_name);
    let host = reader.given(on, "on", names::host(names));
    let engine = reader.given(engine, "engine", names::host(names));
    let every = reader.given(every, "every", Reader::positive_duration);
    let from = reader.given(from, "from", Reader::time);
    Some(DeclaredController {
        name: name?,
        host: host?,
        engine: engine.or(host)?,
        every: every?,
        from: from.unwrap_or(SimTime::ZERO + every?),
        at: reader.place(file.at, HERE),
        interrupts: Vec::new(),
    })
}

/// Adds an interrupt of the timeline to its controller.
pub(super) fn add_interrupt(
    reader: &mut Reader<'_>,
    controllers: &mut [DeclaredController],
    (time, expects_effect): (SimTime, bool),
    file: &Spanned<InterruptFile>,
) -> Option<()> {
    let InterruptFile { controller, command, request, by, lasts: duration } = &file.value;
    let index = reader.given(controller, "controller", |reader, name, at| {
        let known = || controllers.iter().map(|controller| controller.name.as_str());
        let index = known().position(|known| known == name);
        if index.is_some() || reader.is_undefined(name) {
            return index;
        }
        let help = match controllers {
            [] => "declare it under the key `controllers`".to_owned(),
            _ => suggest::help(name, known(), "controllers"),
        };
        reader.invalid(name, at, "controller", help)
    });
    let command = reader.given(command, "command", Reader::text);
    let number =
        reader.given(request, "request", positive("number of a request", limits::CONTROLLER_REQUESTS.max));
    let kind = reader.given(by, "by", word("kind of interrupt", &InterruptKind::WORDS))?;
    let lasts = reader.given(duration, "for", Reader::positive_duration).unwrap_or_default();
    if !kind.has_duration() {
        reader.forbid("for", position(duration), "it requires `pause`, `crash` or `lose_leader`", "");
    } else if duration.is_none() {
        reader.fail(
            reader.place(file.at, HERE),
            Problem::MissingKey("for"),
            "say how long it lasts, such as `for: 30s`",
        );
    }
    let controller = &mut controllers[index?];
    controller.interrupts.push(DeclaredInterrupt {
        tick: controller.tick_from(time),
        command,
        request: number.unwrap_or(1) as usize,
        interruption: Interruption { kind, lasts },
        line: file.at.line,
        expects_effect,
    });
    Some(())
}

/// Reports what rules out controllers. `is_played_beforehand` is true if a part of the timeline is worked out before the run.
pub(crate) fn check(
    reader: &mut Reader<'_>,
    controllers: &[DeclaredController],
    is_played_beforehand: bool,
    (stated_end, end): (SimTime, SimTime),
) {
    if let Some(first) = controllers.first().filter(|_| is_played_beforehand) {
        let problem = Problem::Contradiction(
            "controllers cannot be combined with a script, `failures`, `leader`, `host_of` or fast-forward",
        );
        reader.fail(first.at.clone(), problem, "use `docker` entries, and faults that name their hosts");
    }
    for controller in controllers {
        if controller.from >= stated_end {
            let problem = Problem::AfterEnd { until: stated_end.to_string() };
            reader.fail(controller.at.clone(), problem, "set `until` to a time after its first tick");
        } else if end > controller.from
            && let ticks = end.since(controller.from).as_nanos().div_ceil(controller.every.as_nanos())
            && let Err(exceeded) = limits::CONTROLLER_TICKS.check(ticks)
        {
            reader.exceed(controller.at.clone(), exceeded);
        }
    }
}

/// Lists what a counterexample needs as not tested. A harness that has it takes the entry away.
pub(crate) fn counterexample(reader: &mut Reader<'_>, file: &Spanned<CounterexampleFile>) {
    let CounterexampleFile { claim, at, policy } = &file.value;
    let line = file.at.line;
    let time = reader.given(at, "at", Reader::time);
    if let Some(claim) = reader.given(claim, "claim", Reader::text) {
        let problem = match time {
            Some(time) => words!("untested-claim.at", claim = &*claim, at = time_as_written(time)),
            None => words!("untested-claim", claim = &*claim),
        };
        let reason = Reason::new(problem, words!("untested-claim.fix"));
        reader.declared.gaps.push(reason.about(UntestedKind::Expectation, &claim, line));
    }
    if reader.given(policy, "policy", Reader::boolean) == Some(true) {
        let reason = Reason::new(words!("untested-policy"), words!("untested-policy.fix"));
        reader.declared.gaps.push(reason.about(UntestedKind::Placement, POLICY_SUBJECT, line));
    }
}

//! Controllers that have no program or always fail, and interrupts that have hit no request.
use reports::analysis::controllers::{ControllerLog, Tick, TickEnd};
use reports::analysis::untested::UntestedKind;

use crate::controllers::{DeclaredController, DeclaredInterrupt};
use crate::declared::{Gap, Reason};
use crate::words::{Words, words};

pub(crate) fn gaps(controllers: &[DeclaredController], logs: &[ControllerLog]) -> Vec<Gap> {
    let mut gaps = Vec::new();
    for controller in controllers {
        let name = &*controller.name;
        let Some(log) = logs.iter().find(|log| log.name == name) else {
            let reason =
                Reason::new(words!("untested-controller", name), words!("untested-controller.fix", name));
            gaps.push(reason.about(UntestedKind::Controller, name, controller.at.joined_line()));
            continue;
        };
        if let Some(code) = code_of_constant_failure(log) {
            let problem = words!("untested-controller-fails", name, code = code.to_string());
            let reason = Reason::new(problem, words!("untested-controller-fails.fix"));
            gaps.push(reason.about(UntestedKind::Controller, name, controller.at.joined_line()));
        }
        for interrupt in &controller.interrupts {
            if interrupt.expects_effect && !has_hit(interrupt, log) {
                let problem = words!("untested-interrupt", name, at = interrupt.tick);
                let reason = Reason::new(problem, words!("untested-interrupt.fix"));
                gaps.push(reason.about(UntestedKind::Fault, name, interrupt.line));
            }
        }
    }
    gaps
}

/// The first exit code of a controller, if it has ended every tick with an error.
fn code_of_constant_failure(log: &ControllerLog) -> Option<i32> {
    let code = |tick: &Tick| if let TickEnd::Exited { code, .. } = tick.end { Some(code) } else { None };
    let codes: Vec<i32> = log.ticks.iter().filter_map(code).collect();
    codes.first().copied().filter(|_| !codes.contains(&0))
}

fn has_hit(interrupt: &DeclaredInterrupt, log: &ControllerLog) -> bool {
    let mut ticks = log.ticks.iter().filter(|tick| tick.at == interrupt.tick);
    let Some(Tick { requests, .. }) = ticks.next() else { return false };
    requests.iter().enumerate().any(|(index, request)| {
        request.interrupt == Some(interrupt.interruption)
            && interrupt.is_aimed_at(&request.summary, &requests[..index])
    })
}

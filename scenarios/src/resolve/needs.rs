//! `needs` of an image and of its health check.
use sim_core::kernel::SimDuration;
use sim_core::model::setup::{Need, Needs, StartNeed};

use super::reader::{HERE, Reader, position, word};
use crate::error::{Location, Problem};
use crate::file::{ImageFile, NeedFile, TextOrTable};
use crate::limits;
use crate::yaml::YamlPosition;

/// The default pause between the attempts of a program that waits.
const EVERY_DEFAULT: SimDuration = SimDuration::from_secs(1);
/// The longest name in DNS.
const NAME_MAX: usize = 253;

/// All needs of an image whose entry is at this position.
pub(super) fn of_image(reader: &mut Reader<'_>, file: &ImageFile, at: YamlPosition) -> Needs {
    let mut needs = Needs::default();
    let of_check = file.health.as_ref().map_or(&[][..], |health| &health.needs);
    if let Err(exceeded) = limits::NEEDS.check((file.needs.len() + of_check.len()) as u64) {
        reader.exceed(reader.place(at, HERE), exceeded);
        return needs;
    }
    for (index, file) in file.needs.iter().enumerate() {
        let need = reader.within(format!("needs/{index}"), |reader| match file {
            TextOrTable::Text(to) => reader.given(to, HERE, need).map(StartNeed::or_exit),
            TextOrTable::Table(table) => start_need(reader, &table.value),
        });
        needs.start.extend(need);
    }
    for (index, to) in of_check.iter().enumerate() {
        needs.health.extend(reader.given(to, &format!("health/needs/{index}"), need));
    }
    needs
}

fn start_need(reader: &mut Reader<'_>, file: &NeedFile) -> Option<StartNeed> {
    let NeedFile { to, otherwise, every, lasts } = file;
    let wanted = reader.given(to, "to", need);
    let reaction = word("reaction to a missing service", &[("exit", false), ("wait", true)]);
    let waits = reader.given(otherwise, "else", reaction);
    if otherwise.is_none() || waits == Some(false) {
        for (key, text) in [("every", every), ("for", lasts)] {
            let reason = "a program that exits does not try again";
            reader.forbid(key, position(text), reason, "write `else: wait`");
        }
        return wanted.map(StartNeed::or_exit);
    }
    let every = reader.given(every, "every", |reader, text, at| {
        let pause = reader.duration(text, at)?;
        if pause < Need::PAUSE_MIN {
            let problem = Problem::Contradiction("the pause between two attempts is too short");
            reader.fail(at.clone(), problem, "write at least `100ms`");
        }
        Some(pause)
    });
    let lasts = reader.given(lasts, "for", Reader::positive_duration);
    let mut need = StartNeed::or_wait(wanted?, every.unwrap_or(EVERY_DEFAULT));
    need.gives_up_after = lasts;
    Some(need)
}

/// `db` or `db:5432`
fn need(reader: &mut Reader<'_>, text: &str, at: &Location) -> Option<Need> {
    let (name, port) = text.split_once(':').map_or((text, None), |(name, port)| (name, Some(port)));
    let number = port.and_then(|port| port.parse().ok()).filter(|number| *number > 0);
    let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte);
    let is_name = (1..=NAME_MAX).contains(&name.len()) && name.bytes().all(is_plain);
    let is_address = name.parse::<std::net::Ipv4Addr>().is_ok();
    if is_name && name.bytes().all(|byte| byte.is_ascii_digit()) {
        let help =
            format!("a need begins with the name of a service, such as `db:{}`", port_example(name, number));
        return reader.invalid(text, at, "need", help);
    }
    if is_name && !is_address && port.is_some() == number.is_some() {
        return Some(Need::new(name, number));
    }
    let help = match is_address {
        true => "addresses are not simulated here; write the name of a service, such as `db:5432`",
        false => "write a name, such as `db`, or a name and a TCP port from 1 to 65535, such as `db:5432`",
    };
    reader.invalid(text, at, "need", help)
}

/// The port that was probably meant by a need that begins with a number.
fn port_example(digits: &str, port: Option<u16>) -> u16 {
    port.or(digits.parse().ok()).filter(|port| *port > 0).unwrap_or(5432)
}

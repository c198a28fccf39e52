//! `learn --answers`: the answer key for a teacher.
use missions::{Mission, letter};
use reports::locale::Locale;
use reports::{Text, say};

use super::prose;
use crate::failure::CliError;
use crate::{ExitStatus, output};

pub(super) fn print(missions: &[Mission], locale: Locale) -> Result<ExitStatus, CliError> {
    let mut text = Text::new();
    for (place, mission) in missions.iter().enumerate() {
        if place > 0 {
            text.end_line();
        }
        text.append(prose::heading(&format!("{}: {}", mission.name, mission.title)));
        text.append(prose::paragraph("  ", &mission.question));
        text.append(prose::paragraph(
            &format!("  {})  ", letter(mission.right)),
            &mission.answers[mission.right],
        ));
        text.end_line();
        text.append(prose::paragraph("  ", &mission.goal.say));
        for (number, solution) in (1_u64..).zip(mission.solutions()) {
            text.append(prose::paragraph("  ", &say!(locale, "mission-key-solution", number)));
            text.plain(solution.lines().map(|line| format!("      {line}\n")).collect::<String>());
        }
    }
    output::print(&text).map(|()| ExitStatus::Passed)
}

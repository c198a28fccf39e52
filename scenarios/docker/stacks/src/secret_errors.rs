//! Keeps secrets out of errors. The messages of the docker client quote values, so they are masked only where they are shown.
use masking::{HIDDEN, HIDDEN_LINE, SecretLines};

use crate::source::Source;
use crate::{ErrorDetail, ErrorKind, Location, StackError, StackFile};

impl StackError {
    /// The error without its line and the values that it quotes, if they may be secret. `files` are those that were read.
    #[must_use]
    pub fn masked(mut self, files: &[StackFile]) -> Self {
        let without_value = match &self.detail {
            Some(ErrorDetail::Quotation(value)) => self.message.replace(value, HIDDEN),
            Some(ErrorDetail::Limit(_)) | None => self.message.clone(),
        };
        // Any line of an env file may be secret.
        if self.kind == ErrorKind::File {
            self.message.clone_from(&without_value);
        }
        self.message = masking::without_secrets(&self.message).into_owned();
        let Some(at) = &mut self.at else { return self };

        // The two sides of a plan can have files of one name.
        let texts: Vec<String> = files.iter().filter(|file| file.name == at.file).map(text_of).collect();
        let Some(line) = texts.iter().find_map(|text| SecretLines::of(text).get(at.line)) else {
            if self.kind == ErrorKind::Schema {
                hide_value_of_marked_key(at);
            }
            return self;
        };
        HIDDEN_LINE.clone_into(&mut at.excerpt);
        (at.mark, at.width) = (0, HIDDEN.len());
        self.message = line.mask(&without_value);
        self.help = line.mask(&self.help);
        self
    }
}

/// The text of a file, also of one that the client cannot decode.
fn text_of(file: &StackFile) -> String {
    let source = Source::new(&file.name, &file.contents);
    source.map_or_else(|_| String::from_utf8_lossy(&file.contents).into_owned(), |source| source.text)
}

/// A key that docker does not know may be a misspelt one whose values are secret.
fn hide_value_of_marked_key(at: &mut Location) {
    let Some((end, ':')) = at.excerpt.char_indices().nth(at.mark + at.width) else { return };
    if at.excerpt[end + 1..].trim().chars().any(|c| !c.is_ascii_digit()) {
        at.excerpt.replace_range(end + 1.., &format!(" {HIDDEN}"));
    }
}

//! Random texts that nobody can guess.
use ring::rand::{SystemRandom, generate};

use crate::failure::CliError;

/// 256 bits in hexadecimal.
pub(crate) fn token() -> Result<String, CliError> {
    let bytes: [u8; 32] = generate(&SystemRandom::new())
        .map_err(|_| CliError::refused("the system has no random numbers", "try another machine"))?
        .expose();
    Ok(bytes.iter().map(|byte| format!("{byte:02x}")).collect())
}

//! The keys `needs` and `memory` of an image.
use super::YamlText;
use super::shapes::tables;

tables! {
    /// Something that a program needs before it begins its work.
    struct NeedFile {
        /// A name with a port that has to accept a connection (`db:5432`), or a name that only has to resolve (`db`).
        to: YamlText,
        /// Without it, the program will `exit` with code 1 (the default), or `wait` and try again.
        otherwise as "else": Option<YamlText>,
        /// The pause between the attempts of a program that waits. Default: `1s`.
        every: Option<YamlText>,
        /// How long it waits before it exits with code 1. Default: for ever.
        lasts as "for": Option<YamlText>,
    }

    /// The memory that a program uses.
    struct MemoryFile {
        /// What it takes when it starts, such as `200M`. Default: nothing.
        start: Option<YamlText>,
        /// What it adds in a second, minute or hour, such as `10M/s` or `50M/h`. Default: nothing.
        grows: Option<YamlText>,
        /// The size at which it stops growing. Default: none.
        up_to: Option<YamlText>,
        /// `true`: a child process uses the memory, and the container survives when that is killed.
        in_child: Option<YamlText>,
    }
}

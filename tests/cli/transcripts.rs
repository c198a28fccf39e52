//! Expected texts that hold the transcripts of many cases.
use expect_test::ExpectFile;

/// Compares the transcripts of independent cases, one after the other, with a file that does not begin with an empty line.
/// If only a [sample](effort::rows) of the cases runs, the file must contain the transcript of each.
pub fn assert_cases<T>(
    expected: ExpectFile,
    cases: impl IntoIterator<Item = T>,
    transcript: impl FnMut(T) -> String,
) {
    let transcripts: Vec<String> = effort::rows(cases).map(transcript).collect();
    if effort::runs_all_named() {
        return expected.assert_eq(transcripts.concat().trim_start());
    }
    let text = expected.data();
    for transcript in transcripts {
        let is_expected = text.contains(transcript.trim_start());
        assert!(
            is_expected,
            "this is not in the expected text; ALL_FILES=1 shows the difference:\n{transcript}"
        );
    }
}

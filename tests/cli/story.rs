//! The section "Story" of reports: one scenario and its expected text for each kind of event.
use std::path::Path;

use crate::common::section;
use expect_test::expect_file;
use test_each_file::test_each_path;

test_each_path! { for ["yaml", "txt"] in "./tests/testdata/story" => a_story_tells_causes_that_are_true }

fn a_story_tells_causes_that_are_true([file, expected]: [&Path; 2]) {
    expect_file![expected].assert_eq(&section("Story", file));
}

#[test]
fn a_task_can_end_after_the_one_that_replaces_it_was_created() {
    let file = "scenarios/testdata/control/two-jobs-orchestrators.yaml";
    let story = section("Story", &Path::new(env!("CARGO_MANIFEST_DIR")).join(file));
    assert!(story.contains(" is complete"), "{story}");
}

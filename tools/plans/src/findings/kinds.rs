//! The list of all kinds of findings. Each is one file, and the table in `docs/appendix/findings.md` is generated from them.
pub(crate) mod accept_ignored;
pub(crate) mod address_moves;
pub(crate) mod check_fails;
pub(crate) mod check_too_strict;
pub(crate) mod command_suspect;
pub(crate) mod content_unknown;
pub(crate) mod cut_off;
pub(crate) mod data_damaged;
pub(crate) mod data_not_checked;
pub(crate) mod data_not_kept;
pub(crate) mod data_unusable;
pub(crate) mod failed_before;
pub(crate) mod fails_on_some_nodes;
pub(crate) mod file_missing;
pub(crate) mod image_may_have_moved;
pub(crate) mod image_of_client;
pub(crate) mod image_suspect;
pub(crate) mod key_ignored;
pub(crate) mod memory_too_low;
pub(crate) mod memory_unbounded;
pub(crate) mod migration_repeats;
pub(crate) mod must_exist;
pub(crate) mod needs_label;
pub(crate) mod needs_room;
pub(crate) mod never_converges;
pub(crate) mod no_route;
pub(crate) mod not_mounted;
pub(crate) mod not_serving;
pub(crate) mod old_files_invalid;
pub(crate) mod one_node_only;
pub(crate) mod outage;
pub(crate) mod path_of_client;
pub(crate) mod paused;
pub(crate) mod peer_unreachable;
pub(crate) mod placeholder_check;
pub(crate) mod port_changes;
pub(crate) mod port_exposed;
pub(crate) mod port_in_other_stack;
pub(crate) mod proxy_in_other_stack;
pub(crate) mod proxy_network;
pub(crate) mod proxy_settings;
pub(crate) mod refused;
pub(crate) mod requests_lost;
pub(crate) mod rolled_back;
pub(crate) mod route_changed;
pub(crate) mod route_conflict;
pub(crate) mod scaled_to_zero;
pub(crate) mod separate_stores;
pub(crate) mod setting_removed;
pub(crate) mod stale_address;
pub(crate) mod starts_without_data;
pub(crate) mod stays_behind;
pub(crate) mod stops_at_once;
pub(crate) mod two_on_one_volume;
pub(crate) mod undoes_manual_change;
pub(crate) mod user_changes;
pub(crate) mod variable_ignored;
pub(crate) mod variable_missing;
pub(crate) mod variable_suspect;
pub(crate) mod version_conflict;
pub(crate) mod volume_left_behind;
pub(crate) mod volume_options_ignored;
pub(crate) mod volume_suspect;
pub(crate) mod wrong_port;

use super::Kind;

/// All kinds, by topic. Findings of one level are printed in this order.
pub(crate) const KINDS: &[&Kind] = &[
    &refused::KIND,
    &data_unusable::KIND,
    &data_damaged::KIND,
    &starts_without_data::KIND,
    &data_not_kept::KIND,
    &volume_options_ignored::KIND,
    &volume_left_behind::KIND,
    &two_on_one_volume::KIND,
    &separate_stores::KIND,
    &data_not_checked::KIND,
    &port_in_other_stack::KIND,
    &proxy_settings::KIND,
    &no_route::KIND,
    &route_conflict::KIND,
    &proxy_network::KIND,
    &proxy_in_other_stack::KIND,
    &wrong_port::KIND,
    &peer_unreachable::KIND,
    &stale_address::KIND,
    &cut_off::KIND,
    &route_changed::KIND,
    &port_exposed::KIND,
    &port_changes::KIND,
    &address_moves::KIND,
    &placeholder_check::KIND,
    &never_converges::KIND,
    &fails_on_some_nodes::KIND,
    &not_serving::KIND,
    &paused::KIND,
    &rolled_back::KIND,
    &scaled_to_zero::KIND,
    &failed_before::KIND,
    &check_fails::KIND,
    &check_too_strict::KIND,
    &stops_at_once::KIND,
    &needs_label::KIND,
    &needs_room::KIND,
    &outage::KIND,
    &requests_lost::KIND,
    &old_files_invalid::KIND,
    &file_missing::KIND,
    &undoes_manual_change::KIND,
    &not_mounted::KIND,
    &volume_suspect::KIND,
    &image_of_client::KIND,
    &path_of_client::KIND,
    &version_conflict::KIND,
    &image_suspect::KIND,
    &user_changes::KIND,
    &variable_ignored::KIND,
    &variable_missing::KIND,
    &variable_suspect::KIND,
    &command_suspect::KIND,
    &migration_repeats::KIND,
    &memory_too_low::KIND,
    &memory_unbounded::KIND,
    &setting_removed::KIND,
    &one_node_only::KIND,
    &stays_behind::KIND,
    &key_ignored::KIND,
    &must_exist::KIND,
    &image_may_have_moved::KIND,
    &content_unknown::KIND,
    &accept_ignored::KIND,
];

#[cfg(test)]
mod tests {
    use expect_test::expect_file;

    use super::*;

    #[test]
    fn the_docs_list_each_kind() {
        const HEAD: &str = "| kind | level | meaning |\n|---|---|---|\n";
        let docs = include_str!("../../../../docs/appendix/findings.md");
        let (before, table) = docs.split_once(HEAD).expect("the page has the table");
        let after = table.find("\n\n").map_or("", |end| &table[end + 1..]);
        let row = |kind: &&Kind| {
            format!("| `{}` | {} | {} |\n", kind.code, kind.level.name(), kind.meaning.join(". "))
        };
        let rows: String = KINDS.iter().map(row).collect();
        expect_file!["../../../../docs/appendix/findings.md"]
            .assert_eq(&format!("{before}{HEAD}{rows}{after}"));
    }
}

use std::collections::BTreeMap;

use proptest::prelude::*;

use super::*;

/// An operation on a map.
#[derive(Clone, Debug)]
enum Change {
    Insert(u16, u8),
    Remove(u16),
    Count(u16),
    PopFirst,
    SplitOff(u16),
    KeepOdd,
    DrainAndRefill,
}

fn changes() -> impl Strategy<Value = Change> {
    prop_oneof![
        8 => (0..600_u16, any::<u8>()).prop_map(|(key, value)| Change::Insert(key, value)),
        4 => (0..600_u16).prop_map(Change::Remove),
        4 => (0..600_u16).prop_map(Change::Count),
        1 => Just(Change::PopFirst),
        1 => (0..600_u16).prop_map(Change::SplitOff),
        1 => Just(Change::KeepOdd),
        1 => Just(Change::DrainAndRefill),
    ]
}

proptest! {
    #[test]
    fn a_sorted_map_behaves_like_a_btree_map(
        start in prop::collection::vec(0..600_u16, 0..500),
        changes in prop::collection::vec(changes(), 0..60),
        bounds in (0..600_u16, 0..600_u16),
    ) {
        let mut map: SortedMap<u16, u8> = start.iter().map(|key| (*key, 0)).collect();
        let mut model: BTreeMap<u16, u8> = start.iter().map(|key| (*key, 0)).collect();
        for change in changes {
            match change {
                Change::Insert(key, value) => prop_assert_eq!(map.insert(key, value), model.insert(key, value)),
                Change::Remove(key) => prop_assert_eq!(map.remove(&key), model.remove(&key)),
                Change::Count(key) => {
                    let (count, expected) = (map.entry(key).or_default(), model.entry(key).or_default());
                    (*count, *expected) = (count.wrapping_add(1), expected.wrapping_add(1));
                }
                Change::PopFirst => prop_assert_eq!(map.pop_first(), model.pop_first()),
                Change::SplitOff(key) => {
                    let (mut behind, expected) = (map.split_off(&key), model.split_off(&key));
                    prop_assert!(behind.iter().eq(&expected) && behind.len() == expected.len());
                    map.append(&mut behind);
                    model.extend(expected);
                }
                Change::DrainAndRefill => {
                    let entries: Vec<_> = map.drain().collect();
                    prop_assert!(map.is_empty() && entries.iter().copied().eq(model.clone()));
                    map.extend(entries);
                }
                Change::KeepOdd => {
                    map.retain(|key, _| key % 2 == 1);
                    model.retain(|key, _| key % 2 == 1);
                }
            }
            prop_assert_eq!(map.len(), model.len());
        }
        prop_assert!(map.iter().eq(&model) && map.iter().rev().eq(model.iter().rev()));
        prop_assert_eq!(format!("{map:?}"), format!("{model:?}"));
        prop_assert_eq!(map.last_key_value(), model.last_key_value());
        let (low, high) = (bounds.0.min(bounds.1), bounds.0.max(bounds.1));
        prop_assert!(map.range(low..high).eq(model.range(low..high)));
        prop_assert!(map.range(low..=high).rev().eq(model.range(low..=high).rev()));
        prop_assert!(map.range(low..).eq(model.range(low..)));
        prop_assert!(map.into_iter().eq(model));
    }
}

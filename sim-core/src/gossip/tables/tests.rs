//! Tests of the tables of single peers.
use super::*;
use crate::model::ObjectId;

/// A record value without content.
#[derive(Clone, Debug)]
struct Nothing;

impl Payload for Nothing {
    fn size_bytes(&self) -> u32 {
        0
    }
}

#[test]
fn new_versions_of_two_records_change_the_sum() {
    let hash = |key, version| {
        let (id, key) = (VersionId::from_index(0), (NetworkId(0), RecordKey(key)));
        TableRecord::new(id, key, (PeerId(10), version), Nothing, false).hash
    };
    for key in 0..256 {
        let sum = |version| hash(key, version).wrapping_add(hash(key + 1, version + 1));
        assert_ne!(sum(224), sum(234), "of the records {key} and {}", key + 1);
    }
}

#[test]
fn a_peer_that_considers_itself_gone_still_announces_its_membership() {
    let (own_id, network) = (PeerId(1), NetworkId(0));
    let (mut here, mut there) = (Tables::<Nothing>::new(own_id), Tables::<Nothing>::new(PeerId(2)));
    let mut effects = PeerEffects::default();
    here.join(SimTime::ZERO, network, &mut effects.versions);
    here.forget(own_id, &mut effects);
    assert!(!here.takes_part(own_id, network) && here.group(network).is_empty());
    for part in here.memberships() {
        there.receive_part(SimTime::ZERO, part, true, &mut effects);
    }
    assert!(there.takes_part(own_id, network));
}

//! Programs read volumes, and the copies that tasks see, as values.
use scenarios::Cluster;
use scenarios::cluster::secs;
use sim_core::model::{DataEvent, DataState, Storage};

#[test]
fn a_renamed_volume_is_another_copy() {
    let mut cluster = Cluster::builder().managers(1).workers(0).start();
    assert_eq!(cluster.docker("volume create first").expect("it is valid"), "first\n");
    cluster.docker("service create --name db --mount source=first,target=/data db").expect("it is valid");
    cluster.run_for(secs(10));
    let task = cluster.volumes().replicas_of("db").next().expect("db has data").task;
    let first = cluster.volumes().copy_at(task, "/data").expect("it has a container");
    assert_eq!((first.storage, &*first.source), (Storage::NamedVolume, "first"));
    assert_eq!(cluster.volumes_on("manager-1")[0].copy, first);
    assert!(cluster.docker("volume rm first").is_err());

    cluster.docker("service update --mount-add source=second,target=/data db").expect("it is valid");
    cluster.run_for(secs(10));
    assert_eq!(cluster.volumes().state_of("db"), Some(DataState::Empty));
    let [note] = cluster.volumes().notes() else { panic!("{:?}", cluster.volumes().notes()) };
    assert!(matches!(&note.fact.event, DataEvent::Empty { left } if left.exists && left.copy == first));
    assert_eq!(cluster.recording().details().count(), 0);
}

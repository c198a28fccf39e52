//! A published port gives each enabled backend one connection before it gives any a second (spec networking 7.1).
use crate::kernel::SortedSet;
use crate::mesh::Mesh;

/// Sends one round of connections through each port of a copy of the mesh.
pub(super) fn check(mesh: &Mesh) -> Result<(), String> {
    let mut copy = None;
    for (protocol, port) in mesh.open_ports() {
        let enabled = mesh.backends_of_port(protocol, port).into_iter().filter(|backend| !backend.disabled);
        let mut left: SortedSet<_> = enabled.map(|backend| backend.address).collect();
        while !left.is_empty() {
            let target = copy.get_or_insert_with(|| mesh.clone()).route_port(protocol, port);
            if !target.is_ok_and(|target| left.remove(&target.address)) {
                return Err(format!("a round of connections to port {port} leaves out {left:?}"));
            }
        }
    }
    Ok(())
}

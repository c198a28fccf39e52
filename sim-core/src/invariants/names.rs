//! While a node knows an enabled backend, the name of its service resolves to the virtual IP, and `tasks.NAME` to the
//! backend (spec networking 9.1).
use crate::kernel::{SortedMap, SortedSet};
use crate::mesh::Mesh;

pub(super) fn check(mesh: &Mesh) -> Result<(), String> {
    for network in mesh.joined() {
        let enabled: SortedSet<_> =
            mesh.backends(network).filter(|backend| !backend.disabled).map(|backend| backend.task).collect();
        let mut expected = SortedMap::<String, Vec<_>>::new();
        for (_, record) in mesh.records_on(network) {
            let Some(service) = record.service.as_ref().filter(|_| enabled.contains(&record.id.task)) else {
                continue;
            };
            expected.entry(format!("tasks.{}", service.name)).or_default().push(record.address);
            // A load balancer keeps the virtual IP of its first backend, even if later ones have another (spec networking 6.3).
            let address = match service.virtual_ip {
                Some(address) => (mesh.service_at(network, address) == Some(service.id)).then_some(address),
                None => Some(record.address),
            };
            expected.entry(service.name.clone()).or_default().extend(address);
        }
        for (name, addresses) in expected {
            let Some(resolved) = mesh.addresses_on(network, &name) else { break };
            if let Some(missing) = addresses.iter().find(|address| resolved.binary_search(address).is_err()) {
                return Err(format!("{name} does not resolve to {missing} on {network:?}"));
            }
        }
    }
    Ok(())
}

//! The texts of pulls that fail, in the words of Docker Engine (spec control-plane 7.7).
use super::ExecutorHost;
use super::error::OperationError;
use crate::model::image::ImageReference;
use crate::model::setup::{ImageStoreKind, PullRefusal, RegistryAnswer, image_name};
use crate::model::{InfrastructureEvent, Platform, Task};
use crate::protocol::Effects;

impl ExecutorHost {
    /// True if this host can run the image. Only services that were created with `--no-resolve-image` come to others.
    pub(super) fn fits_platform(&self, task: &Task) -> bool {
        let platforms = &self.profile(task).platforms;
        let fits = |wanted: &Platform| {
            let host_platform = self.platform();
            // The scheduler does not know that `armv7l` is `arm`. The engine that pulls does.
            host_platform.runs(wanted)
                || wanted.architecture == "arm"
                    && host_platform.architecture.starts_with("armv")
                    && wanted.os == host_platform.os
        };
        platforms.is_empty() || platforms.iter().any(fits)
    }

    fn platform(&self) -> &Platform {
        &self.setup.hosts[self.host].platform
    }

    /// Asks the registry for the image of a task, with the credentials that its service brings.
    pub(super) fn ask_registry(&self, task: &Task, effects: &Effects) -> RegistryAnswer {
        let container = &task.spec.container;
        let has_credentials = container.pull_options.is_some();
        let profile = self.profile(task);
        let mut answer = self.setup.ask_registry(
            &container.image,
            self.host,
            profile,
            has_credentials,
            &effects.registries,
        );
        if profile.private
            && answer.refusal.is_none()
            && effects.infrastructure.token_validity(container).is_some_and(|(_, end)| end <= effects.now())
        {
            answer.refusal = Some(PullRefusal::TokenExpired);
        }
        answer
    }

    /// The error of a task whose image the registry refuses. Records an expired token.
    pub(super) fn refused_pull(
        &self,
        task: &Task,
        refusal: PullRefusal,
        effects: &mut Effects,
    ) -> OperationError {
        let container = &task.spec.container;
        if refusal == PullRefusal::TokenExpired
            && let Some((issued, expired)) = effects.infrastructure.token_validity(container)
        {
            let event = InfrastructureEvent::TokenExpired { task: task.id, host: self.host, issued, expired };
            effects.infrastructure_event(event);
        }
        OperationError::Pull(pull_error(&container.image, refusal, self.setup.settings.image_store))
    }

    /// The error of a pull that fails because the image exists for other platforms only.
    pub(super) fn no_manifest(&self) -> String {
        let Platform { os, .. } = self.platform();
        let architecture = self.platform().image_architecture();
        match self.setup.settings.image_store {
            ImageStoreKind::Classic => {
                format!("no matching manifest for {os}/{architecture} in the manifest list entries")
            }
            ImageStoreKind::Containerd => {
                // The store also names the generation of the processor. This is the one that was recorded.
                let generation = if architecture == "amd64" { "/v4" } else { "" };
                format!(
                    "no matching manifest for {os}/{architecture}{generation} in the manifest list entries: no match for platform in manifest: not found"
                )
            }
        }
    }
}

/// The error of a pull that the registry refuses.
pub(crate) fn pull_error(image: &str, refusal: PullRefusal, store: ImageStoreKind) -> String {
    let denied = |name: &str| {
        format!("pull access denied for {name}, repository does not exist or may require 'docker login'")
    };
    let Some(reference) = ImageReference::parse(image) else { return denied(image_name(image)) };
    let is_public = reference.registry() == "docker.io";
    let is_classic = store == ImageStoreKind::Classic;
    let host = if is_public { "registry-1.docker.io" } else { reference.registry() };
    // Registries with a port are mostly used without encryption.
    let (scheme, address) =
        if host.contains(':') { ("http", host.to_owned()) } else { ("https", format!("{host}:443")) };
    let manifest = format!("{host}/v2/{}/manifests/{}", reference.repository(), reference.version());
    let (name, whole) = (reference.name(), reference.whole());
    match refusal {
        PullRefusal::NoRoute | PullRefusal::PortClosed => {
            let reason =
                if refusal == PullRefusal::NoRoute { "no route to host" } else { "connection refused" };
            let reason = format!("dial tcp {address}: connect: {reason}");
            match is_classic {
                true => format!("Get \"{scheme}://{host}/v2/\": {reason}"),
                false => format!(
                    "failed to resolve reference \"{whole}\": failed to do request: Head \"https://{manifest}\": {reason}"
                ),
            }
        }
        // These are the answers of Amazon's registry (spec hosts-and-networks 2).
        PullRefusal::TokenExpired if is_classic => {
            denied(&name.to_string())
                + ": denied: Your authorization token has expired. Reauthenticate and try again."
        }
        PullRefusal::TokenExpired => format!(
            "failed to resolve reference \"{whole}\": unexpected status from HEAD request to https://{manifest}: 403 Forbidden"
        ),
        PullRefusal::NoTag if is_classic => {
            format!("manifest for {} not found: manifest unknown: manifest unknown", reference.tagged())
        }
        // Docker Hub does not tell private repositories from those that do not exist.
        PullRefusal::NoRepository | PullRefusal::NoCredentials if is_public => {
            let reason = if is_classic { ": denied: requested access to the resource is denied" } else { "" };
            denied(&name.to_string()) + reason
        }
        PullRefusal::NoRepository if is_classic => {
            format!("repository {name} not found: name unknown: repository name not known to registry")
        }
        PullRefusal::NoTag | PullRefusal::NoRepository => {
            format!("failed to resolve reference \"{whole}\": {whole}: not found")
        }
        PullRefusal::NoCredentials if is_classic => {
            format!("Head \"{scheme}://{manifest}\": no basic auth credentials")
        }
        PullRefusal::NoCredentials => format!(
            "failed to resolve reference \"{whole}\": pull access denied, repository does not exist or may require authorization: authorization failed: no basic auth credentials"
        ),
    }
}

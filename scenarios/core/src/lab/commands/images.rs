//! Remarks on what the simulator assumes of the images that a command names.
use sim_core::client::full_command;
use sim_core::internal::created_services;
use sim_core::model::DockerCommand;
use sim_core::model::command::{ServiceCommand, SpecChange};
use sim_core::model::setup::image_name;

use super::super::job::Job;

/// The tags without a digit that well-known images have.
const USUAL_TAGS: [&str; 7] = ["", "latest", "alpine", "stable", "mainline", "slim", "lts"];

impl Job<'_> {
    pub(super) fn note_images(&mut self, command: &DockerCommand) {
        for container in created_services(command).iter().map(|create| &create.spec.task.container) {
            if self.view().setup().images.ends_at_once(container) {
                self.note("shell-ends-at-once", &[("image", &container.image)]);
            }
            self.note_unknown_image(&container.image);
        }
        if let DockerCommand::Service(ServiceCommand::Update { changes, .. }) = command {
            for change in changes {
                if let SpecChange::Image(image) = change {
                    self.note_unknown_image(image);
                }
            }
        }
    }

    /// Notes an image that may be misspelt: neither the scenario lists it, nor is it a well-known one with a usual tag.
    fn note_unknown_image(&mut self, image: &str) {
        let name = image_name(image);
        let is_listed = self.view().setup().images.listed.keys().any(|listed| image_name(listed) == name);
        let tag = image[name.len()..].trim_start_matches(':');
        let is_usual = tag.contains(|c: char| c.is_ascii_digit()) || USUAL_TAGS.contains(&tag);
        if !(is_listed || is_usual && !full_command(image, &[], &[]).is_empty()) {
            self.note("shell-assumed-image", &[("image", image)]);
        }
    }
}

//! A pod template with its details.

use std::ops::Deref;

use crate::details::{Container, ContainerRole, CpuBasis, PodDetails};
use crate::spec::{ImageBehavior, PodTemplate, next_image, split_image};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Template {
    pub base: PodTemplate,
    /// It always lists the application's container, with the same image as `base`.
    pub details: PodDetails,
}

impl Deref for Template {
    type Target = PodTemplate;

    fn deref(&self) -> &PodTemplate {
        &self.base
    }
}

impl Template {
    pub fn new(workload: &str, base: &PodTemplate, details: &PodDetails) -> Self {
        let mut details = details.clone();
        if details.containers.is_empty() {
            details.containers.push(Container {
                name: workload.to_owned(),
                image: base.image.clone(),
                cpu_request: Some(base.cpu_request),
                role: ContainerRole::Application,
            });
        }
        Self { base: base.clone(), details }
    }

    /// Returns the containers that keep running, which excludes init containers.
    pub fn running_containers(&self) -> impl Iterator<Item = &Container> {
        self.details.containers.iter().filter(|container| container.role != ContainerRole::Init)
    }

    /// Returns the images of the running containers, separated by commas.
    pub fn images(&self) -> String {
        self.running_containers().map(|container| container.image.as_str()).collect::<Vec<_>>().join(",")
    }

    /// Returns the containers whose image differs from that of the container with the same name in `other`.
    fn changed_containers<'a>(&'a self, other: &'a Self) -> impl Iterator<Item = &'a Container> {
        let is_kept = |new: &Container| {
            other.details.containers.iter().any(|old| old.name == new.name && old.image == new.image)
        };
        self.details.containers.iter().filter(move |container| !is_kept(container))
    }

    /// Names the images that a rollout from `previous` changes, or else all that keep running. Registries and digests
    /// are left out.
    pub fn image_label(&self, previous: Option<&Self>) -> String {
        let mut containers: Vec<&Container> =
            previous.into_iter().flat_map(|previous| self.changed_containers(previous)).collect();
        if containers.is_empty() {
            containers.extend(self.running_containers());
        }
        let names =
            containers.iter().filter_map(|container| container.image.split('@').next()?.rsplit('/').next());
        names.collect::<Vec<_>>().join(", ")
    }

    /// Returns the application's tag, followed by that of each other container whose image differs in one of `others`.
    pub fn tags<'a>(&'a self, others: &[&'a Self]) -> Vec<&'a str> {
        let varies = |container: &&Container| {
            let is_changed =
                |other: &&Self| self.changed_containers(other).any(|changed| changed == *container);
            container.role != ContainerRole::Application && others.iter().any(is_changed)
        };
        let images = self.details.containers.iter().filter(varies).map(|container| &container.image);
        [&self.image].into_iter().chain(images).map(|image| split_image(image).1).collect()
    }

    /// Returns the first image that has this behavior. One bad image keeps the whole pod from becoming ready.
    pub fn image_that(&self, behavior: ImageBehavior) -> Option<&str> {
        let mut images = self.details.containers.iter().map(|container| container.image.as_str());
        images.find(|image| ImageBehavior::of(image) == behavior)
    }

    /// Sets the image of the named container, of all for `*`, or of the application for an empty name. An empty
    /// image means the next version. Returns false if there is no such container.
    pub fn set_image(&mut self, name: &str, image: &str) -> bool {
        let mut is_found = false;
        for container in &mut self.details.containers {
            let is_application = container.role == ContainerRole::Application;
            if name == "*" || name == container.name || name.is_empty() && is_application {
                is_found = true;
                container.image =
                    if image.is_empty() { next_image(&container.image) } else { image.to_owned() };
                if is_application {
                    self.base.image.clone_from(&container.image);
                }
            }
        }
        is_found
    }

    /// Returns the millicores that an autoscaler counts as 100%, or 0 if a request that it needs is missing.
    pub fn cpu_basis(&self, basis: &CpuBasis) -> u32 {
        let mut containers = self.running_containers();
        let request = match basis {
            CpuBasis::Pod => {
                containers.try_fold(0_u32, |sum, container| Some(sum.saturating_add(container.cpu_request?)))
            }
            CpuBasis::Container(name) => containers
                .find(|container| container.name == *name)
                .and_then(|container| container.cpu_request),
            CpuBasis::Millicores(millicores) => Some(*millicores),
        };
        request.unwrap_or(0)
    }
}

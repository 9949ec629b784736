//! Container images, whose tags stand in for their contents.

/// A container's behavior at startup. No real image is run, so the image's tag decides.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum ImageBehavior {
    /// It serves requests.
    Works,
    /// It exits during startup (`CrashLoopBackOff`). The tag ends in `bad` or `broken`.
    Crashes,
    /// It cannot be pulled (`ImagePullBackOff`). The tag ends in `missing`.
    Missing,
}

impl ImageBehavior {
    /// Returns the behavior of an image such as `web:v2-broken`.
    pub(crate) fn of(image: &str) -> Self {
        match split_image(image).1.rsplit(['-', '.', '_']).next() {
            Some("bad" | "broken") => Self::Crashes,
            Some("missing") => Self::Missing,
            _ => Self::Works,
        }
    }
}

/// Splits an image into its repository and its tag, which defaults to `latest`. A digest is dropped.
pub(crate) fn split_image(image: &str) -> (&str, &str) {
    let image = image.split('@').next().unwrap_or(image);
    image.rsplit_once(':').filter(|(_, tag)| !tag.contains('/')).unwrap_or((image, "latest"))
}

/// Returns the next version of an image: `web:v2` after `web:v1`, or `nginx:1.28` after `nginx:1.27-alpine`.
pub fn next_image(image: &str) -> String {
    let (repository, tag) = split_image(image);
    let (version, variant) = tag.split_at(tag.find('-').unwrap_or(tag.len()));
    // A variant such as `-alpine` stays, unless it marks the image as faulty.
    let variant = if ImageBehavior::of(image) == ImageBehavior::Works { variant } else { "" };
    let prefix = version.trim_end_matches(|c: char| c.is_ascii_digit());
    match version[prefix.len()..].parse::<u32>() {
        Ok(number) => format!("{repository}:{prefix}{}{variant}", u64::from(number) + 1),
        Err(_) => format!("{repository}:v2"),
    }
}

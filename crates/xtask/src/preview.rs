//! Generates the metadata that chat apps and search engines use to preview a link: Open Graph tags, a Twitter
//! card type and the canonical URL.

use crate::Result;
use crate::html::escape;

/// The preview image of the entry page, and of any page without an image of its own.
pub const DEFAULT_IMAGE: &str = "static/picture.png";

/// The preview of one page. The fields are plain text, and are escaped on output.
pub struct Preview<'a> {
    pub title: &'a str,
    pub description: &'a str,
    /// The page's path relative to the site root, such as `scenario/no-quorum/`. Empty for the entry page.
    pub path: &'a str,
    /// The image's path relative to the site root.
    pub image: &'a str,
}

impl Preview<'_> {
    /// Returns the tags for the page's `<head>`. The image and the canonical URL must be absolute, so they
    /// are omitted if `site_url` is unknown.
    pub fn head_tags(&self, site_url: Option<&str>) -> String {
        let card_type = if site_url.is_some() { "summary_large_image" } else { "summary" };
        let mut tags = vec![
            meta_tag("property", "og:type", "website"),
            meta_tag("property", "og:site_name", "netsplit"),
            meta_tag("property", "og:title", self.title),
            meta_tag("property", "og:description", self.description),
            meta_tag("name", "twitter:card", card_type),
        ];
        if let Some(site_url) = site_url {
            let page_url = format!("{site_url}{}", self.path);
            tags.push(meta_tag("property", "og:url", &page_url));
            tags.push(meta_tag("property", "og:image", &format!("{site_url}{}", self.image)));
            tags.push(format!("<link rel=\"canonical\" href=\"{}\" />", escape(&page_url)));
        }
        tags.concat()
    }
}

/// Formats a `<meta>` tag, followed by a line break and the indentation of the next tag.
fn meta_tag(key_attribute: &str, key: &str, content: &str) -> String {
    format!("<meta {key_attribute}=\"{key}\" content=\"{}\" />\n    ", escape(content))
}

/// Validates the value of `--url`, and returns it with exactly one trailing slash.
pub fn parse_site_url(url: &str) -> Result<String> {
    let after_scheme = url.strip_prefix("https://").or_else(|| url.strip_prefix("http://"));
    let is_valid = after_scheme
        .is_some_and(|rest| !rest.is_empty() && !rest.starts_with('/') && !rest.contains(['?', '#', ' ']));
    if !is_valid {
        return Err(format!(
            "--url must be an absolute URL (https://…) with no query or fragment, not `{url}`"
        ));
    }
    Ok(format!("{}/", url.trim_end_matches('/')))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn site_url_must_be_absolute() {
        assert_eq!(parse_site_url("https://a.example/b").unwrap(), "https://a.example/b/");
        assert_eq!(parse_site_url("http://localhost:8080/").unwrap(), "http://localhost:8080/");
        for invalid in ["", "a.example", "https://", "/b", "https://a.example/?x", "javascript:x"] {
            assert!(parse_site_url(invalid).is_err(), "{invalid}");
        }
    }

    #[test]
    fn tags_are_escaped_and_use_absolute_urls() {
        let preview = Preview { title: "\"><script>", description: "a & b", path: "x/", image: "x.png" };
        let tags = preview.head_tags(Some("https://a.example/"));
        assert!(tags.contains("content=\"&quot;&gt;&lt;script&gt;\""));
        assert!(tags.contains("content=\"a &amp; b\""));
        assert!(tags.contains("<link rel=\"canonical\" href=\"https://a.example/x/\" />"));
        assert!(tags.contains("property=\"og:image\" content=\"https://a.example/x.png\""));
        assert!(!preview.head_tags(None).contains("og:image"));
    }
}

//! HTML helpers for the generated pages: Trunk's tags, the content security policy and escaping.
//!
//! `web/index.html` declares its assets in `<link data-trunk …>` tags, so that both the Trunk bundler and
//! xtask can build it. xtask's output must work under any path on any static host, and under a strict policy.
//! It therefore has no root-relative URLs and no inline scripts or styles.

use crate::Result;

/// The content security policy of every page. It forbids inline code and `eval`, but allows WebAssembly.
///
/// Data may come from any origin, because `?src=` loads a scenario from a URL. Scripts and images only come
/// from the site itself, but `'self'` is not enough for them: in a sandboxed frame, it matches nothing in
/// WebKit (bug 316847). The site's origin is unknown at build time, so the policy allows `http:` and
/// `https:`.
const POLICY: &str = "default-src 'self' http: https:; script-src 'self' http: https: 'wasm-unsafe-eval'; \
    img-src 'self' http: https: data: blob:; object-src 'none'; base-uri 'none'; form-action 'none'";

/// A parsed `<link data-trunk …>` tag. Paths are relative to `web/`.
#[derive(Debug, PartialEq, Eq)]
pub enum TrunkLink {
    /// The Rust application.
    Rust,
    /// A style sheet.
    Css(String),
    /// The site's icon.
    Icon(String),
    /// A file to copy unchanged.
    CopyFile(String),
    /// A file whose content replaces the tag.
    Inline(String),
}

/// Replaces each Trunk tag in `source` with the HTML that `replacement` returns, then calls [`finalize`].
pub fn replace_trunk_links(
    source: &str,
    mut replacement: impl FnMut(TrunkLink) -> Result<String>,
) -> Result<String> {
    let mut page = String::with_capacity(source.len() + 1024);
    let mut rest = source;
    while let Some(start) = rest.find("<link data-trunk") {
        let length = rest[start..].find('>').ok_or("web/index.html: unclosed <link data-trunk> tag")? + 1;
        let tag = &rest[start..start + length];
        page.push_str(&rest[..start]);
        page.push_str(&replacement(parse_trunk_link(tag)?)?);
        rest = &rest[start + length..];
    }
    page.push_str(rest);
    finalize(&page)
}

/// Adds the content security policy to a page and removes its blank lines. Fails if the page has inline code
/// or a root-relative URL.
pub fn finalize(page: &str) -> Result<String> {
    const CHARSET_TAG: &str = "<meta charset=\"utf-8\" />";
    let (before, after) = page.split_once(CHARSET_TAG).ok_or("a page has no charset declaration")?;
    let policy_tag = format!("\n    <meta http-equiv=\"Content-Security-Policy\" content=\"{POLICY}\" />");
    let page = [before, CHARSET_TAG, &policy_tag, after].concat();
    validate(&page)?;
    Ok(page.lines().filter(|line| !line.trim().is_empty()).collect::<Vec<_>>().join("\n") + "\n")
}

/// Returns the content of a page's `<meta name="description">` tag.
pub fn meta_description(page: &str) -> Option<String> {
    let start = page.find("<meta name=\"description\"")?;
    attribute(page[start..].split('>').next()?, "content")
}

/// Escapes text for use in an HTML element or in a quoted attribute.
pub fn escape(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    pulldown_cmark_escape::escape_html(&mut escaped, text).expect("writing to a string cannot fail");
    escaped
}

fn parse_trunk_link(tag: &str) -> Result<TrunkLink> {
    let href = || attribute(tag, "href").ok_or_else(|| format!("web/index.html: no href in {tag}"));
    match attribute(tag, "rel").as_deref() {
        Some("rust") => Ok(TrunkLink::Rust),
        Some("css") => href().map(TrunkLink::Css),
        Some("icon") => href().map(TrunkLink::Icon),
        Some("copy-file") => href().map(TrunkLink::CopyFile),
        Some("inline") => href().map(TrunkLink::Inline),
        _ => Err(format!("web/index.html: `cargo xtask build` does not support {tag}")),
    }
}

/// Returns the value of a double-quoted attribute.
fn attribute(tag: &str, name: &str) -> Option<String> {
    let (_, after_quote) = tag.split_once(&format!(" {name}=\""))?;
    let (value, _) = after_quote.split_once('"')?;
    Some(value.to_owned())
}

/// Rejects markup that would fail silently once the page is deployed.
fn validate(page: &str) -> Result {
    let has_inline_script = page.match_indices("<script").any(|(start, _)| {
        let tag = page[start..].split('>').next().unwrap_or_default();
        !tag.contains(" src=")
    });
    if has_inline_script || page.contains("<style") || page.contains(" style=\"") {
        return Err("a page has an inline script or style, which the content security policy blocks".into());
    }
    for root_relative in ["href=\"/", "src=\"/"] {
        if page.contains(root_relative) {
            return Err(format!("a page has {root_relative}…\", which breaks if the site is in a subfolder"));
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    const HEAD: &str = "<head><meta charset=\"utf-8\" />";

    #[test]
    fn trunk_links_are_replaced_and_the_policy_is_added() {
        let source = format!("{HEAD}<link data-trunk rel=\"css\" href=\"a.css\" /><p>x</p>");
        let mut links = Vec::new();
        let page = replace_trunk_links(&source, |link| {
            links.push(link);
            Ok("<link rel=\"stylesheet\" href=\"a.css\" />".into())
        })
        .unwrap();
        assert_eq!(links, [TrunkLink::Css("a.css".into())]);
        assert!(page.contains("Content-Security-Policy") && page.contains("<p>x</p>"));
        assert!(!page.contains("data-trunk"));
    }

    #[test]
    fn inline_code_and_root_relative_urls_are_rejected() {
        let build = |markup: &str| replace_trunk_links(&format!("{HEAD}{markup}"), |_| Ok(String::new()));
        for invalid in
            ["<script>x()</script>", "<p style=\"color:red\">", "<style>p{}</style>", "<a href=\"/x\">"]
        {
            assert!(build(invalid).is_err(), "{invalid}");
        }
        assert!(build("<script src=\"a.js\"></script>").is_ok());
    }
}

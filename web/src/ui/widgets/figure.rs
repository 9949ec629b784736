//! Shows a live figure. `web/figure/app.js` defines the element, which runs its figure in [`crate::figure`].

use super::dom::{El, el};
use crate::ui::browser;

/// Renders the figure with this YAML or JSON text. It starts again whenever the text changes.
pub fn figure(source: &str) -> El {
    load_script("figure", "figure-app.js");
    el("netsplit-figure").attr("source", source.to_owned())
}

/// Renders a scorecard's table from its JSON. `web/scorecard/index.js` defines the element, which contains figures.
pub fn scorecard(table: &String) -> El {
    load_script("figure", "figure-app.js");
    load_script("scorecard", "scorecard.js");
    el("netsplit-scorecard").attr("table", table)
}

/// Adds a script to the page, unless it is there already. `key` is its name in `web/boot.js`.
fn load_script(key: &str, file_name: &str) -> Option<()> {
    let id = format!("{key}-script");
    if browser::element_exists(&format!("#{id}")) {
        return None;
    }
    let (document, url) = (browser::document(), browser::asset_url(key, file_name));
    let script = document.create_element("script").ok()?;
    for (name, value) in [("id", id.as_str()), ("type", "module"), ("src", &url)] {
        script.set_attribute(name, value).ok()?;
    }
    document.body()?.append_child(&script).ok().map(drop)
}

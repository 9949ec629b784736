//! Shows a live figure. `web/figure/app.js` defines the element, which runs its figure in [`crate::figure`].

use super::dom::{El, el};
use crate::ui::browser;

/// Renders the figure with this YAML or JSON text. It starts again whenever the text changes.
pub fn figure(source: &str) -> El {
    if !browser::element_exists("#figure-script") {
        load_script();
    }
    el("netsplit-figure").attr("source", source.to_owned())
}

fn load_script() -> Option<()> {
    let (document, url) = (browser::document(), browser::asset_url("figure", "figure-app.js"));
    let script = document.create_element("script").ok()?;
    for (name, value) in [("id", "figure-script"), ("type", "module"), ("src", &url)] {
        script.set_attribute(name, value).ok()?;
    }
    document.body()?.append_child(&script).ok().map(drop)
}

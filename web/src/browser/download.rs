//! Copying to the clipboard and saving files.

use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::*;
use web_sys::{HtmlCanvasElement, HtmlElement};

use super::canvas::resize_canvas;
use super::fetch::on_settled;
use super::{document, window};

/// Copies text to the clipboard, and calls `done` with whether that succeeded.
pub fn copy_to_clipboard(text: &str, done: impl FnOnce(bool) + 'static) {
    let clipboard = js_sys::Reflect::get(&window().navigator(), &"clipboard".into());
    // Browsers leave `navigator.clipboard` undefined on pages that are not served securely.
    if clipboard.is_ok_and(|value| value.is_undefined()) {
        return done(false);
    }
    let promise = window().navigator().clipboard().write_text(text);
    on_settled(promise.as_ref(), move |value| done(value.is_some()));
}

/// Downloads `text` as a file. Returns whether the download started.
pub fn download_text(text: &str, file_name: &str, media_type: &str) -> bool {
    let parts = js_sys::Array::of1(&text.into());
    let options = web_sys::BlobPropertyBag::new();
    options.set_type(media_type);
    let Ok(blob) = web_sys::Blob::new_with_str_sequence_and_options(&parts, &options) else { return false };
    save_blob(&blob, file_name)
}

#[wasm_bindgen]
extern "C" {
    /// Returns a promise of a `Blob` with the app as a single HTML file. Only the `boot.js` loader defines
    /// it.
    #[wasm_bindgen(js_name = netsplitPage, catch)]
    fn build_standalone_page(link: &str, systems: &str, gallery_id: &str) -> Result<JsValue, JsValue>;
}

/// The contents of a standalone HTML file.
pub struct StandaloneContents<'a> {
    /// The fragment of the run's link.
    pub link: &'a str,
    /// The systems to include, separated by spaces.
    pub systems: &'a str,
    /// The gallery scenario whose translations to include, or an empty string.
    pub gallery_id: &'a str,
}

/// Downloads a standalone HTML file. Calls `done` with whether that succeeded.
pub fn download_page(
    contents: &StandaloneContents<'_>,
    file_name: &'static str,
    done: impl FnOnce(bool) + 'static,
) {
    let Ok(promise) = build_standalone_page(contents.link, contents.systems, contents.gallery_id) else {
        return done(false);
    };
    on_settled(&promise, move |blob| {
        let blob = blob.and_then(|blob| blob.dyn_into::<web_sys::Blob>().ok());
        done(blob.is_some_and(|blob| save_blob(&blob, file_name)));
    });
}

/// Downloads the stacked canvases as one PNG with this background color. Returns whether the export started.
pub fn download_png(layers: &[HtmlCanvasElement], background: &str, file_name: &'static str) -> bool {
    let canvas = document()
        .create_element("canvas")
        .ok()
        .and_then(|canvas| canvas.dyn_into::<HtmlCanvasElement>().ok());
    let (Some(composite), Some(first)) = (canvas, layers.first()) else { return false };
    let (width, height) = (f64::from(first.width()), f64::from(first.height()));
    let Some(context) = resize_canvas(&composite, (width, height), 1.0).filter(|_| width * height > 0.0)
    else {
        return false;
    };
    context.set_fill_style_str(background);
    context.fill_rect(0.0, 0.0, width, height);
    for layer in layers {
        if context.draw_image_with_html_canvas_element(layer, 0.0, 0.0).is_err() {
            return false;
        }
    }
    let on_blob = Closure::once_into_js(move |blob: JsValue| {
        if let Ok(blob) = blob.dyn_into::<web_sys::Blob>() {
            save_blob(&blob, file_name);
        }
    });
    composite.to_blob(on_blob.unchecked_ref()).is_ok()
}

/// Downloads a blob by clicking a temporary link. Returns whether the download started.
fn save_blob(blob: &web_sys::Blob, file_name: &str) -> bool {
    let Ok(url) = web_sys::Url::create_object_url_with_blob(blob) else { return false };
    let link = document().create_element("a").ok().and_then(|link| link.dyn_into::<HtmlElement>().ok());
    if let Some(link) = &link {
        let _ = link.set_attribute("href", &url);
        let _ = link.set_attribute("download", file_name);
        link.click();
    }
    let _ = web_sys::Url::revoke_object_url(&url);
    link.is_some()
}

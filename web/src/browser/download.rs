//! Copying to the clipboard and saving files.

use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::*;
use web_sys::{HtmlCanvasElement, HtmlElement};

use super::canvas::resize_canvas;
use super::fetch::on_settled;
use super::{document, window};

/// Copies text; `done` hears whether it worked.
pub fn copy_to_clipboard(text: &str, done: impl FnOnce(bool) + 'static) {
    let clipboard = js_sys::Reflect::get(&window().navigator(), &"clipboard".into());
    if clipboard.is_ok_and(|value| value.is_undefined()) {
        return done(false);
    }
    let promise = window().navigator().clipboard().write_text(text);
    on_settled(promise.as_ref(), move |value| done(value.is_some()));
}

/// Hands a text to the person as a file; false where that is not possible.
pub fn download_text(text: &str, name: &str, media: &str) -> bool {
    let parts = js_sys::Array::of1(&text.into());
    let kind = web_sys::BlobPropertyBag::new();
    kind.set_type(media);
    let Ok(blob) = web_sys::Blob::new_with_str_sequence_and_options(&parts, &kind) else { return false };
    save_blob(&blob, name)
}

#[wasm_bindgen]
extern "C" {
    /// The page as one file (a promise of a `Blob`), from `boot.js`; other loaders have none.
    #[wasm_bindgen(js_name = netsplitPage, catch)]
    fn page(run: &str) -> Result<JsValue, JsValue>;
}

/// Hands a run, given as the end of its link, to the person as a page that needs nothing else; `done` hears whether it
/// worked.
pub fn download_page(run: &str, name: &'static str, done: impl FnOnce(bool) + 'static) {
    let Ok(made) = page(run) else { return done(false) };
    on_settled(&made, move |blob| {
        let blob = blob.and_then(|blob| blob.dyn_into::<web_sys::Blob>().ok());
        done(blob.is_some_and(|blob| save_blob(&blob, name)));
    });
}

/// Hands canvases, one over the other on this ground, to the person as a picture; false where that is not possible.
pub fn download_png(layers: &[HtmlCanvasElement], ground: &str, name: &'static str) -> bool {
    let made =
        document().create_element("canvas").ok().and_then(|made| made.dyn_into::<HtmlCanvasElement>().ok());
    let (Some(whole), Some(first)) = (made, layers.first()) else { return false };
    let (width, height) = (f64::from(first.width()), f64::from(first.height()));
    let Some(context) = resize_canvas(&whole, (width, height), 1.0).filter(|_| width * height > 0.0) else {
        return false;
    };
    context.set_fill_style_str(ground);
    context.fill_rect(0.0, 0.0, width, height);
    for layer in layers {
        if context.draw_image_with_html_canvas_element(layer, 0.0, 0.0).is_err() {
            return false;
        }
    }
    let done = Closure::once_into_js(move |blob: JsValue| {
        if let Ok(blob) = blob.dyn_into::<web_sys::Blob>() {
            save_blob(&blob, name);
        }
    });
    whole.to_blob(done.unchecked_ref()).is_ok()
}

/// Hands data to the person as a file; false where that is not possible.
fn save_blob(blob: &web_sys::Blob, name: &str) -> bool {
    let Ok(address) = web_sys::Url::create_object_url_with_blob(blob) else { return false };
    let link = document().create_element("a").ok().and_then(|link| link.dyn_into::<HtmlElement>().ok());
    if let Some(link) = &link {
        let _ = link.set_attribute("href", &address);
        let _ = link.set_attribute("download", name);
        link.click();
    }
    let _ = web_sys::Url::revoke_object_url(&address);
    link.is_some()
}

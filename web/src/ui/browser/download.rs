//! Copying to the clipboard and saving files.

use netsplit_lab::stage::Size;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::*;
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement, HtmlElement};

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

/// A file that is written in pieces. The browser stores them, outside the memory of WebAssembly.
#[derive(Default)]
pub struct TextFile {
    pieces: js_sys::Array,
}

impl TextFile {
    pub fn append(&self, text: &str) {
        let text = js_sys::Array::of1(&js_sys::Uint8Array::from(text.as_bytes()));
        self.pieces.push(&web_sys::Blob::new_with_u8_array_sequence(&text).unwrap_throw());
    }

    /// Returns whether the download started.
    pub fn download(&self, file_name: &str, media_type: &str) -> bool {
        let options = web_sys::BlobPropertyBag::new();
        options.set_type(media_type);
        let blob = web_sys::Blob::new_with_blob_sequence_and_options(&self.pieces, &options);
        blob.is_ok_and(|blob| save_blob(&blob, file_name))
    }
}

/// Downloads `text` as a file. Returns whether the download started.
pub fn download_text(text: &str, file_name: &str, media_type: &str) -> bool {
    let file = TextFile::default();
    file.append(text);
    file.download(file_name, media_type)
}

/// Downloads a binary file. Returns whether the download started.
pub fn download_bytes(bytes: &[u8], file_name: &str) -> bool {
    let parts = js_sys::Array::of1(&js_sys::Uint8Array::from(bytes));
    web_sys::Blob::new_with_u8_array_sequence(&parts).is_ok_and(|blob| save_blob(&blob, file_name))
}

#[wasm_bindgen]
extern "C" {
    /// Returns a promise of a `Blob` with the app as a single HTML file. Only the `boot.js` loader defines
    /// it.
    #[wasm_bindgen(js_name = netsplitPage, catch)]
    fn build_standalone_page(link: &str, systems: &str, gallery_id: &str) -> Result<JsValue, JsValue>;

    /// Loads and opens the dialog of `web/offline.js`. Returns a promise.
    #[wasm_bindgen(js_name = netsplitOffline)]
    pub fn open_offline_dialog() -> JsValue;
}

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
    file_name: String,
    done: impl FnOnce(bool) + 'static,
) {
    let Ok(promise) = build_standalone_page(contents.link, contents.systems, contents.gallery_id) else {
        return done(false);
    };
    on_settled(&promise, move |blob| {
        let blob = blob.and_then(|blob| blob.dyn_into::<web_sys::Blob>().ok());
        done(blob.is_some_and(|blob| save_blob(&blob, &file_name)));
    });
}

#[wasm_bindgen]
extern "C" {
    type Image;

    #[wasm_bindgen(constructor)]
    fn new() -> Image;
    #[wasm_bindgen(method, setter)]
    fn set_src(this: &Image, url: &str);
    #[wasm_bindgen(method)]
    fn decode(this: &Image) -> JsValue;

    /// A canvas's 2D context.
    type Painter;

    #[wasm_bindgen(method, js_name = drawImage)]
    fn draw_image(this: &Painter, image: &Image, x: f64, y: f64, width: f64, height: f64);
}

fn new_canvas(size: (f64, f64), ratio: f64) -> Option<(HtmlCanvasElement, CanvasRenderingContext2d)> {
    let canvas = document().create_element("canvas").ok()?.dyn_into().ok()?;
    let context = resize_canvas(&canvas, size, ratio).filter(|_| size.0 * size.1 > 0.0)?;
    Some((canvas, context))
}

/// Downloads a canvas as a PNG with this background color. Returns whether the export started.
pub fn download_png(source: &HtmlCanvasElement, background: &str, file_name: &str) -> bool {
    let (width, height) = (f64::from(source.width()), f64::from(source.height()));
    let Some((canvas, context)) = new_canvas((width, height), 1.0) else { return false };
    context.set_fill_style_str(background);
    context.fill_rect(0.0, 0.0, width, height);
    context.draw_image_with_html_canvas_element(source, 0.0, 0.0).is_ok()
        && save_canvas(&canvas, file_name.to_owned())
}

/// Downloads an SVG document as a PNG with `ratio` pixels per unit of `size`. Returns whether the export started.
pub fn download_svg_as_png(svg: &str, size: Size, ratio: f64, file_name: &str) -> bool {
    let Some((canvas, context)) = new_canvas((size.width, size.height), ratio) else { return false };
    let (image, file_name) = (Image::new(), file_name.to_owned());
    image.set_src(&format!(
        "data:image/svg+xml;charset=utf-8,{}",
        String::from(js_sys::encode_uri_component(svg))
    ));
    on_settled(&image.decode(), move |decoded| {
        if decoded.is_some() {
            context.unchecked_into::<Painter>().draw_image(&image, 0.0, 0.0, size.width, size.height);
            save_canvas(&canvas, file_name);
        }
    });
    true
}

fn save_canvas(canvas: &HtmlCanvasElement, file_name: String) -> bool {
    let on_blob = Closure::once_into_js(move |blob: JsValue| {
        if let Ok(blob) = blob.dyn_into::<web_sys::Blob>() {
            save_blob(&blob, &file_name);
        }
    });
    canvas.to_blob(on_blob.unchecked_ref()).is_ok()
}

/// Downloads a blob by clicking a temporary link. Returns whether the download started.
pub fn save_blob(blob: &web_sys::Blob, file_name: &str) -> bool {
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

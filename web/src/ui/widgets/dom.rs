//! A builder for virtual DOM elements: `el("button").class("btn").emit_on_click(dispatch, UiMsg::Undo)`.
//!
//! Yew's `html!` macro expands to a lot of code for every element, which adds to the download. This builder
//! produces the same nodes with one call per attribute or child. As with `html!`, an absent child becomes an
//! empty list, so its siblings keep their positions and their DOM nodes.

use std::cell::RefCell;
use std::rc::Rc;

use netsplit_lab::stage::bidi::is_right_to_left;
use wasm_bindgen::JsValue;
use yew::html::{
    onblur, onchange, onclick, onfocus, oninput, onkeydown, onpointercancel, onpointerdown, onpointermove,
    onpointerout, onpointerup,
};
use yew::prelude::*;
use yew::virtual_dom::{AttributeOrProperty, Attributes, Key, Listener, VList, VTag, VText};

use super::controls;

const REMOVES_ENTRY_ATTRIBUTE: &str = "data-removes-entry";

/// An element under construction, or a fragment if its tag is empty.
#[must_use]
pub struct El(Box<Parts>);

struct Parts {
    tag: &'static str,
    /// The attributes' names. `values` has each one's value at the same index, or `None` if it is absent.
    names: Vec<&'static str>,
    values: Vec<Option<AttributeOrProperty>>,
    listeners: Vec<Option<Rc<dyn Listener>>>,
    children: Vec<Html>,
    /// A form field's value.
    value: Option<AttrValue>,
    key: Option<Key>,
    node: NodeRef,
}

pub fn el(tag: &'static str) -> El {
    El(Box::new(Parts {
        tag,
        names: Vec::new(),
        values: Vec::new(),
        listeners: Vec::new(),
        children: Vec::new(),
        value: None,
        key: None,
        node: NodeRef::default(),
    }))
}

/// Starts a list of siblings with no wrapper element. An empty fragment renders nothing.
pub fn fragment() -> El {
    el("")
}

impl El {
    pub fn attr(self, name: &'static str, value: impl IntoAttr) -> Self {
        self.attribute(name, Some(value.into_attr()))
    }

    pub fn optional_attr(self, name: &'static str, value: Option<impl IntoAttr>) -> Self {
        self.attribute(name, value.map(IntoAttr::into_attr))
    }

    /// Has screen readers read the element when it appears, and whenever its text changes.
    pub fn announced(self) -> Self {
        self.bool_attr(crate::ui::browser::ANNOUNCE_ATTRIBUTE, true)
    }

    /// Marks a button that removes its entry from a list. The next entry's button then takes its place, so it ignores
    /// the rest of a double click.
    pub fn removes_entry(self) -> Self {
        self.bool_attr(REMOVES_ENTRY_ATTRIBUTE, true)
    }

    /// Sets a boolean attribute such as `disabled`, which is either present or absent.
    pub fn bool_attr(self, name: &'static str, enabled: bool) -> Self {
        self.attribute(name, enabled.then_some(AttrValue::Static(name)))
    }

    /// Sets the `selected` property. The attribute would have no effect after the user has made a choice.
    pub fn selected(mut self, enabled: bool) -> Self {
        self.0.names.push("selected");
        self.0.values.push(Some(AttributeOrProperty::Property(JsValue::from_bool(enabled))));
        self
    }

    /// Sets the `checked` property, for the same reason as [`El::selected`].
    pub fn checked(mut self, enabled: bool) -> Self {
        self.0.names.push("checked");
        self.0.values.push(Some(AttributeOrProperty::Property(JsValue::from_bool(enabled))));
        self
    }

    fn attribute(mut self, name: &'static str, value: Option<AttrValue>) -> Self {
        self.0.names.push(name);
        self.0.values.push(value.map(AttributeOrProperty::Attribute));
        self
    }

    pub fn class(self, class: impl IntoAttr) -> Self {
        self.attr("class", class)
    }

    pub fn value(mut self, value: impl IntoAttr) -> Self {
        self.0.value = Some(value.into_attr());
        self
    }

    /// Sets the key that identifies this element among its siblings.
    pub fn key(mut self, key: String) -> Self {
        self.0.key = Some(key.into());
        self
    }

    /// Binds `node` to the rendered DOM element.
    pub fn node_ref(mut self, node: &NodeRef) -> Self {
        self.0.node = node.clone();
        self
    }

    pub fn child(mut self, content: impl Content) -> Self {
        self.0.children.push(content.into_html());
        self
    }

    /// Appends a list of children as one fragment.
    pub fn children(self, items: impl IntoIterator<Item = Self>) -> Self {
        let mut list = fragment();
        for item in items {
            list = list.child(item);
        }
        self.child(list)
    }

    /// Dispatches `msg` on a click. A feature's message is converted to the callback's message type.
    pub fn emit_on_click<T: Clone + 'static>(self, dispatch: &Callback<T>, msg: impl Into<T>) -> Self {
        self.emit_clone_on_click(dispatch, msg.into())
    }

    // Separate from `emit_on_click`, so that it is compiled once instead of once per feature's message type.
    fn emit_clone_on_click<T: Clone + 'static>(self, dispatch: &Callback<T>, msg: T) -> Self {
        let dispatch = dispatch.clone();
        self.on_click(Callback::from(move |_| dispatch.emit(msg.clone())))
    }

    /// Makes a link dispatch `msg` on a plain click. With a modifier key, the browser follows it, as in a new tab.
    pub fn emit_instead_of_following<T: Clone + 'static>(self, dispatch: &Callback<T>, msg: T) -> Self {
        let dispatch = dispatch.clone();
        self.on_click(Callback::from(move |event: MouseEvent| {
            if !(event.ctrl_key() || event.meta_key() || event.shift_key() || event.alt_key()) {
                event.prevent_default();
                dispatch.emit(msg.clone());
            }
        }))
    }

    /// Dispatches the message that `to_msg` builds from the field's new value.
    pub fn emit_on_change<T: 'static, M: Into<T> + 'static>(
        self,
        dispatch: &Callback<T>,
        to_msg: fn(String) -> M,
    ) -> Self {
        let dispatch = dispatch.clone();
        self.on_change(Callback::from(move |event: Event| {
            dispatch.emit(to_msg(controls::input_value(&event)).into());
        }))
    }

    pub fn on_click(self, callback: Callback<MouseEvent>) -> Self {
        let callback = Callback::from(move |event| {
            if !hits_replaced_button(&event) {
                callback.emit(event);
            }
        });
        self.listener(Rc::new(onclick::Wrapper::new(callback)))
    }

    pub fn on_change(self, callback: Callback<Event>) -> Self {
        self.listener(Rc::new(onchange::Wrapper::new(callback)))
    }

    pub fn on_input(self, callback: Callback<InputEvent>) -> Self {
        self.listener(Rc::new(oninput::Wrapper::new(callback)))
    }

    pub fn on_focus(self, callback: Callback<FocusEvent>) -> Self {
        self.listener(Rc::new(onfocus::Wrapper::new(callback)))
    }

    pub fn on_blur(self, callback: Callback<FocusEvent>) -> Self {
        self.listener(Rc::new(onblur::Wrapper::new(callback)))
    }

    pub fn on_key_down(self, callback: Callback<KeyboardEvent>) -> Self {
        self.listener(Rc::new(onkeydown::Wrapper::new(callback)))
    }

    /// Handles the three phases of a drag. `up` also receives `pointercancel`.
    pub fn on_pointer(
        self,
        down: Callback<PointerEvent>,
        moved: Callback<PointerEvent>,
        up: Callback<PointerEvent>,
    ) -> Self {
        self.listener(Rc::new(onpointerdown::Wrapper::new(down)))
            .listener(Rc::new(onpointermove::Wrapper::new(moved)))
            .listener(Rc::new(onpointerup::Wrapper::new(up.clone())))
            .listener(Rc::new(onpointercancel::Wrapper::new(up)))
    }

    /// Handles the pointer moving over the element and leaving it.
    pub fn on_hover(self, moved: Callback<PointerEvent>, out: Callback<PointerEvent>) -> Self {
        self.listener(Rc::new(onpointermove::Wrapper::new(moved)))
            .listener(Rc::new(onpointerout::Wrapper::new(out)))
    }

    fn listener(mut self, listener: Rc<dyn Listener>) -> Self {
        self.0.listeners.push(Some(listener));
        self
    }

    /// Returns the `dir` attribute for the element's own text, which a user may have written. Code keeps its order.
    fn direction(&self) -> Option<&'static str> {
        let Parts { tag, names, children, value, .. } = &*self.0;
        // The fields for code are the ones that turn off spell checking.
        if matches!(*tag, "" | "pre" | "code") || names.contains(&"spellcheck") {
            return None;
        }
        let mut text = value.as_deref().unwrap_or_default().to_owned();
        append_own_text(children, &mut text);
        // Typing does not always render a field again, so the browser decides until then.
        if is_right_to_left(&text) {
            Some("rtl")
        } else {
            matches!(*tag, "input" | "textarea").then_some("auto")
        }
    }

    /// Converts the element to a virtual DOM node.
    pub fn build(mut self) -> Html {
        if let Some(direction) = self.direction() {
            self = self.attr("dir", direction);
        }
        let Parts { tag: tag_name, names, values, listeners, mut children, value, key, node } = *self.0;
        if tag_name.is_empty() {
            return VList::with_children(children, key).into();
        }
        let mut tag = VTag::new(tag_name);
        if !names.is_empty() {
            tag.attributes = Attributes::Dynamic { keys: intern_names(&names), values: values.into() };
        }
        if !listeners.is_empty() {
            tag.set_listeners(listeners.into());
        }
        if value.is_some() {
            tag.set_value(value);
        }
        tag.key = key;
        tag.node_ref = node;
        if let Some(slot) = tag.children_mut() {
            *slot = match children.len() {
                1 => children.remove(0),
                _ => VList::with_children(children, None).into(),
            };
        }
        tag.into()
    }
}

/// Appends the text among `children`, without that of nested elements.
fn append_own_text(children: &[Html], text: &mut String) {
    for child in children {
        match child {
            Html::VText(node) => text.push_str(&node.text),
            Html::VList(list) => append_own_text(list, text),
            _ => {}
        }
    }
}

/// Returns the same slice for the same attribute names, which lets Yew diff only the values.
///
/// The slices are leaked, but their number is bounded by the distinct elements in the views' source code.
fn intern_names(names: &[&'static str]) -> &'static [&'static str] {
    thread_local! {
        static INTERNED: RefCell<Vec<&'static [&'static str]>> = const { RefCell::new(Vec::new()) };
    }
    let matches_names = |candidate: &[&'static str]| {
        candidate.len() == names.len() && candidate.iter().zip(names).all(|(a, b)| std::ptr::eq(*a, *b))
    };
    INTERNED.with_borrow_mut(|interned| match interned.iter().find(|candidate| matches_names(candidate)) {
        Some(candidate) => candidate,
        None => {
            let new: &'static [&'static str] = Vec::leak(names.to_vec());
            interned.push(new);
            new
        }
    })
}

/// A value that can be used as an attribute or as text.
pub trait IntoAttr {
    fn into_attr(self) -> AttrValue;
}

/// A value that can be an element's child.
pub trait Content {
    fn into_html(self) -> Html;
}

impl IntoAttr for &'static str {
    fn into_attr(self) -> AttrValue {
        AttrValue::Static(self)
    }
}

impl IntoAttr for String {
    fn into_attr(self) -> AttrValue {
        AttrValue::Rc(self.into())
    }
}

impl IntoAttr for &String {
    fn into_attr(self) -> AttrValue {
        AttrValue::Rc(self.as_str().into())
    }
}

impl IntoAttr for bool {
    fn into_attr(self) -> AttrValue {
        AttrValue::Static(if self { "true" } else { "false" })
    }
}

impl IntoAttr for u64 {
    fn into_attr(self) -> AttrValue {
        self.to_string().into_attr()
    }
}

macro_rules! impl_text_content {
    ($($kind:ty)*) => {$(
        impl Content for $kind {
            fn into_html(self) -> Html {
                VText::new(self.into_attr()).into()
            }
        }
    )*};
}

impl_text_content!(&'static str String &String);

impl Content for El {
    fn into_html(self) -> Html {
        self.build()
    }
}

impl Content for Html {
    fn into_html(self) -> Html {
        self
    }
}

impl Content for Option<El> {
    fn into_html(self) -> Html {
        self.unwrap_or_else(fragment).build()
    }
}

/// Records a click, and returns whether it is the second half of a double click on a button that the first half has
/// replaced, for example with its own Undo or with the next entry of a list.
fn hits_replaced_button(click: &MouseEvent) -> bool {
    thread_local! {
        static FIRST_LABEL: RefCell<Option<String>> = const { RefCell::new(None) };
    }
    let button = click.target_unchecked_into::<web_sys::Element>().closest("button").ok().flatten();
    if click.detail() > 1 && button.as_ref().is_some_and(|it| it.has_attribute(REMOVES_ENTRY_ATTRIBUTE)) {
        return true;
    }
    let label = button.and_then(|button| button.text_content());
    if click.detail() == 2 {
        return label.is_some() && FIRST_LABEL.with_borrow(|first| *first != label);
    }
    FIRST_LABEL.set(label);
    false
}

#[cfg(test)]
mod tests {
    use super::*;

    fn tag(html: &Html) -> &VTag {
        match html {
            Html::VTag(tag) => tag,
            other => panic!("no element: {other:?}"),
        }
    }

    #[test]
    fn builder_matches_the_html_macro() {
        let element = el("li")
            .class("c")
            .bool_attr("hidden", false)
            .optional_attr("title", None::<String>)
            .child("a")
            .child(None);
        let element = element.key("k".to_owned()).build();
        let tag = tag(&element);
        assert_eq!(tag.tag(), "li");
        assert_eq!(tag.attributes.iter().collect::<Vec<_>>(), [("class", "c")]);
        assert_eq!(tag.key, Some("k".into()));
        assert_eq!(tag.children(), Some(&html! { <>{ "a" }{ html! {} }</> }));
    }

    #[test]
    fn single_child_is_unwrapped_and_empty_fragment_is_an_empty_list() {
        let element = el("p").child("a").build();
        assert!(matches!(tag(&element).children(), Some(Html::VText(_))));
        assert_eq!(fragment().build(), html! {});
        assert_eq!(fragment().children([]).build(), html! { <>{ html! {} }</> });
    }

    #[test]
    fn attribute_names_are_interned() {
        let names = ["class", "title"];
        assert!(std::ptr::eq(intern_names(&names), intern_names(&names)));
        assert_ne!(intern_names(&names), intern_names(&names[..1]));
    }
}

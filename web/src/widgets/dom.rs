//! Elements, made by plain calls: `el("button").class("btn").with("Undo").sends(on, PageDeed::Undo)`.
//!
//! Yew's `html!` writes a page of code for each element at the place where it stands; the page is downloaded before
//! it can be looked at, so elements are made here once and every place only calls. What comes out is the same: an
//! alternative that is not taken leaves an empty list in its place, so that its neighbours stay who they are.

use std::cell::RefCell;
use std::rc::Rc;

use wasm_bindgen::JsValue;
use yew::html::{
    onchange, onclick, onfocus, oninput, onkeydown, onpointercancel, onpointerdown, onpointermove,
    onpointerout, onpointerup,
};
use yew::prelude::*;
use yew::virtual_dom::{AttributeOrProperty, Attributes, Key, Listener, VList, VTag, VText};

use super::controls;

/// An element, or a fragment where its tag is empty.
#[must_use]
pub struct El(Box<Parts>);

struct Parts {
    tag: &'static str,
    names: Vec<&'static str>,
    values: Vec<Option<AttributeOrProperty>>,
    listeners: Vec<Option<Rc<dyn Listener>>>,
    children: Vec<Html>,
    value: Option<AttrValue>,
    key: Option<Key>,
    node: NodeRef,
}

/// An element.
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

/// Several things in a row, or nothing.
pub fn fragment() -> El {
    el("")
}

impl El {
    /// An attribute.
    pub fn attr(self, name: &'static str, value: impl IntoAttr) -> Self {
        self.attribute(name, Some(value.into_attr()))
    }

    /// An attribute that may be missing.
    pub fn optional_attr(self, name: &'static str, value: Option<impl IntoAttr>) -> Self {
        self.attribute(name, value.map(IntoAttr::into_attr))
    }

    /// An attribute that is there or not.
    pub fn bool_attr(self, name: &'static str, enabled: bool) -> Self {
        self.attribute(name, enabled.then_some(AttrValue::Static(name)))
    }

    /// Whether an entry of a list is the chosen one. As a property: what the attribute says no longer counts once a
    /// person has chosen.
    pub fn selected(mut self, enabled: bool) -> Self {
        self.0.names.push("selected");
        self.0.values.push(Some(AttributeOrProperty::Property(JsValue::from_bool(enabled))));
        self
    }

    /// Whether a choice is the one that is made; as a property, as [`El::selected`].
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

    /// Its classes.
    pub fn class(self, class: impl IntoAttr) -> Self {
        self.attr("class", class)
    }

    /// What a field holds.
    pub fn value(mut self, value: impl IntoAttr) -> Self {
        self.0.value = Some(value.into_attr());
        self
    }

    /// Tells it from its neighbours.
    pub fn key(mut self, key: String) -> Self {
        self.0.key = Some(key.into());
        self
    }

    /// Where it can be found later.
    pub fn node_ref(mut self, node: &NodeRef) -> Self {
        self.0.node = node.clone();
        self
    }

    /// Something inside.
    pub fn child(mut self, content: impl Content) -> Self {
        self.0.children.push(content.into_html());
        self
    }

    /// A list of things inside.
    pub fn children(self, items: impl IntoIterator<Item = Self>) -> Self {
        let mut list = fragment();
        for item in items {
            list = list.child(item);
        }
        self.child(list)
    }

    /// What a click says: a room's deed becomes the page's message.
    pub fn emit_on_click<T: Clone + 'static>(self, dispatch: &Callback<T>, what: impl Into<T>) -> Self {
        self.emit_clone_on_click(dispatch, what.into())
    }

    fn emit_clone_on_click<T: Clone + 'static>(self, dispatch: &Callback<T>, what: T) -> Self {
        let dispatch = dispatch.clone();
        self.on_click(Callback::from(move |_| dispatch.emit(what.clone())))
    }

    /// What a field or a list says when it was set.
    pub fn emit_on_change<T: 'static, D: Into<T> + 'static>(
        self,
        dispatch: &Callback<T>,
        make: fn(String) -> D,
    ) -> Self {
        let dispatch = dispatch.clone();
        self.on_change(Callback::from(move |event: Event| {
            dispatch.emit(make(controls::input_value(&event)).into());
        }))
    }

    /// Hears a click.
    pub fn on_click(self, callback: Callback<MouseEvent>) -> Self {
        self.listener(Rc::new(onclick::Wrapper::new(callback)))
    }

    /// Hears that it was set.
    pub fn on_change(self, callback: Callback<Event>) -> Self {
        self.listener(Rc::new(onchange::Wrapper::new(callback)))
    }

    /// Hears that it is being set.
    pub fn on_input(self, callback: Callback<InputEvent>) -> Self {
        self.listener(Rc::new(oninput::Wrapper::new(callback)))
    }

    /// Hears that it got the focus.
    pub fn on_focus(self, callback: Callback<FocusEvent>) -> Self {
        self.listener(Rc::new(onfocus::Wrapper::new(callback)))
    }

    /// Hears a key.
    pub fn on_key_down(self, callback: Callback<KeyboardEvent>) -> Self {
        self.listener(Rc::new(onkeydown::Wrapper::new(callback)))
    }

    /// Hears the pointer: down, moved, up.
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

    /// Hears the pointer over it, and that it left.
    pub fn on_hover(self, moved: Callback<PointerEvent>, out: Callback<PointerEvent>) -> Self {
        self.listener(Rc::new(onpointermove::Wrapper::new(moved)))
            .listener(Rc::new(onpointerout::Wrapper::new(out)))
    }

    fn listener(mut self, listener: Rc<dyn Listener>) -> Self {
        self.0.listeners.push(Some(listener));
        self
    }

    /// What Yew shows.
    pub fn build(self) -> Html {
        let Parts { tag: name, names, values, listeners, mut children, value, key, node } = *self.0;
        if name.is_empty() {
            return VList::with_children(children, key).into();
        }
        let mut tag = VTag::new(name);
        if !names.is_empty() {
            tag.attributes = Attributes::Dynamic { keys: kept(&names), values: values.into() };
        }
        if !listeners.is_empty() {
            tag.set_listeners(listeners.into());
        }
        if value.is_some() {
            tag.set_value(value);
        }
        tag.key = key;
        tag.node_ref = node;
        if let Some(inside) = tag.children_mut() {
            *inside = match children.len() {
                1 => children.remove(0),
                _ => VList::with_children(children, None).into(),
            };
        }
        tag.into()
    }
}

/// The same names at the same address: Yew then compares value by value. There are as many as the views have kinds of
/// element.
fn kept(names: &[&'static str]) -> &'static [&'static str] {
    thread_local! {
        static KEPT: RefCell<Vec<&'static [&'static str]>> = const { RefCell::new(Vec::new()) };
    }
    let same = |known: &[&'static str]| {
        known.len() == names.len() && known.iter().zip(names).all(|(a, b)| std::ptr::eq(*a, *b))
    };
    KEPT.with_borrow_mut(|kept| match kept.iter().find(|known| same(known)) {
        Some(known) => known,
        None => {
            let new: &'static [&'static str] = Vec::leak(names.to_vec());
            kept.push(new);
            new
        }
    })
}

/// What can be an attribute's value or a text.
pub trait IntoAttr {
    /// As Yew has it.
    fn into_attr(self) -> AttrValue;
}

/// What can be inside an element.
pub trait Content {
    /// As Yew has it.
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

macro_rules! texts {
    ($($kind:ty)*) => {$(
        impl Content for $kind {
            fn into_html(self) -> Html {
                VText::new(self.into_attr()).into()
            }
        }
    )*};
}

texts!(&'static str String &String);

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
    fn an_element_is_what_html_would_make() {
        let made = el("li")
            .class("c")
            .bool_attr("hidden", false)
            .optional_attr("title", None::<String>)
            .child("a")
            .child(None);
        let made = made.key("k".to_owned()).build();
        let tag = tag(&made);
        assert_eq!(tag.tag(), "li");
        assert_eq!(tag.attributes.iter().collect::<Vec<_>>(), [("class", "c")]);
        assert_eq!(tag.key, Some("k".into()));
        assert_eq!(tag.children(), Some(&html! { <>{ "a" }{ html! {} }</> }));
    }

    #[test]
    fn a_single_child_is_no_list_and_nothing_is_an_empty_one() {
        let made = el("p").child("a").build();
        assert!(matches!(tag(&made).children(), Some(Html::VText(_))));
        assert_eq!(fragment().build(), html! {});
        assert_eq!(fragment().children([]).build(), html! { <>{ html! {} }</> });
    }

    #[test]
    fn names_of_attributes_are_kept_once() {
        let names = ["class", "title"];
        assert!(std::ptr::eq(kept(&names), kept(&names)));
        assert_ne!(kept(&names), kept(&names[..1]));
    }
}

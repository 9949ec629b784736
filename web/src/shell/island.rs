//! Parts of the page with a life of their own: made anew only where what they are made of changed.
//!
//! There is one component for all of them, as Yew brings its whole machinery anew for each.

use netsplit_lab::scenario::{Catalogue, Scenario};
use serde_json::Value;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::app::msg::Msg;
use crate::browser;
use crate::faults::dialog::{FaultForm, FaultFormMsg, FaultTargets, fault_dialog};
use crate::lesson::model::Setting;
use crate::setup::view::{selected_settings, setup_panel};
use crate::share::model::ShareInfo;
use crate::share::view::{ShareForm, ShareFormMsg, share_dialog};
use crate::util::shared::Shared;
use crate::widgets::dom::el;

/// Which part it is.
#[derive(Clone, PartialEq)]
pub enum IslandKind {
    /// The left rail; whether the run has clients.
    SetupPanel { has_clients: bool },
    /// Of the rail only what a step of a lesson asks for.
    LessonSettings(Vec<Setting>),
    /// The list of all faults.
    FaultDialog(FaultTargets),
    /// The dialog that hands a run on.
    ShareDialog(Box<ShareInfo>),
    /// The first button or field in it gets the focus when it appears.
    AutoFocus(Html),
}

/// What it is made of.
#[derive(Clone, PartialEq, Properties)]
pub struct IslandProps {
    /// Which part it is.
    pub kind: IslandKind,
    /// What there is to choose from.
    pub catalog: Shared<&'static Catalogue>,
    /// What is chosen.
    pub scenario: Shared<Scenario>,
    /// Hears what happens.
    pub dispatch: Callback<Msg>,
}

/// What happens within.
#[derive(Clone)]
pub enum IslandMsg {
    /// A slider is being dragged to a value, or was let go.
    SetSliderDraft(Option<(String, Value)>),
    /// Something in the form for a fault.
    FaultForm(FaultFormMsg),
    /// Something in the dialog that hands a run on.
    ShareForm(ShareFormMsg),
}

/// Such a part.
pub struct Island {
    draft: Option<(String, Value)>,
    form: FaultForm,
    share: ShareForm,
    holder: NodeRef,
}

/// Such a part, where it stands.
pub fn island(props: IslandProps) -> Html {
    html! { <Island ..props /> }
}

impl Component for Island {
    type Message = IslandMsg;
    type Properties = IslandProps;

    fn create(ctx: &Context<Self>) -> Self {
        let form = match &ctx.props().kind {
            IslandKind::FaultDialog(offer) => FaultForm::new(&ctx.props().catalog, offer),
            _ => FaultForm::default(),
        };
        let title = match &ctx.props().kind {
            IslandKind::ShareDialog(offer) => &offer.title,
            _ => "",
        };
        Self { draft: None, form, share: ShareForm::new(title), holder: NodeRef::default() }
    }

    fn update(&mut self, _ctx: &Context<Self>, change: IslandMsg) -> bool {
        match change {
            IslandMsg::SetSliderDraft(draft) if draft == self.draft => return false,
            IslandMsg::SetSliderDraft(draft) => self.draft = draft,
            IslandMsg::FaultForm(change) => self.form.update(change),
            IslandMsg::ShareForm(change) => self.share.update(change),
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        let on_edit = ctx.link().callback(|change| change);
        match &props.kind {
            IslandKind::SetupPanel { has_clients: clients } => {
                setup_panel(props, *clients, &self.draft, &on_edit).build()
            }
            IslandKind::LessonSettings(asked) => {
                selected_settings(props, asked, &self.draft, &on_edit).build()
            }
            IslandKind::FaultDialog(offer) => {
                fault_dialog(props, offer, &self.form, &self.draft, &on_edit).build()
            }
            IslandKind::ShareDialog(offer) => share_dialog(props, offer, &self.share, &on_edit).build(),
            IslandKind::AutoFocus(inside) => el("span").node_ref(&self.holder).child(inside.clone()).build(),
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        if !matches!(ctx.props().kind, IslandKind::AutoFocus(_)) {
            if let Some(root) = browser::document().document_element() {
                browser::apply_data_css(&root);
            }
        } else if first {
            let inside =
                self.holder.cast::<Element>().and_then(|e| e.query_selector("button,input").ok().flatten());
            if let Some(inside) = inside.and_then(|e| e.dyn_into::<HtmlElement>().ok()) {
                let _ = inside.focus();
            }
        }
    }
}

//! Islands: parts of the page that keep their own state and render again only when their properties change.
//!
//! All islands share one component type, because Yew's generic code is compiled separately for each component,
//! which adds to the download size.

use netsplit_lab::scenario::{Catalogue, Scenario};
use serde_json::Value;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::browser;
use crate::faults::dialog::{FaultForm, FaultFormMsg, FaultTargets, fault_dialog};
use crate::lesson::model::Setting;
use crate::msg::Msg;
use crate::run::model::Run;
use crate::setup::drawer::{SettingsPage, settings_drawer};
use crate::setup::view::SetupPanel;
use crate::share::model::ShareInfo;
use crate::share::view::{ShareForm, ShareFormMsg, share_dialog};
use crate::util::shared::Shared;
use crate::widgets::dom::el;

/// The content of an island.
#[derive(Clone, PartialEq)]
pub enum IslandKind {
    /// The content of the settings drawer. It has a workload tab only if the run has clients.
    SettingsDrawer { has_clients: bool, workload_params: Option<&'static [&'static str]> },
    /// The controls of a few settings, for a lesson's step or a chip's menu.
    Settings(Vec<Setting>),
    /// The dialog for injecting any kind of fault.
    FaultDialog(FaultTargets),
    /// The share dialog.
    ShareDialog(Box<ShareInfo>),
    /// A wrapper that focuses its first button or input when it appears.
    AutoFocus(Html),
}

/// The properties of an [`Island`].
#[derive(Clone, PartialEq, Properties)]
pub struct IslandProps {
    pub kind: IslandKind,
    pub catalog: Shared<&'static Catalogue>,
    /// The scenario of the open run.
    pub scenario: Shared<Scenario>,
    /// Sends a message to the app.
    pub dispatch: Callback<Msg>,
}

impl IslandProps {
    pub fn new(kind: IslandKind, run: &Run, dispatch: &Callback<Msg>) -> Self {
        Self {
            kind,
            catalog: run.catalog.clone(),
            scenario: run.scenario.clone(),
            dispatch: dispatch.clone(),
        }
    }
}

/// A change to an island's own state.
#[derive(Clone)]
pub enum IslandMsg {
    /// Sets the key and uncommitted value of the slider being dragged, or clears them on release.
    SetSliderDraft(Option<(String, Value)>),
    ShowSettings(SettingsPage),
    FaultForm(FaultFormMsg),
    ShareForm(ShareFormMsg),
}

/// The component that renders every [`IslandKind`]. Each kind uses only some of the fields.
pub struct Island {
    /// The key and uncommitted value of the slider being dragged, if any.
    draft: Option<(String, Value)>,
    settings_page: SettingsPage,
    fault_form: FaultForm,
    share_form: ShareForm,
    autofocus_wrapper: NodeRef,
}

/// Renders an island.
pub fn island(props: IslandProps) -> Html {
    html! { <Island ..props /> }
}

impl Component for Island {
    type Message = IslandMsg;
    type Properties = IslandProps;

    fn create(ctx: &Context<Self>) -> Self {
        let fault_form = match &ctx.props().kind {
            IslandKind::FaultDialog(targets) => FaultForm::new(targets),
            _ => FaultForm::default(),
        };
        let share_form = match &ctx.props().kind {
            IslandKind::ShareDialog(info) => ShareForm::new(Some(info)),
            _ => ShareForm::new(None),
        };
        Self {
            draft: None,
            settings_page: SettingsPage::default(),
            fault_form,
            share_form,
            autofocus_wrapper: NodeRef::default(),
        }
    }

    fn update(&mut self, _ctx: &Context<Self>, msg: IslandMsg) -> bool {
        match msg {
            IslandMsg::SetSliderDraft(draft) if draft == self.draft => return false,
            IslandMsg::SetSliderDraft(draft) => self.draft = draft,
            IslandMsg::ShowSettings(page) => self.settings_page = page,
            IslandMsg::FaultForm(msg) => self.fault_form.update(msg),
            IslandMsg::ShareForm(msg) => self.share_form.update(msg),
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        let on_edit = ctx.link().callback(|msg| msg);
        let panel = || SetupPanel::new(props, &self.draft, &on_edit);
        match &props.kind {
            IslandKind::SettingsDrawer { has_clients, workload_params } => {
                settings_drawer(&panel(), &self.settings_page, *has_clients, *workload_params).build()
            }
            IslandKind::Settings(settings) => panel().selected_settings(settings).build(),
            IslandKind::FaultDialog(targets) => {
                fault_dialog(props, targets, &self.fault_form, &self.draft, &on_edit).build()
            }
            IslandKind::ShareDialog(info) => share_dialog(props, info, &self.share_form, &on_edit).build(),
            IslandKind::AutoFocus(content) => {
                el("span").node_ref(&self.autofocus_wrapper).child(content.clone()).build()
            }
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first_render: bool) {
        if !matches!(ctx.props().kind, IslandKind::AutoFocus(_)) {
            // An island can render without the app, so it has to apply its own `data-css` styles.
            if let Some(root) = browser::document().document_element() {
                browser::apply_data_css(&root);
            }
        } else if is_first_render {
            let control = self
                .autofocus_wrapper
                .cast::<Element>()
                .and_then(|element| element.query_selector("button,input").ok().flatten());
            if let Some(control) = control.and_then(|element| element.dyn_into::<HtmlElement>().ok()) {
                let _ = control.focus();
            }
        }
    }
}

//! Islands: parts of the page that keep their own state and render again only when their properties change.
//!
//! All islands share one component type, because Yew's generic code is compiled separately for each component,
//! which adds to the download size.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::author::share::model::ShareInfo;
use crate::author::share::view::{ShareForm, ShareFormMsg, share_dialog};
use crate::inspect::sweep::view::sweep_button;
use crate::session::course::model::Setting;
use crate::session::intent::Intent;
use crate::session::run::model::Run;
use crate::ui::browser;
use crate::ui::widgets::dom::el;
use crate::workbench::faults::dialog::{FaultForm, FaultFormMsg, FaultTargets, fault_dialog};
use crate::workbench::form::{FormProps, SliderDraft};
use crate::workbench::setup::drawer::{SettingsPage, settings_drawer};
use crate::workbench::setup::view::SetupPanel;

/// The content of an island.
#[derive(Clone, PartialEq)]
pub enum IslandKind {
    /// The content of the settings drawer. It has a workload tab only if the run has clients.
    SettingsDrawer { has_clients: bool, workload_params: Option<&'static [&'static str]> },
    /// The controls of a few settings, for a lesson's step or a chip's menu.
    Settings(Vec<Setting>),
    /// The dialog for injecting any kind of fault.
    FaultDialog(FaultTargets),
    /// The flag makes the dialog render again when the code of its Figure tab has arrived.
    ShareDialog(Box<ShareInfo>, bool),
    /// A wrapper that focuses its first button or input when it appears.
    AutoFocus(Html),
}

/// The properties of an [`Island`].
#[derive(Clone, PartialEq, Properties)]
struct IslandProps {
    kind: IslandKind,
    form: FormProps,
}

/// A change to an island's own state.
#[derive(Clone)]
enum IslandMsg {
    /// Sets the key and uncommitted value of the slider being dragged, or clears them on release.
    SetSliderDraft(SliderDraft),
    ShowSettings(SettingsPage),
    FaultForm(FaultFormMsg),
    ShareForm(ShareFormMsg),
}

/// The component that renders every [`IslandKind`]. Each kind uses only some of the fields.
struct Island {
    draft: SliderDraft,
    settings_page: SettingsPage,
    fault_form: FaultForm,
    share_form: ShareForm,
    autofocus_wrapper: NodeRef,
}

/// Renders an island.
pub fn island(kind: IslandKind, run: &Run, dispatch: &Callback<Intent>) -> Html {
    let form = FormProps {
        catalog: run.catalog.clone(),
        scenario: run.scenario.clone(),
        dispatch: dispatch.clone(),
    };
    html! { <Island {kind} {form} /> }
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
            IslandKind::ShareDialog(info, _) => ShareForm::new(Some(info)),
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
        let (IslandProps { kind, form }, link) = (ctx.props(), ctx.link());
        let on_drag = link.callback(IslandMsg::SetSliderDraft);
        let panel = || SetupPanel::new(form, &self.draft, &on_drag, sweep_button);
        match kind {
            IslandKind::SettingsDrawer { has_clients, workload_params } => {
                let on_page = link.callback(IslandMsg::ShowSettings);
                settings_drawer(&panel(), &self.settings_page, &on_page, *has_clients, *workload_params)
                    .build()
            }
            IslandKind::Settings(settings) => panel().selected_settings(settings).build(),
            IslandKind::FaultDialog(targets) => {
                let on_edit = link.callback(IslandMsg::FaultForm);
                fault_dialog(form, targets, &self.fault_form, &self.draft, &on_drag, &on_edit).build()
            }
            IslandKind::ShareDialog(info, _) => {
                share_dialog(form, info, &self.share_form, &link.callback(IslandMsg::ShareForm)).build()
            }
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

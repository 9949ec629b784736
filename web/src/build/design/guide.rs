//! Suggests the next step toward a working design.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::scenario::design::{Category, Design, Part};

use super::edit::{Edit, connect};
use super::graph::{Edge, edges, is_connected};
use super::kinds::{self, category_of};

/// The suggested next step, and the edit that performs it.
pub struct Suggestion {
    pub text: String,
    /// The label of the button that applies `edit`.
    pub action: String,
    pub edit: Edit,
}

/// Returns the next step, or `None` once requests reach a service with steps and every part is connected.
pub fn next_step(design: &Design) -> Option<Suggestion> {
    let edges = edges(design);
    let find = |category: Category| design.parts.iter().find(|part| category_of(part) == category);
    if let Some((from, to)) = missing_connection(design, &edges) {
        let names = [("from", from.label().to_owned()), ("to", to.label().to_owned())];
        return Some(Suggestion {
            text: translate("build-next-connect", &names),
            action: translate("build-connect-pair", &names),
            edit: Edit::Connect { from: from.name.clone(), to: to.name.clone() },
        });
    }
    if let Some(suggestion) = pipeline_step(design).filter(|_| find(Category::Service).is_some()) {
        return Some(suggestion);
    }
    // Users can call an external API without a service.
    let calls_api = edges.iter().any(|edge| category_of(&design.parts[edge.to]) == Category::Api);
    let category = match (find(Category::Users), find(Category::Service)) {
        (None, _) => Category::Users,
        (_, None) if find(Category::Cluster).is_some() => Category::Service,
        (_, None) if find(Category::Balancer).is_none() && !calls_api => Category::Balancer,
        (_, None) if !calls_api || find(Category::Balancer).is_some() => Category::Service,
        _ if find(Category::Store).is_some() => return None,
        _ if find(Category::Cache).is_some() => Category::Store,
        (_, Some(_))
            if design.parts.iter().all(|part| part.steps.is_empty() && part.endpoints.is_empty()) =>
        {
            Category::Cache
        }
        _ => return None,
    };
    let offer = kinds::offers(category).next()?;
    Some(Suggestion {
        text: translate(&format!("build-next-{}", category.id()), &[]),
        action: translate("build-add", &[("what", offer.label())]),
        edit: Edit::Add { offer, caller: None },
    })
}

/// Suggests the part that a stream processor lacks: its input topic, its output topic, or the consumer of that.
fn pipeline_step(design: &Design) -> Option<Suggestion> {
    design.parts.iter().filter(|part| category_of(part) == Category::Processor).find_map(|job| {
        let has_consumer = |topic: &String| design.parts.iter().any(|part| part.input() == Some(topic));
        let (message_id, category, caller) = match (&job.reads_from, &job.writes_to) {
            (None, _) => ("build-next-input-topic", Category::Queue, None),
            (_, None) => ("build-next-output-topic", Category::Queue, Some(job.name.clone())),
            (_, Some(topic)) if !has_consumer(topic) => {
                ("build-next-consumer", Category::Service, Some(topic.clone()))
            }
            _ => return None,
        };
        let offer = kinds::offers(category).next()?;
        Some(Suggestion {
            text: translate(message_id, &[("job", job.label().to_owned())]),
            action: translate("build-add", &[("what", offer.label())]),
            edit: Edit::Add { offer, caller },
        })
    })
}

/// Finds a part that nothing calls or that has nothing to call, and its most likely partner.
fn missing_connection<'a>(design: &'a Design, edges: &[Edge]) -> Option<(&'a Part, &'a Part)> {
    use Category::{
        Api, Balancer, Cache, Cdn, Cluster, GlobalBalancer, Processor, Queue, Service, Store, Users,
    };
    let parts = |category: Category| {
        design.parts.iter().enumerate().filter(move |(_, part)| category_of(part) == category)
    };
    let has_caller = |part: usize| edges.iter().any(|edge| edge.to == part);
    let has_callee = |part: usize| edges.iter().any(|edge| edge.from == part);
    let awaits_output = parts(Processor).any(|(_, job)| job.writes_to.is_none());
    let has_input_topic = parts(Queue).any(|(queue, _)| has_caller(queue));
    // In the order in which a request passes through them.
    let pairs = [
        (Users, Cdn),
        (Cdn, GlobalBalancer),
        (Users, GlobalBalancer),
        (GlobalBalancer, Balancer),
        (GlobalBalancer, Cluster),
        (Cdn, Balancer),
        (Users, Balancer),
        (Balancer, Service),
        (Cdn, Cluster),
        (Users, Cluster),
        (Cluster, Service),
        (GlobalBalancer, Service),
        (Cdn, Service),
        (Users, Service),
        (Service, Cache),
        (Service, Store),
        (Service, Api),
        (Service, Queue),
        (Queue, Processor),
        (Processor, Queue),
        (Queue, Service),
        (Service, Service),
    ];
    let candidates = pairs.into_iter().flat_map(|(source, target)| {
        parts(source).flat_map(move |from| parts(target).map(move |to| (source, from, to)))
    });
    let mut missing = candidates.filter(|(source, (from, _), (to, target))| match source {
        Service if category_of(target) == Service => {
            !awaits_output && has_caller(*from) && !is_connected(*to, edges)
        }
        // A global balancer goes in front of the part that was called before.
        _ if category_of(target) == GlobalBalancer => !has_caller(*to),
        GlobalBalancer => !has_caller(*to) && design.parts[*from].regions.len() < 2,
        Cluster => !has_callee(*from),
        // A job's second topic is for its results.
        Service if category_of(target) == Queue && awaits_output => !has_caller(*to) && !has_input_topic,
        Service => !has_caller(*to),
        _ => !has_callee(*from) && !has_caller(*to),
    });
    let is_valid = |from: &Part, to: &Part| connect(&mut design.clone(), &from.name, &to.name).is_ok();
    missing.find(|(_, (_, from), (_, to))| is_valid(from, to)).map(|(_, (_, from), (_, to))| (from, to))
}

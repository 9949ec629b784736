//! Reads a pod template. One container is simulated as the application. The others add their requests and images.

use netsplit_protocols::systems::kubernetes::MAX_IMAGE_CHARS;
use netsplit_protocols::systems::kubernetes::spec::{Container, ContainerRole, PodTemplate, Probe};
use netsplit_sim::digest;
use netsplit_sim::time::{Nanos, SECOND};

use super::field::{Field, MEBIBYTE, parse_quantity};
use super::ignored::is_default;
use super::validation::{PROBE_HANDLERS, PROBES};
use super::yaml::{Node, Shape};
use super::{Note, hook, placement, ports};

pub(super) const UNREACHABLE_TAINT: &str = "node.kubernetes.io/unreachable";
pub(super) const DEFAULT_CONTAINER: &str = "kubectl.kubernetes.io/default-container";
/// An `exec` probe that mentions one of these sends a request to the application.
const CLIENT_COMMANDS: [&str; 6] = ["curl", "wget", "http", "grpc", "-cli", "ping"];

/// The requests of a pod's containers for one resource, in cores or bytes.
#[derive(Default)]
struct PodRequest {
    largest_init: f64,
    sum_of_others: f64,
}

impl PodRequest {
    fn add(&mut self, amount: Option<f64>, role: &ContainerRole) {
        let amount = amount.unwrap_or(0.0);
        match role {
            ContainerRole::Init => self.largest_init = self.largest_init.max(amount),
            _ => self.sum_of_others += amount,
        }
    }

    /// Init containers run one at a time before the others, so the pod needs the larger of the two amounts.
    fn effective(&self) -> f64 {
        self.sum_of_others.max(self.largest_init)
    }
}

pub(super) fn template(field: &Field<'_>) -> Result<PodTemplate, Note> {
    let spec = field.require("spec")?;
    let mut fields = spec.list("containers")?;
    let position = application(field, &fields).ok_or_else(|| spec.missing("containers"))?;
    let application = fields[position].clone();
    let regular_count = fields.len();
    fields.extend(spec.ok_or_record(spec.list("initContainers")).unwrap_or_default());
    let labels = field.read("metadata.labels", Field::labels)?.unwrap_or_default();
    let defaults = PodTemplate::new(labels, image(&application)?);

    let (mut containers, mut host_ports) = (Vec::new(), Vec::new());
    let (mut cpu, mut memory) = (PodRequest::default(), PodRequest::default());
    for (index, field) in fields.iter().enumerate() {
        let is_regular = index < regular_count;
        let role = match index {
            _ if index == position => ContainerRole::Application,
            _ if is_regular || field.peek_text("restartPolicy") == "Always" => ContainerRole::Sidecar,
            _ => ContainerRole::Init,
        };
        let name =
            field.ok_or_record(field.read("name", Field::text)).flatten().unwrap_or_default().to_owned();
        let image = field.ok_or_record(image(field)).unwrap_or_default().to_owned();
        // An invalid request of an init container does not prevent a simulation.
        let read_request = |resource| {
            let amount = request(field, resource);
            if is_regular { amount } else { Ok(field.ok_or_record(amount).flatten()) }
        };
        let cores = read_request("cpu")?;
        cpu.add(cores, &role);
        memory.add(read_request("memory")?, &role);
        containers.push(Container { name, image, cpu_request: cores.map(millicores), role });
        let host_port = if spec.peek_text("hostNetwork") == "true" { "containerPort" } else { "hostPort" };
        let number = |port: &Field<'_>| port.peek(host_port)?.parse_integer(1, u16::MAX.into()).ok();
        host_ports.extend(field.peek_list("ports").iter().filter_map(number));
        field.mark_read("ports");
    }
    let mut template = PodTemplate {
        fingerprint: fingerprint(field.node),
        containers,
        placement: spec.ok_or_record(placement::rules(&spec, &defaults.labels)).unwrap_or_default(),
        host_ports,
        probes_skip_queue: PROBES.map(|name| application.peek(name).is_some_and(|probe| skips_queue(&probe))),
        named_ports: ports::names(&spec),
        undefined_probe_port: ports::port_that_prevents_readiness(&spec),
        cpu_request: millicores(cpu.effective()),
        memory_request: (memory.effective() / MEBIBYTE).ceil() as u32,
        startup_probe: application.read("startupProbe", probe)?,
        liveness_probe: application.read("livenessProbe", probe)?,
        readiness_probe: application.read("readinessProbe", probe)?,
        pre_stop: application.read("lifecycle.preStop", hook::pre_stop)?.unwrap_or(defaults.pre_stop),
        grace_period: spec
            .read("terminationGracePeriodSeconds", grace_period)?
            .unwrap_or(defaults.grace_period),
        toleration: toleration(&spec, defaults.toleration)?,
        ..defaults
    };
    // A probe that cannot run never fails, and the other probes wait for the startup probe.
    if ports::undefined_probe_port(&application, "startupProbe").is_some() {
        (template.startup_probe, template.liveness_probe) = (None, None);
    } else if ports::undefined_probe_port(&application, "livenessProbe").is_some() {
        template.liveness_probe = None;
    }
    ports::ignore_undeclared_numbers(&application, &spec);
    Ok(template)
}

/// Returns the position of the application's container: the one that `kubectl` defaults to if the template says
/// so, or else the first that has a probe or a port, or else the first.
fn application(template: &Field<'_>, containers: &[Field<'_>]) -> Option<usize> {
    let annotations = template.peek_list("metadata.annotations");
    let named =
        annotations.iter().find(|annotation| annotation.node.key == DEFAULT_CONTAINER).map(Field::value);
    let serves = |container: &Field<'_>| {
        PROBES.iter().any(|name| container.peek(name).is_some()) || !container.peek_list("ports").is_empty()
    };
    let position = containers.iter().position(|container| Some(container.peek_text("name")) == named);
    position.or_else(|| containers.iter().position(serves)).or((!containers.is_empty()).then_some(0))
}

/// Reads a grace period. The API server replaces a negative one with 1 s.
fn grace_period(field: &Field<'_>) -> Result<Nanos, Note> {
    if field.is_negative() { Ok(SECOND) } else { field.seconds() }
}

fn image<'a>(container: &Field<'a>) -> Result<&'a str, Note> {
    let field = container.require("image")?;
    let image = Some(field.text()?).filter(|image| (1..=MAX_IMAGE_CHARS as usize).contains(&image.len()));
    image.ok_or_else(|| field.error("manifest-expected-image", &[]))
}

pub(super) fn millicores(cores: f64) -> u32 {
    (cores * 1000.0).round() as u32
}

/// Reads a container's request. As in Kubernetes, a limit without a request also sets the request.
fn request(container: &Field<'_>, resource: &str) -> Result<Option<f64>, Note> {
    if let Some(request) = container.read(&format!("resources.requests.{resource}"), Field::quantity)? {
        return Ok(Some(request));
    }
    // The limit itself is not enforced, so it stays unread.
    container.peek(&format!("resources.limits.{resource}")).as_ref().map(Field::parse_quantity).transpose()
}

/// Hashes a template as the API server stores it, so that the order of keys, the spelling of quantities and
/// explicit defaults make no difference. Images are left out, because `kubectl set image` changes them separately.
pub(super) fn fingerprint(node: &Node) -> u64 {
    hash_value(node, false)
}

fn hash_value(node: &Node, is_quantity: bool) -> u64 {
    let has_quantities = matches!(&*node.key, "requests" | "limits");
    let children = node.children.iter().filter(|child| !is_default(child));
    let hash = |child: &Node| digest::hashed(&(&child.key, hash_value(child, has_quantities)));
    match (node.shape, parse_quantity(&node.text).filter(|_| is_quantity)) {
        (Shape::List, _) => digest::of(&children.map(hash).collect::<Vec<_>>()),
        (Shape::Map, _) => {
            let is_container = node.children.iter().any(|child| child.key == "name");
            children
                .filter(|child| !is_container || child.key != "image")
                .map(hash)
                .fold(0, u64::wrapping_add)
        }
        (_, Some(quantity)) => (quantity * 1000.0).round() as u64,
        _ => digest::hashed(&node.text),
    }
}

/// Returns whether a probe is answered without the application: by the kernel, or by a command that does not call it.
pub(super) fn skips_queue(probe: &Field<'_>) -> bool {
    let calls_application = |word: &Field<'_>| CLIENT_COMMANDS.iter().any(|name| word.value().contains(name));
    probe.peek("tcpSocket").is_some()
        || probe.peek("exec").is_some() && !probe.peek_list("exec.command").iter().any(calls_application)
}

/// Reads a probe's timing. As in Kubernetes, 0 selects the default.
fn probe(field: &Field<'_>) -> Result<Probe, Note> {
    PROBE_HANDLERS.iter().for_each(|handler| field.mark_read(handler));
    let defaults = Probe::default();
    let seconds = |path, default| {
        field.read(path, Field::seconds).map(|time| time.filter(|time| *time > 0).unwrap_or(default))
    };
    let count = |path, default| {
        field.read(path, Field::count).map(|count| count.filter(|count| *count > 0).unwrap_or(default))
    };
    Ok(Probe {
        initial_delay: seconds("initialDelaySeconds", defaults.initial_delay)?,
        period: seconds("periodSeconds", defaults.period)?,
        timeout: seconds("timeoutSeconds", defaults.timeout)?,
        failure_threshold: count("failureThreshold", defaults.failure_threshold)?,
        success_threshold: count("successThreshold", defaults.success_threshold)?,
        ..defaults
    })
}

/// Returns how long the pod tolerates an unreachable node. The first matching toleration decides.
fn toleration(spec: &Field<'_>, default: Option<Nanos>) -> Result<Option<Nanos>, Note> {
    for toleration in spec.list("tolerations")? {
        let matches_any_key = toleration.read("operator", Field::text)? == Some("Exists");
        let key = toleration.read("key", Field::text)?.unwrap_or_default();
        if (key == UNREACHABLE_TAINT || key.is_empty() && matches_any_key)
            && matches!(toleration.read("effect", Field::text)?, None | Some("" | "NoExecute"))
        {
            // A negative time means at once.
            let seconds = |time: &Field<'_>| if time.is_negative() { Ok(0) } else { time.seconds() };
            return toleration.read("tolerationSeconds", seconds);
        }
        toleration.mark_not_simulated();
    }
    Ok(default)
}

//! Resolves the ports of Services and probes against those that containers declare.
//!
//! A name must be declared. A Service leaves out the pods that lack it (`FindPort` in Kubernetes'
//! `pkg/api/v1/pod/util.go`). A probe fails with an error, which the kubelet discards (`doProbe` in
//! `pkg/kubelet/prober/worker.go`), so the container keeps its initial state: not started, alive and not ready.
//!
//! A number need not be declared, so a manifest does not say whether anything listens on it.

use netsplit_protocols::systems::kubernetes::spec::NamedPort;

use super::field::Field;
use super::validation::PROBES;
use super::{Manifest, Note, list};

/// The port in the pods that one of a Service's ports leads to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct TargetPort {
    line: usize,
    path: String,
    target: Target,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Target {
    Name(NamedPort),
    Number(u32),
}

impl TargetPort {
    /// Reads an item of a Service's `ports`. Without a `targetPort`, the target is the same as the `port`.
    pub(crate) fn of(port: &Field<'_>) -> Option<Self> {
        let field = port.peek("targetPort").filter(|target| !matches!(target.value(), "" | "0"));
        let field = field.or_else(|| port.peek("port").filter(|port| !is_name(port)))?;
        let target = if is_name(&field) {
            Target::Name(named(field.value(), port))
        } else {
            Target::Number(number(&field)?)
        };
        Some(Self { line: field.line(), path: field.path, target })
    }

    pub(crate) fn into_name(self) -> Option<NamedPort> {
        if let Target::Name(port) = self.target { Some(port) } else { None }
    }
}

fn is_name(field: &Field<'_>) -> bool {
    !field.value().is_empty() && field.number().is_none_or(|number| !number.is_finite())
}

fn number(field: &Field<'_>) -> Option<u32> {
    field.parse_integer(1, u16::MAX.into()).ok()
}

fn named(name: &str, port: &Field<'_>) -> NamedPort {
    let protocol = port.peek_text("protocol");
    NamedPort {
        name: name.to_owned(),
        protocol: if protocol.is_empty() { "TCP" } else { protocol }.to_owned(),
    }
}

/// Returns the containers of a pod's spec that keep running.
fn running_containers<'a>(pod: &Field<'a>) -> Vec<Field<'a>> {
    let mut sidecars = pod.peek_list("initContainers");
    sidecars.retain(|container| container.peek_text("restartPolicy") == "Always");
    [pod.peek_list("containers"), sidecars].concat()
}

fn declared<'a>(pod: &Field<'a>) -> impl Iterator<Item = Field<'a>> {
    running_containers(pod).into_iter().flat_map(|container| container.peek_list("ports"))
}

pub(super) fn names(pod: &Field<'_>) -> Vec<NamedPort> {
    declared(pod).filter_map(|port| Some(named(port.peek("name")?.value(), &port))).collect()
}

pub(super) fn numbers(pod: &Field<'_>) -> Vec<u32> {
    declared(pod).filter_map(|port| number(&port.peek("containerPort")?)).collect()
}

/// Returns whether a pod declares ports, but not this one.
fn is_undeclared(number: u32, declared: &[u32]) -> bool {
    !declared.is_empty() && !declared.contains(&number)
}

fn probe_port<'a>(container: &Field<'a>, probe: &str) -> Option<Field<'a>> {
    let probe = container.peek(probe)?;
    ["httpGet.port", "tcpSocket.port", "grpc.port"].iter().find_map(|path| probe.peek(path))
}

/// Returns a probe's port, if it is a name that the probe's own container does not define.
pub(super) fn undefined_probe_port<'a>(container: &Field<'a>, probe: &str) -> Option<Field<'a>> {
    let ports = container.peek_list("ports");
    probe_port(container, probe)
        .filter(|name| is_name(name) && ports.iter().all(|port| port.peek_text("name") != name.value()))
}

/// Returns the first undefined port of a startup or readiness probe. A pod is ready only if all of its containers are.
pub(super) fn port_that_prevents_readiness(pod: &Field<'_>) -> Option<String> {
    running_containers(pod).iter().find_map(|container| {
        let port = ["startupProbe", "readinessProbe"]
            .iter()
            .find_map(|probe| undefined_probe_port(container, probe))?;
        Some(port.value().to_owned())
    })
}

/// Warns about each probe that cannot run.
pub(super) fn probe_warnings(pod: &Field<'_>) -> Vec<Note> {
    let mut warnings = Vec::new();
    for container in running_containers(pod) {
        for probe in PROBES {
            let id = if probe == "livenessProbe" { "manifest-liveness-port" } else { "manifest-probe-port" };
            warnings.extend(undefined_probe_port(&container, probe).map(|port| port.error(id, &[])));
        }
    }
    warnings
}

/// Reports the numbers in a container's probes as not simulated if the pod declares only other ports.
pub(super) fn ignore_undeclared_numbers(container: &Field<'_>, pod: &Field<'_>) {
    let declared = numbers(pod);
    let ports = PROBES.iter().filter_map(|probe| probe_port(container, probe));
    ports
        .filter(|port| number(port).is_some_and(|port| is_undeclared(port, &declared)))
        .for_each(|port| port.mark_not_simulated());
}

impl Manifest {
    /// Warns about each target port whose name the selected pods lack, and lists each number that they do not declare.
    pub(super) fn check_target_ports(&mut self) {
        let (mut warnings, mut ignored) = (Vec::new(), Vec::new());
        for (service, source) in self.items().filter(|(_, source)| !source.target_ports.is_empty()) {
            let workloads: Vec<_> = self.targets(service).collect();
            for TargetPort { line, path, target } in &source.target_ports {
                let lacking = workloads.iter().filter(|(workload, source)| match target {
                    Target::Name(port) => {
                        workload.template().is_some_and(|template| !template.named_ports.contains(port))
                    }
                    Target::Number(number) => is_undeclared(*number, &source.port_numbers),
                });
                let names: Vec<&str> = lacking.map(|(workload, _)| workload.name()).collect();
                match target {
                    _ if names.is_empty() => {}
                    Target::Name(port) => {
                        let args = [
                            ("field", path.clone()),
                            ("value", port.name.clone()),
                            ("protocol", port.protocol.clone()),
                            ("name", service.name().to_owned()),
                            ("names", list(&names, ", ")),
                        ];
                        warnings.push(Note::new(*line, "manifest-target-port", &args));
                    }
                    Target::Number(_) => ignored.push(Note { line: *line, text: path.clone() }),
                }
            }
        }
        self.remarks.append(&mut warnings);
        self.ignored.append(&mut ignored);
    }
}

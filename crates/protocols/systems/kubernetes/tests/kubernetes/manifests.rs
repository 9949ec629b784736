//! Importing YAML.

use netsplit_lab::catalog::manifest::Manifest;
use netsplit_lab::scenario::limits::MANIFEST_CHARS;
use netsplit_sim::time::SECOND;
use netsplit_system_kubernetes::command::Command;
use netsplit_system_kubernetes::spec::{Amount, Autoscaler, Object, Policy, Strategy};

pub const SHOP: &str = include_str!("shop.yaml");

#[test]
fn a_manifest_sets_the_simulated_fields() {
    let objects = Manifest::parse(SHOP).unwrap().objects;
    let [Object::Workload(shop), _, Object::Autoscaler(autoscaler), _, _] = &objects[..] else {
        panic!("{objects:?}")
    };
    let Policy::Deployment { strategy, .. } = shop.policy else { panic!("{shop:?}") };
    assert_eq!(
        strategy,
        Strategy::RollingUpdate { max_surge: Amount::Percent(50), max_unavailable: Amount::Pods(0) }
    );
    let pod = &shop.template;
    assert_eq!((pod.cpu_request, pod.memory_request), (300, 1536));
    assert_eq!((pod.pre_stop, pod.toleration), (5 * SECOND, Some(20 * SECOND)));
    let liveness = pod.liveness_probe.unwrap();
    assert_eq!((liveness.period, liveness.failure_threshold), (2 * SECOND, 5));
    let target_kind = "Deployment".to_owned();
    assert_eq!(*autoscaler, Autoscaler { target_utilization: 60, target_kind, ..Autoscaler::new("shop", 8) });

    let command = Command::Apply(objects);
    assert_eq!(Command::from_action(&command.to_action()), Some(command));
}

#[test]
fn everything_else_is_listed_with_its_line_and_what_matters_comes_first() {
    let ignored: Vec<String> =
        Manifest::parse(SHOP).unwrap().ignored.iter().map(ToString::to_string).collect();
    let expected = [
        "Line 39: spec.template.spec.containers[1].resources.limits",
        "Line 62: spec.metrics[0]",
        "Line 20: spec.template.spec.tolerations[0]",
        "Line 41: ConfigMap settings",
        "Line 54: status",
    ];
    assert_eq!(ignored, expected);
}

#[test]
fn other_kinds_are_not_mistaken_for_misspellings() {
    for kind in ["Secret", "ServiceAccount", "ReplicaSet", "DaemonSet", "Endpoints", "VerticalPodAutoscaler"]
    {
        let ignored = Manifest::parse(&SHOP.replace("ConfigMap", kind)).unwrap().ignored;
        assert!(ignored.iter().any(|note| note.text.starts_with(kind)), "{kind}");
    }
}

#[test]
fn a_misspelled_field_gets_a_warning() {
    assert_eq!(Manifest::parse(SHOP).unwrap().warnings(), []);
    let warnings = Manifest::parse(&SHOP.replacen("replicas:", "replica:", 1)).unwrap().warnings();
    let texts: Vec<&str> = warnings.iter().map(|note| note.text.as_str()).collect();
    assert_eq!(texts, ["spec.replica is ignored. Did you mean “replicas”?"]);
}

#[test]
fn the_way_that_a_file_was_saved_or_copied_does_not_matter() {
    for text in [
        format!("\u{feff}{}", SHOP.replace('\n', "\r\n")),
        SHOP.replace('\n', "\r"),
        SHOP.replace("  ", "\u{a0} "),
        SHOP.replace('\n', "\n    "),
        SHOP.replace("# A shop with a database.", "```yaml") + "```",
        SHOP.replace("0.25", ".25").replace("1.5Gi", "1610612736"),
    ] {
        assert_eq!(Manifest::parse(&text), Manifest::parse(SHOP), "{text}");
    }
}

#[test]
fn errors_name_their_line_and_cause() {
    for (from, to, line, cause) in [
        ("replicas: 3", "replicas: three", 8, "spec.replicas must be a whole number"),
        ("replicas: 3", "replicas: {{ .Values.replicas }}", 8, "Helm"),
        ("  namespace", "\tnamespace", 6, "tabs"),
        ("  namespace", "   namespace", 6, "not valid YAML"),
        ("*labels", "*label", 17, "anchor"),
        ("*labels", "{app: other}", 9, "does not match"),
        ("\"50%\"", "0", 13, "both be 0"),
        ("Deployment", "Deploymnet", 3, "Expected: Deployment"),
        ("replicas: 3", "replicas: -1", 8, "from 0 to"),
        ("1.5Gi", "1.5GB", 26, "quantity"),
        ("image: shop", "imag: shop", 23, "containers[0].image is missing"),
    ] {
        let error = Manifest::parse(&SHOP.replacen(from, to, 1)).unwrap_err();
        assert!(error.line == line && error.text.contains(cause), "{to}: {error}");
    }
}

#[test]
fn a_service_that_users_cannot_call_gets_its_true_reason() {
    let service = |version: &str, spec: &str| {
        let text = format!(
            "{SHOP}\n---\n{{apiVersion: {version}, kind: Service, metadata: {{name: door}}, spec: {spec}}}"
        );
        Manifest::parse(&text)
    };
    let manifest = service("v1", "{type: LoadBalancer, ports: [{port: 80}]}").unwrap();
    let reason = manifest.uncallable_service("door").unwrap();
    assert!(reason.starts_with("The Service door has no selector"), "{reason}");
    assert!(reason.starts_with(&manifest.warnings()[0].text));
    assert!(manifest.uncallable_service("gate").unwrap().contains("has no Service named “gate”"));
    assert_eq!(manifest.uncallable_service(&manifest.services()[0]), None);

    let reason = service("serving.knative.dev/v1", "{}").unwrap().uncallable_service("door").unwrap();
    assert!(reason.contains("is a custom resource"), "{reason}");
    let error = service("v1", "{selector: {matchLabels: {app: shop}}, ports: [{port: 80}]}").unwrap_err();
    assert!(error.text.contains("has no matchLabels"), "{error}");
}

#[test]
fn a_manifest_without_a_workload_names_the_mistake_that_hides_it() {
    let metadata = "metadata: {name: web}";
    for (text, cause) in [
        (format!("apiVersion: apps.k8s.io/v1\nkind: Deployment\n{metadata}"), "Check its apiVersion"),
        (
            format!(
                "apiVersion: apps/v1\nkind: Deployment\n{metadata}\nspec: {{template: {{}}}}\nspec: {{}}"
            ),
            "defined twice",
        ),
        (
            format!(
                "apiVersion: v1\nkind: Service\n{metadata}\nspec: {{typ: NodePort, ports: [{{port: 80}}]}}"
            ),
            "only these kinds",
        ),
    ] {
        let errors = Manifest::parse_initial(&text).unwrap_err();
        assert!(errors[0].text.contains(cause), "{errors:?}");
    }
}

#[test]
fn size_depth_and_alias_expansion_are_bounded() {
    let doubling = (1..60).map(|level| format!("a{level}: &a{level} [*a{0}, *a{0}]\n", level - 1));
    for (text, cause) in [
        (format!("a0: &a0 x\n{}", doubling.collect::<String>()), "aliases"),
        ("a: &a [*a]".to_owned(), "aliases"),
        ("- ".repeat(10_000), "nested"),
        ("#".repeat(MANIFEST_CHARS + 1), "limit"),
    ] {
        let error = Manifest::parse(&text).unwrap_err();
        assert!(error.text.contains(cause), "{error}");
    }
}

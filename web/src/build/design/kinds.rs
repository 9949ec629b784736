//! The kinds of part that the palette offers, with their names and icons.

use netsplit_lab::catalog::design::designs;
use netsplit_lab::i18n::text::translate;
use netsplit_lab::scenario::design::{Category, Part};

/// A system that can be added to a design.
#[derive(Debug, PartialEq)]
pub struct Offer {
    pub category: Category,
    /// The value of the part's `system` field.
    pub system: &'static str,
    /// The product's name, or empty for a generic part.
    product: &'static str,
}

impl Offer {
    pub fn label(&self) -> String {
        if self.product.is_empty() { category_label(self.category) } else { self.product.to_owned() }
    }
}

const fn offer(category: Category, system: &'static str, product: &'static str) -> Offer {
    Offer { category, system, product }
}

/// Every offer. The first of each category is its default.
static OFFERS: [Offer; 20] = [
    offer(Category::Users, "users", ""),
    offer(Category::Cdn, "cdn", ""),
    offer(Category::GlobalBalancer, "global_balancer", ""),
    offer(Category::Balancer, "haproxy", "HAProxy"),
    offer(Category::Balancer, "nginx", "NGINX"),
    offer(Category::Balancer, "envoy", "Envoy"),
    offer(Category::Service, "service", ""),
    offer(Category::Cache, "cache", ""),
    offer(Category::Cache, "redis_cluster", "Redis Cluster"),
    offer(Category::Store, "postgresql", "PostgreSQL"),
    offer(Category::Store, "mysql", "MySQL"),
    offer(Category::Store, "mongodb", "MongoDB"),
    offer(Category::Store, "cassandra", "Cassandra"),
    offer(Category::Store, "dynamodb", "DynamoDB"),
    offer(Category::Store, "etcd", "etcd"),
    offer(Category::Queue, "kafka", "Kafka"),
    offer(Category::Queue, "rabbitmq", "RabbitMQ"),
    offer(Category::Processor, "flink", "Flink"),
    offer(Category::Api, "api", ""),
    offer(Category::Cluster, "kubernetes", ""),
];

/// How a category appears.
pub struct Kind {
    pub category: Category,
    pub icon: &'static str,
    /// The name of the first part of this category.
    pub name: &'static str,
}

/// The categories, in the order of the palette.
pub static KINDS: [Kind; 11] = [
    Kind { category: Category::Users, icon: "i-users", name: "users" },
    Kind { category: Category::Cdn, icon: "i-cdn", name: "cdn" },
    Kind { category: Category::GlobalBalancer, icon: "i-fork", name: "global" },
    Kind { category: Category::Balancer, icon: "i-balance", name: "lb" },
    Kind { category: Category::Service, icon: "i-service", name: "service" },
    Kind { category: Category::Cache, icon: "i-bolt", name: "cache" },
    Kind { category: Category::Store, icon: "i-store", name: "db" },
    Kind { category: Category::Queue, icon: "i-queue", name: "queue" },
    Kind { category: Category::Processor, icon: "i-dataflow", name: "flink" },
    Kind { category: Category::Api, icon: "i-api", name: "api" },
    Kind { category: Category::Cluster, icon: "i-containers", name: "k8s" },
];

pub fn kind(category: Category) -> &'static Kind {
    KINDS.iter().find(|kind| kind.category == category).unwrap_or(&KINDS[4])
}

pub fn offers(category: Category) -> impl Iterator<Item = &'static Offer> {
    OFFERS.iter().filter(move |offer| offer.category == category)
}

pub fn category_label(category: Category) -> String {
    translate(&format!("design-kind-{}", category.id().replace('_', "-")), &[])
}

/// Returns the category that the palette lists a part's system under, or else its main category.
pub fn category_of(part: &Part) -> Category {
    let offered = OFFERS.iter().find(|offer| offer.system == part.system).map(|offer| offer.category);
    offered.or_else(|| designs().category(part)).unwrap_or(Category::Service)
}

/// Returns the name of the product that a part runs, such as PostgreSQL.
pub fn product_of(part: &Part) -> Option<&'static str> {
    let system = part.preset.as_ref().unwrap_or(&part.system);
    OFFERS.iter().find(|offer| offer.system == system && !offer.product.is_empty()).map(|offer| offer.product)
}

pub fn icon_of(part: &Part) -> &'static str {
    kind(category_of(part)).icon
}

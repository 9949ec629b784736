//! The workloads on simcore 0.1, with its callback API. Each node is a component. simcore has no network
//! model, so a message is an event that is emitted with a delay.

use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;

use netsplit_bench::workload::{
    LATENCY, MAX_DELAY, MEAN_INTERARRIVAL_TIME, MEAN_SERVICE_TIME, MIN_DELAY, NODES, Run, SOURCE_LATENCY,
    Workload,
};
use serde::Serialize;
use simcore::{Event, EventHandler, Id, Simulation, SimulationContext, cast};

use super::{exponential, seconds};

/// Starts a workload.
pub fn start(workload: Workload) -> Box<dyn Run> {
    let mut sim = Simulation::new(1);
    match workload {
        Workload::PingPong => {
            let contexts = ["a", "b"].map(|name| sim.create_context(name));
            contexts[0].emit_now(Ball { number: 0 }, contexts[1].id());
            for (ctx, name) in contexts.into_iter().zip(["a", "b"]) {
                sim.add_handler(name, Rc::new(RefCell::new(Player { ctx, received: 0 })));
            }
        }
        Workload::Random => {
            let names: Vec<String> = (0..NODES).map(|i| format!("n{i}")).collect();
            let contexts: Vec<_> = names.iter().map(|name| sim.create_context(name)).collect();
            let ids: Rc<[Id]> = contexts.iter().map(SimulationContext::id).collect();
            for (ctx, name) in contexts.into_iter().zip(&names) {
                ctx.emit_self_now(Ball { number: 0 });
                let forwarder = Forwarder { ctx, ids: ids.clone(), received: 0 };
                sim.add_handler(name, Rc::new(RefCell::new(forwarder)));
            }
        }
        Workload::Queue => {
            let (source, server) = (sim.create_context("source"), sim.create_context("server"));
            source.emit_self_now(NextCustomer {});
            sim.add_handler("source", Rc::new(RefCell::new(Source { ctx: source, server: server.id() })));
            let server = Server { ctx: server, busy: false, waiting: VecDeque::new(), served: 0 };
            sim.add_handler("server", Rc::new(RefCell::new(server)));
        }
    }
    Box::new(Simcore(sim))
}

struct Simcore(Simulation);

impl Run for Simcore {
    fn advance(&mut self, events: u64) {
        self.0.steps(events);
    }
}

#[derive(Clone, Serialize)]
struct Ball {
    number: u64,
}
#[derive(Clone, Serialize)]
struct NextCustomer {}
#[derive(Clone, Serialize)]
struct Customer {
    service_time: f64,
}
#[derive(Clone, Serialize)]
struct ServiceDone {}

struct Player {
    ctx: SimulationContext,
    received: u64,
}

impl EventHandler for Player {
    fn on(&mut self, event: Event) {
        let from = event.src;
        cast!(match event.data {
            Ball { number } => {
                self.received += 1;
                self.ctx.emit(Ball { number: number + 1 }, from, seconds(LATENCY));
            }
        });
    }
}

struct Forwarder {
    ctx: SimulationContext,
    ids: Rc<[Id]>,
    received: u64,
}

impl EventHandler for Forwarder {
    fn on(&mut self, event: Event) {
        cast!(match event.data {
            Ball { number } => {
                self.received += 1;
                let to = self.ids[self.ctx.gen_range(0..NODES) as usize];
                let delay = self.ctx.gen_range(seconds(MIN_DELAY)..seconds(MAX_DELAY));
                self.ctx.emit(Ball { number }, to, delay);
            }
        });
    }
}

struct Source {
    ctx: SimulationContext,
    server: Id,
}

impl EventHandler for Source {
    fn on(&mut self, event: Event) {
        cast!(match event.data {
            NextCustomer {} => {
                let service_time = exponential(self.ctx.rand(), seconds(MEAN_SERVICE_TIME));
                self.ctx.emit(Customer { service_time }, self.server, seconds(SOURCE_LATENCY));
                self.ctx.emit_self(
                    NextCustomer {},
                    exponential(self.ctx.rand(), seconds(MEAN_INTERARRIVAL_TIME)),
                );
            }
        });
    }
}

struct Server {
    ctx: SimulationContext,
    busy: bool,
    /// The service times of the waiting customers, in seconds.
    waiting: VecDeque<f64>,
    served: u64,
}

impl EventHandler for Server {
    fn on(&mut self, event: Event) {
        cast!(match event.data {
            Customer { service_time } => {
                if self.busy {
                    self.waiting.push_back(service_time);
                } else {
                    self.busy = true;
                    self.ctx.emit_self(ServiceDone {}, service_time);
                }
            }
            ServiceDone {} => {
                self.served += 1;
                match self.waiting.pop_front() {
                    Some(service_time) => {
                        self.ctx.emit_self(ServiceDone {}, service_time);
                    }
                    None => self.busy = false,
                }
            }
        });
    }
}

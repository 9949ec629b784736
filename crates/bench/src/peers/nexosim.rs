//! The workloads on nexosim 1.0, with one thread.
//!
//! A nexosim model can delay only the events that it sends to itself. A sender therefore schedules each
//! message on itself, and forwards it when it is due. Ports must be connected before the run, so the 1,024
//! nodes reach each other through a single `Network` model.

use std::collections::VecDeque;
use std::time::Duration;

use netsplit_bench::workload::{
    LATENCY, MAX_DELAY, MEAN_INTERARRIVAL_TIME, MEAN_SERVICE_TIME, MIN_DELAY, NODES, Run, SOURCE_LATENCY,
    Workload,
};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::draw;
use nexosim::model::{Context, Model, schedulable};
use nexosim::ports::Output;
use nexosim::simulation::{Mailbox, SimInit, Simulation, SimulationError};
use nexosim::time::MonotonicTime;
use serde::{Deserialize, Serialize};

/// Starts a workload.
pub fn start(workload: Workload) -> Box<dyn Run> {
    let sim = match workload {
        Workload::PingPong => ping_pong(),
        Workload::Random => random(),
        Workload::Queue => queue(),
    };
    Box::new(Nexosim(sim.expect("the models are connected correctly")))
}

struct Nexosim(Simulation);

impl Run for Nexosim {
    /// One step processes all events that are due in the same nanosecond, which is almost always a single
    /// event.
    fn advance(&mut self, events: u64) {
        for _ in 0..events {
            self.0.step().expect("the step succeeds");
        }
    }
}

/// Samples a duration of at least 1 ns, because nexosim cannot schedule an event with a delay of 0.
fn sample_duration(distribution: &Distribution, draw_count: &mut u64) -> Duration {
    *draw_count += 1;
    Duration::from_nanos(distribution.sample(draw::keyed(7, *draw_count)).max(1))
}

fn ping_pong() -> Result<Simulation, SimulationError> {
    let mut players =
        [true, false].map(|sends_first| Player { sends_first, ball: Output::default(), received: 0 });
    let mailboxes = [(); 2].map(|()| Mailbox::new());
    players[0].ball.connect(Player::receive, &mailboxes[1]);
    players[1].ball.connect(Player::receive, &mailboxes[0]);
    let mut bench = SimInit::with_num_threads(1);
    for ((player, mailbox), name) in players.into_iter().zip(mailboxes).zip(["a", "b"]) {
        bench = bench.add_model(player, mailbox, name);
    }
    bench.init(MonotonicTime::EPOCH)
}

#[derive(Serialize, Deserialize)]
struct Player {
    sends_first: bool,
    ball: Output<u64>,
    received: u64,
}

#[Model]
impl Player {
    #[nexosim(init)]
    async fn init(&mut self, cx: &Context<Self>) {
        if self.sends_first {
            self.receive(0, cx);
        }
    }

    fn receive(&mut self, ball: u64, cx: &Context<Self>) {
        self.received += 1;
        let latency = Duration::from_nanos(LATENCY);
        cx.schedule_event(latency, schedulable!(Self::arrive), ball + 1).expect("the delay is positive");
    }

    #[nexosim(schedulable)]
    async fn arrive(&mut self, ball: u64) {
        self.ball.send(ball).await;
    }
}

fn random() -> Result<Simulation, SimulationError> {
    let mut network = Network { links: Vec::new(), draw_count: 0 };
    let network_mailbox = Mailbox::new();
    let mut bench = SimInit::with_num_threads(1);
    for me in 0..NODES {
        let (mut node, mailbox) = (Forwarder { me, out: Output::default(), received: 0 }, Mailbox::new());
        node.out.connect(Network::transmit, &network_mailbox);
        let mut link = Output::default();
        link.connect(Forwarder::receive, &mailbox);
        network.links.push(link);
        bench = bench.add_model(node, mailbox, &format!("n{me}"));
    }
    bench.add_model(network, network_mailbox, "wires").init(MonotonicTime::EPOCH)
}

#[derive(Serialize, Deserialize)]
struct Forwarder {
    me: u32,
    out: Output<(u32, u64)>,
    received: u64,
}

#[Model]
impl Forwarder {
    #[nexosim(init)]
    async fn init(&mut self) {
        self.receive(u64::from(self.me)).await;
    }

    async fn receive(&mut self, ball: u64) {
        self.received += 1;
        let key = draw::mix(u64::from(self.me) + 1);
        self.out.send((draw::below(draw::keyed(key, self.received), NODES), ball)).await;
    }
}

#[derive(Serialize, Deserialize)]
struct Network {
    links: Vec<Output<u64>>,
    draw_count: u64,
}

#[Model]
impl Network {
    fn transmit(&mut self, message: (u32, u64), cx: &Context<Self>) {
        let delay =
            sample_duration(&Distribution::Uniform { min: MIN_DELAY, max: MAX_DELAY }, &mut self.draw_count);
        cx.schedule_event(delay, schedulable!(Self::arrive), message).expect("the delay is positive");
    }

    #[nexosim(schedulable)]
    async fn arrive(&mut self, (to, ball): (u32, u64)) {
        self.links[to as usize].send(ball).await;
    }
}

fn queue() -> Result<Simulation, SimulationError> {
    let mut source = Source { customer: Output::default(), draw_count: 0 };
    let server = Server { busy: false, waiting: VecDeque::new() };
    let (source_mailbox, server_mailbox) = (Mailbox::new(), Mailbox::new());
    source.customer.connect(Server::arrive, &server_mailbox);
    SimInit::with_num_threads(1)
        .add_model(source, source_mailbox, "source")
        .add_model(server, server_mailbox, "server")
        .init(MonotonicTime::EPOCH)
}

#[derive(Serialize, Deserialize)]
struct Source {
    customer: Output<Duration>,
    draw_count: u64,
}

#[Model]
impl Source {
    #[nexosim(init)]
    async fn init(&mut self, cx: &Context<Self>) {
        self.next((), cx);
    }

    #[nexosim(schedulable)]
    fn next(&mut self, (): (), cx: &Context<Self>) {
        let service_time =
            sample_duration(&Distribution::Exponential { mean: MEAN_SERVICE_TIME }, &mut self.draw_count);
        let latency = Duration::from_nanos(SOURCE_LATENCY);
        cx.schedule_event(latency, schedulable!(Self::arrive), service_time).expect("the delay is positive");
        let next = sample_duration(
            &Distribution::Exponential { mean: MEAN_INTERARRIVAL_TIME },
            &mut self.draw_count,
        );
        cx.schedule_event(next, schedulable!(Self::next), ()).expect("the delay is positive");
    }

    #[nexosim(schedulable)]
    async fn arrive(&mut self, service_time: Duration) {
        self.customer.send(service_time).await;
    }
}

#[derive(Serialize, Deserialize)]
struct Server {
    busy: bool,
    /// The service times of the waiting customers.
    waiting: VecDeque<Duration>,
}

#[Model]
impl Server {
    fn arrive(&mut self, service_time: Duration, cx: &Context<Self>) {
        if self.busy {
            self.waiting.push_back(service_time);
        } else {
            self.start_service(service_time, cx);
        }
    }

    fn start_service(&mut self, service_time: Duration, cx: &Context<Self>) {
        self.busy = true;
        cx.schedule_event(service_time, schedulable!(Self::complete), ()).expect("the delay is positive");
    }

    #[nexosim(schedulable)]
    fn complete(&mut self, (): (), cx: &Context<Self>) {
        match self.waiting.pop_front() {
            Some(service_time) => self.start_service(service_time, cx),
            None => self.busy = false,
        }
    }
}

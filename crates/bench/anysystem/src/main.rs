//! Runs the workloads on anysystem 0.3. Reads lines of the form "WORKLOAD EVENTS", and answers each with the
//! CPU time in seconds.
//!
//! anysystem logs every message and never frees the log, so each line gets a new system. Building it is not
//! timed. anysystem does not model processors, so the M/M/1 server manages its own queue with timers.

use std::collections::VecDeque;
use std::io::BufRead;

use anysystem::{Context, Message, Process, System};
use cpu_time::ProcessTime;
use netsplit_sim::math;

const NODES: usize = 1024;

fn main() -> Result<(), Box<dyn std::error::Error>> {
    for line in std::io::stdin().lock().lines() {
        let line = line?;
        let (workload, events) = line.split_once(' ').ok_or("a line is: WORKLOAD EVENTS")?;
        let mut system = build(workload);
        let start_time = ProcessTime::now();
        system.steps(events.parse()?);
        println!("{}", start_time.elapsed().as_secs_f64());
    }
    Ok(())
}

/// Builds the system for a workload: "0" is ping-pong, "1" is random forwarding, and "2" is the M/M/1 queue.
/// Times are in milliseconds.
fn build(workload: &str) -> System {
    let mut system = System::new(1);
    let names: Vec<String> = (0..if workload == "1" { NODES } else { 2 }).map(|i| format!("n{i}")).collect();
    let (min_delay, max_delay) =
        [(1.0, 1.0), (0.5, 1.5), (0.1, 0.1)][workload.parse::<usize>().unwrap_or(0).min(2)];
    system.network().set_delays(min_delay, max_delay);
    for (i, name) in names.iter().enumerate() {
        system.add_node(name);
        let process: Box<dyn Process> = match (workload, i) {
            ("0", _) => Box::new(Player),
            ("1", _) => Box::new(Forwarder { names: names.clone() }),
            (_, 0) => Box::new(Source),
            _ => Box::new(Server { busy: false, waiting: VecDeque::new() }),
        };
        system.add_process(name, process, name);
    }
    let initial_senders = if workload == "1" { NODES } else { 1 };
    for name in &names[..initial_senders] {
        system.send_local_message(name, Message::new("GO", ""));
    }
    system
}

fn ball() -> Message {
    Message::new("BALL", "0")
}

fn exponential(ctx: &mut Context, mean: f64) -> f64 {
    -mean * math::quick_ln(1.0 - ctx.rand())
}

#[derive(Clone)]
struct Player;

impl Process for Player {
    fn on_message(&mut self, message: Message, from: String, ctx: &mut Context) -> Result<(), String> {
        ctx.send(message, from);
        Ok(())
    }
    fn on_local_message(&mut self, _: Message, ctx: &mut Context) -> Result<(), String> {
        ctx.send(ball(), "n1".into());
        Ok(())
    }
    fn on_timer(&mut self, _: String, _: &mut Context) -> Result<(), String> {
        Ok(())
    }
}

#[derive(Clone)]
struct Forwarder {
    names: Vec<String>,
}

impl Process for Forwarder {
    fn on_message(&mut self, message: Message, _: String, ctx: &mut Context) -> Result<(), String> {
        let to = (ctx.rand() * self.names.len() as f64) as usize;
        ctx.send(message, self.names[to].clone());
        Ok(())
    }
    fn on_local_message(&mut self, _: Message, ctx: &mut Context) -> Result<(), String> {
        self.on_message(ball(), String::new(), ctx)
    }
    fn on_timer(&mut self, _: String, _: &mut Context) -> Result<(), String> {
        Ok(())
    }
}

#[derive(Clone)]
struct Source;

impl Process for Source {
    fn on_message(&mut self, _: Message, _: String, _: &mut Context) -> Result<(), String> {
        Ok(())
    }
    fn on_local_message(&mut self, _: Message, ctx: &mut Context) -> Result<(), String> {
        self.on_timer(String::new(), ctx)
    }
    fn on_timer(&mut self, _: String, ctx: &mut Context) -> Result<(), String> {
        ctx.send(Message::new("CUSTOMER", ""), "n1".into());
        let next = exponential(ctx, 1.0);
        ctx.set_timer("next", next);
        Ok(())
    }
}

/// A first-come, first-served server. It samples each service time when the service begins.
#[derive(Clone)]
struct Server {
    busy: bool,
    waiting: VecDeque<Message>,
}

impl Process for Server {
    fn on_message(&mut self, message: Message, _: String, ctx: &mut Context) -> Result<(), String> {
        if self.busy {
            self.waiting.push_back(message);
        } else {
            self.busy = true;
            let service_time = exponential(ctx, 0.9);
            ctx.set_timer("done", service_time);
        }
        Ok(())
    }
    fn on_local_message(&mut self, _: Message, _: &mut Context) -> Result<(), String> {
        Ok(())
    }
    fn on_timer(&mut self, _: String, ctx: &mut Context) -> Result<(), String> {
        self.busy = self.waiting.pop_front().is_some();
        if self.busy {
            let service_time = exponential(ctx, 0.9);
            ctx.set_timer("done", service_time);
        }
        Ok(())
    }
}

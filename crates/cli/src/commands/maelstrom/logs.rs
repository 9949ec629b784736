//! Prints the nodes' logs and messages to standard error while a run is simulated.

use clap::Args;
use netsplit_lab::Experiment;
use netsplit_lab::present::code;

use crate::commands::EVENTS_PER_BATCH;
use crate::output;

#[derive(Args, Clone, Copy)]
pub(crate) struct LogOptions {
    /// Print what the nodes write to standard error.
    #[arg(long)]
    pub log_stderr: bool,
    /// Print each message that a node sends.
    #[arg(long)]
    pub log_net_send: bool,
    /// Print each message that a node receives.
    #[arg(long)]
    pub log_net_recv: bool,
}

pub(super) fn print(time: u64, node: &str, text: &str) {
    for line in text.lines() {
        output::print_error_line(&format!("{:10.6} {node} {line}", time as f64 / 1e9));
    }
}

pub(super) fn run_to_end(experiment: &mut Experiment, options: LogOptions) {
    experiment.disable_snapshots();
    if !(options.log_stderr || options.log_net_send || options.log_net_recv) {
        while !experiment.advance(experiment.duration(), EVENTS_PER_BATCH).done {}
        return;
    }
    let mut console_len = 0;
    while experiment.step() {
        for message in code::latest_messages(experiment) {
            let (is_wanted, verb) = if message.is_outgoing {
                (options.log_net_send, "send")
            } else {
                (options.log_net_recv, "recv")
            };
            if is_wanted {
                let text = format!("{verb} {}", message.packet.line());
                print(experiment.now(), &experiment.node_name(message.node.0), &text);
            }
        }
        if options.log_stderr {
            for line in
                code::console(experiment, None, (code::console_len(experiment) - console_len) as usize)
            {
                print(line.time, &line.node_name, &line.text);
            }
        }
        console_len = code::console_len(experiment);
    }
}

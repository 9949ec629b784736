//! The contents of each channel: the receiver's queue, the network, and the sender's buffers, in that order.

use netsplit_sim::scene::{Channel, ChannelItem, Note, SceneContext, StreamGraph, Tone, count};
use netsplit_sim::text;

use crate::process::Job;
use crate::record::Element;
use crate::task::{InputChannel, OutputChannel};
use crate::topology::TaskId;

pub(super) fn add_to(graph: &mut StreamGraph, job: Job<'_>, context: &SceneContext<'_>) {
    let config = &job.manager.config;
    for from in config.tasks() {
        graph.channels.extend(config.downstream(from).map(|to| channel(job, from, to, context)));
    }
    // Each end has its own buffers.
    graph.capacity = 2 * u64::from(config.buffers * config.buffer_size);
    graph.scale = "scene-flink-scale";
    let is_pending = job.manager.checkpoints.pending().is_some();
    let legend = [
        (true, ChannelItem::Ahead(0), "scene-flink-records"),
        (is_pending && config.unaligned, ChannelItem::Overtaken(0), "scene-flink-overtaken"),
        (is_pending, ChannelItem::Behind(0), "scene-flink-behind"),
        (config.has_windows(), ChannelItem::Watermark, "scene-flink-watermark"),
        (true, ChannelItem::Barrier(0), "scene-flink-barrier"),
    ];
    graph.legend.extend(legend.into_iter().filter(|entry| entry.0).map(|(_, item, id)| (item, text!(id))));
}

fn channel(job: Job<'_>, from: TaskId, to: TaskId, context: &SceneContext<'_>) -> Channel {
    let config = &job.manager.config;
    let (sender_node, receiver_node) = (config.node_of(from), config.node_of(to));
    let id = format!("{}-{}", context.name(sender_node.0), context.name(receiver_node.0));
    let mut channel = Channel::new(id, sender_node.0, receiver_node.0);
    let (Some(sender), Some(receiver)) = (job.task(from), job.task(to)) else { return channel };
    let (Some(output), Some(index)) = (sender.outputs.to(receiver_node), receiver.input_from(sender_node))
    else {
        return channel;
    };
    if sender.attempt != receiver.attempt {
        return channel;
    }
    let input = &receiver.inputs[index];
    // The checkpoint whose barrier the sender has sent, and the number of unprocessed records before it.
    let pending = job.manager.checkpoints.pending().map(|checkpoint| checkpoint.id);
    let barrier =
        pending.filter(|id| *id == sender.barriers.checkpoint && !sender.barriers.is_aligning(config));
    let before = barrier.map(|_| output.before_barrier.saturating_sub(input.processed));

    channel.is_blocked = receiver.barriers.blocks(config, index);
    let overtaking = barrier.filter(|_| config.unaligned && before > Some(0));
    let at_head = overtaking.or(channel.is_blocked.then_some(receiver.barriers.checkpoint));
    channel.items.extend(at_head.map(ChannelItem::Barrier));
    add_items(&mut channel.items, input, output, before, config.unaligned);

    let is_long_wait = |records: &u64| *records >= u64::from(config.buffer_size);
    channel.note = match before.filter(is_long_wait) {
        _ if channel.is_blocked => Note::new(text!("scene-flink-blocked"), Tone::Waiting),
        Some(records) if config.unaligned => {
            Note::new(text!("scene-flink-saved", records = count(records)), Tone::Waiting)
        }
        Some(records) => {
            Note::new(text!("scene-flink-waits-behind", records = count(records)), Tone::Waiting)
        }
        // A full channel has room for one buffer whenever a credit has just come back.
        None if config.buffers > 1 && output.room(config) <= config.buffer_size as usize
            || output.room(config) == 0 =>
        {
            Note::new(text!("scene-flink-full"), Tone::Warning)
        }
        None => Note::default(),
    };
    channel
}

/// `before` is the number of records that precede the barrier of the pending checkpoint, if that has been sent.
fn add_items(
    items: &mut Vec<ChannelItem>,
    input: &InputChannel,
    output: &OutputChannel,
    before: Option<u64>,
    is_unaligned: bool,
) {
    let early = if is_unaligned && before.is_some() { ChannelItem::Overtaken } else { ChannelItem::Ahead };
    let (mut before, mut skip) = (before.unwrap_or(u64::MAX), input.skip);
    let buffers = input.buffers().chain(output.in_transit(input.received)).chain(output.unsent());
    for element in buffers.flat_map(|buffer| &buffer.elements) {
        match element {
            Element::Records(records) => {
                let records = (records.len() - std::mem::take(&mut skip)) as u64;
                let first_part = records.min(before);
                before -= first_part;
                if first_part > 0 {
                    items.push(early(first_part));
                }
                if records > first_part {
                    items.push(ChannelItem::Behind(records - first_part));
                }
            }
            Element::Watermark(_) => items.push(ChannelItem::Watermark),
            Element::Barrier(checkpoint) => items.push(ChannelItem::Barrier(*checkpoint)),
            Element::Idle(_) => {}
        }
    }
}

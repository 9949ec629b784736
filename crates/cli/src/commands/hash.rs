//! `netsplit hash`: what the functions give by which products place keys.

use clap::{Args, ValueEnum};
use netsplit_lab::hashing::{cassandra_murmur3_token, place};
use netsplit_lab::keyhash::{Bson, crc16, jump, kafka_murmur2, kafka_partition, mongodb_hashed, redis_slot};
use netsplit_lab::placing::{Placing, Way};

use crate::{Failure, output};

/// Points of each server on a ring.
const POINTS: u32 = 100;

#[derive(Args)]
pub(crate) struct Arguments {
    /// The function.
    name: Name,
    /// Number of buckets: servers, or Kafka's partitions.
    #[arg(long, value_parser = clap::value_parser!(u32).range(1..=1_000_000))]
    buckets: Option<u32>,
    /// Keys: texts, bytes in hexadecimal after `0x`, or whole numbers for `jump` and `mongodb-hashed`.
    #[arg(required = true, allow_negative_numbers = true)]
    keys: Vec<String>,
}

#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Name {
    /// Cassandra's token of a partition key.
    #[value(name = "cassandra-murmur3")]
    Cassandra,
    /// Kafka's hash of a record's key; with --buckets the partition.
    #[value(name = "kafka-murmur2")]
    Kafka,
    /// Redis Cluster's slot, by the hash tag if there is one.
    RedisSlot,
    /// CRC-16/XMODEM, from which the slot is made.
    #[value(name = "crc16-xmodem")]
    Crc,
    /// Jump consistent hash of a whole number.
    Jump,
    /// What a hashed index of MongoDB has for a number, `true`, `false`, an object's id (`0x` and 24 digits) or a text.
    MongodbHashed,
    /// The bucket by netsplit's own hash modulo their number.
    Modulo,
    /// The bucket on a ring on which each has 100 points.
    Ring,
    /// The bucket with the highest hash of its name and the key.
    Rendezvous,
}

pub(crate) fn run(arguments: &Arguments) -> Result<(), Failure> {
    let Arguments { name, buckets, keys } = arguments;
    let takes = matches!(name, Name::Kafka | Name::Jump | Name::Modulo | Name::Ring | Name::Rendezvous);
    let count = match buckets {
        Some(_) if !takes => return Err(input("this function has no buckets: leave --buckets out")),
        None if takes && *name != Name::Kafka => return Err(input("say how many buckets: --buckets N")),
        count => count.unwrap_or(0),
    };
    let way = match name {
        Name::Modulo => Some(Way::Modulo),
        Name::Ring => Some(Way::Ring),
        Name::Rendezvous => Some(Way::Rendezvous),
        _ => None,
    };
    let placing = way.map(|way| {
        let all: Vec<u32> = (0..count).collect();
        Placing::new(way, &all, POINTS, |bucket| format!("n{}", bucket + 1))
    });
    for key in keys {
        let bytes = bytes(key)?;
        let value = match name {
            Name::Cassandra => cassandra_murmur3_token(&bytes),
            Name::Kafka if count > 0 => kafka_partition(&bytes, count).into(),
            Name::Kafka => kafka_murmur2(&bytes).into(),
            Name::RedisSlot => redis_slot(&bytes).into(),
            Name::Crc => crc16(&bytes).into(),
            Name::Jump => {
                let number = whole(key).ok_or_else(|| input(&format!("{key}: jump takes whole numbers")))?;
                jump(number as u64, count).into()
            }
            Name::MongodbHashed => mongodb_hashed(bson(key, &bytes)),
            Name::Modulo | Name::Ring | Name::Rendezvous => {
                let own =
                    placing.as_ref().and_then(|placing| placing.servers(place(key), 1).first().copied());
                own.unwrap_or(0).into()
            }
        };
        output::line(&value.to_string())?;
    }
    Ok(())
}

fn input(message: &str) -> Failure {
    Failure::Input(message.to_owned())
}

/// A whole number, of which those from 2^63 on are negative.
fn whole(key: &str) -> Option<i64> {
    key.parse().ok().or_else(|| key.parse::<u64>().ok().map(|number| number as i64))
}

/// The bytes of a text, or those that are written in hexadecimal.
fn bytes(key: &str) -> Result<Vec<u8>, Failure> {
    let Some(digits) = key.strip_prefix("0x") else { return Ok(key.as_bytes().to_vec()) };
    let pair = |at: usize| digits.get(at..at + 2).and_then(|pair| u8::from_str_radix(pair, 16).ok());
    let whole = digits.len().is_multiple_of(2) && digits.bytes().all(|digit| digit.is_ascii_hexdigit());
    let all: Option<Vec<u8>> = whole.then(|| (0..digits.len()).step_by(2).map(pair).collect()).flatten();
    all.ok_or_else(|| input(&format!("{key}: after 0x come pairs of hexadecimal digits")))
}

fn bson<'a>(key: &str, bytes: &'a [u8]) -> Bson<'a> {
    match (whole(key), key) {
        (Some(number), _) => Bson::Number(number),
        (_, "true") => Bson::Bool(true),
        (_, "false") => Bson::Bool(false),
        _ => match <[u8; 12]>::try_from(bytes) {
            Ok(id) if key.starts_with("0x") => Bson::ObjectId(id),
            _ => Bson::Text(bytes),
        },
    }
}

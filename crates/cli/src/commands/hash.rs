//! `netsplit hash`: computes the hashes that real products use to assign keys to servers.

use clap::{Args, ValueEnum};
use netsplit_lab::hashing::{cassandra_murmur3_token, ring_position};
use netsplit_lab::keyhash::{Bson, crc16, jump, kafka_murmur2, kafka_partition, mongodb_hashed, redis_slot};
use netsplit_lab::placement::{Placement, Strategy};

use crate::{Failure, output};

/// The number of points that each bucket has on a consistent hashing ring.
const VIRTUAL_NODES: u32 = 100;

#[derive(Args)]
pub(crate) struct HashArgs {
    /// The hash function or placement scheme.
    #[arg(value_name = "NAME")]
    function: Function,
    /// The number of buckets (servers or Kafka partitions).
    #[arg(long, value_parser = clap::value_parser!(u32).range(1..=1_000_000))]
    buckets: Option<u32>,
    /// The keys: strings, hexadecimal bytes prefixed with `0x`, or integers for `jump` and `mongodb-hashed`.
    #[arg(required = true, allow_negative_numbers = true)]
    keys: Vec<String>,
}

#[derive(Clone, Copy, ValueEnum)]
enum Function {
    /// Cassandra's token for a partition key.
    CassandraMurmur3,
    /// Kafka's hash of a record key, or its partition if --buckets is given.
    KafkaMurmur2,
    /// Redis Cluster's hash slot. If the key has a hash tag, only the tag is hashed.
    RedisSlot,
    /// CRC-16/XMODEM, from which Redis Cluster derives the slot.
    Crc16Xmodem,
    /// The jump consistent hash of an integer.
    Jump,
    /// The value in a MongoDB hashed index for a number, `true`, `false`, an ObjectId (`0x` and 24 digits) or a string.
    MongodbHashed,
    /// The bucket given by netsplit's own hash, modulo the number of buckets.
    Modulo,
    /// The bucket on a consistent hashing ring with 100 points per bucket.
    Ring,
    /// The bucket chosen by rendezvous (highest random weight) hashing.
    Rendezvous,
}

pub(crate) fn run(args: &HashArgs) -> Result<(), Failure> {
    let bucket_count = bucket_count(args)?;
    let placement = build_placement(args.function, bucket_count);
    for key in &args.keys {
        let bytes = key_bytes(key)?;
        let value: i64 = match args.function {
            Function::CassandraMurmur3 => cassandra_murmur3_token(&bytes),
            Function::KafkaMurmur2 if args.buckets.is_some() => kafka_partition(&bytes, bucket_count).into(),
            Function::KafkaMurmur2 => kafka_murmur2(&bytes).into(),
            Function::RedisSlot => redis_slot(&bytes).into(),
            Function::Crc16Xmodem => crc16(&bytes).into(),
            Function::Jump => {
                let number = parse_integer(key)
                    .ok_or_else(|| Failure::with_context(key, "jump requires integer keys"))?;
                jump(number as u64, bucket_count).into()
            }
            Function::MongodbHashed => mongodb_hashed(to_bson(key, &bytes)),
            Function::Modulo | Function::Ring | Function::Rendezvous => {
                // Ask for one replica, which is the key's owner.
                let owner = placement
                    .as_ref()
                    .and_then(|placement| placement.servers(ring_position(key), 1).first().copied());
                owner.unwrap_or(0).into()
            }
        };
        output::print_line(&value.to_string())?;
    }
    Ok(())
}

/// Checks that `--buckets` suits the function, and returns its value, or 0 if it is absent.
fn bucket_count(args: &HashArgs) -> Result<u32, Failure> {
    let requires_buckets =
        matches!(args.function, Function::Jump | Function::Modulo | Function::Ring | Function::Rendezvous);
    let accepts_buckets = requires_buckets || matches!(args.function, Function::KafkaMurmur2);
    match args.buckets {
        Some(_) if !accepts_buckets => {
            Err(Failure::bad_input("this hash function does not use buckets; remove --buckets"))
        }
        None if requires_buckets => Err(Failure::bad_input("this placement scheme requires --buckets N")),
        count => Ok(count.unwrap_or(0)),
    }
}

/// Sets up a placement scheme with buckets named n1, n2 and so on. Returns `None` for a plain hash function.
fn build_placement(function: Function, bucket_count: u32) -> Option<Placement> {
    let scheme = match function {
        Function::Modulo => Strategy::Modulo,
        Function::Ring => Strategy::Ring,
        Function::Rendezvous => Strategy::Rendezvous,
        _ => return None,
    };
    let buckets: Vec<u32> = (0..bucket_count).collect();
    Some(Placement::new(scheme, &buckets, VIRTUAL_NODES, |bucket| format!("n{}", bucket + 1)))
}

/// Parses a signed or unsigned 64-bit integer. Values of 2^63 and above wrap around to negative numbers.
fn parse_integer(key: &str) -> Option<i64> {
    key.parse().ok().or_else(|| key.parse::<u64>().ok().map(|number| number as i64))
}

/// Decodes a key that starts with `0x` as hexadecimal. Any other key is taken as UTF-8.
fn key_bytes(key: &str) -> Result<Vec<u8>, Failure> {
    let Some(digits) = key.strip_prefix("0x") else { return Ok(key.as_bytes().to_vec()) };
    let digit_value = |digit: u8| char::from(digit).to_digit(16);
    let decode_byte = |pair: &[u8]| match *pair {
        [high, low] => Some((digit_value(high)? * 16 + digit_value(low)?) as u8),
        _ => None,
    };
    let bytes: Option<Vec<u8>> = digits.as_bytes().chunks(2).map(decode_byte).collect();
    bytes.ok_or_else(|| Failure::with_context(key, "expected an even number of hexadecimal digits after 0x"))
}

/// Infers the BSON type of a key from the way it is written.
fn to_bson<'a>(key: &str, bytes: &'a [u8]) -> Bson<'a> {
    if let Some(number) = parse_integer(key) {
        Bson::Number(number)
    } else if let Ok(boolean) = key.parse() {
        Bson::Bool(boolean)
    } else if key.starts_with("0x")
        && let Ok(object_id) = <[u8; 12]>::try_from(bytes)
    {
        Bson::ObjectId(object_id)
    } else {
        Bson::Text(bytes)
    }
}

//! Infers a design from distributed traces in OTLP JSON, Jaeger JSON or Zipkin v2.
//!
//! A [`Reader`] takes files in chunks, and reduces them to a small [`Model`]. The model and the user's [`Answers`]
//! give an [`Import`]: a scenario, and the questions that traces cannot answer. That last step is cheap, so a
//! frontend repeats it after each answer.
//!
//! ```
//! use netsplit_traces::{Answers, Reader};
//!
//! let mut reader = Reader::new(200 << 20);
//! reader.push(br#"[{"traceId": "a", "id": "1", "kind": "SERVER", "name": "get /carts/42", "#)?;
//! reader.push(br#""timestamp": 1000, "duration": 5000, "localEndpoint": {"serviceName": "shop"}}]"#)?;
//! let model = reader.finish()?;
//!
//! let import = model.import(&Answers::from([("shop.workers".to_owned(), 8.into())]))?;
//! assert_eq!(import.endpoints[0].name.as_deref(), Some("GET /carts/{id}"));
//! assert_eq!(import.scenario.design().unwrap().part("shop").unwrap().params["workers"], 8);
//! # Ok::<(), netsplit_traces::Error>(())
//! ```
//!
//! The only texts that are kept are the names of services and operations. Addresses, instances, topics and
//! statements are told apart by hashes, which do not reach the result.
//!
//! | Module | Turns | Into |
//! |---|---|---|
//! | `read` | Bytes | Compact spans |
//! | `join` | Spans | Parts, and the requests that each one handled |
//! | `infer` | Requests | Steps and distributions |
//! | `design` | The model and the answers | A scenario |

mod design;
mod error;
mod infer;
mod join;
mod read;
mod span;
mod summary;

pub use design::{Answers, Import, MeasuredEndpoint, Question, Setting, Source};
pub use error::Error;
pub use infer::Model;
pub use read::Reader;
pub use summary::{Caveat, Format, Repair, Skip, Summary};

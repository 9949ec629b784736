//! The engine behind live figures. `web/figure/engine.js` calls it in a worker, and `web/figure/app.js` in the app.
//!
//! A request and its reply are JSON objects. `web/figure/protocol.d.ts` declares them.

mod needs;
mod replies;
mod requests;
mod scorecard;

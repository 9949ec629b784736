//! The entry point of the WebAssembly module.

fn main() {
    netsplit_web::run();
}

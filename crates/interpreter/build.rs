//! Builds the interpreter's WebAssembly module for native programs, which embed it.

use std::path::{Path, PathBuf};
use std::{env, fs};

use netsplit_quickjs::{FetchError, LOCAL_COPY_VAR};

fn main() -> Result<(), String> {
    println!("cargo::rerun-if-env-changed={LOCAL_COPY_VAR}");
    // The page and the JavaScript API load the module at run time.
    if env::var("CARGO_CFG_TARGET_ARCH").is_ok_and(|architecture| architecture == "wasm32") {
        return Ok(());
    }
    println!("cargo::rerun-if-changed=guest");
    let out_dir = PathBuf::from(env::var_os("OUT_DIR").ok_or("OUT_DIR is not set")?);
    let module = match netsplit_quickjs::fetch(&out_dir) {
        Ok(engine) => netsplit_quickjs::assemble(&engine, Path::new("guest"))?,
        // The rest of netsplit must build without npm. An empty module causes an error at run time.
        Err(error @ FetchError::Download(_)) => {
            println!("cargo::warning=This build cannot run JavaScript nodes: {error}");
            Vec::new()
        }
        Err(error) => return Err(error.to_string()),
    };
    fs::write(out_dir.join("interpreter.wasm"), module).map_err(|error| error.to_string())
}

//! How to compile or start a source file in each language.

use std::path::Path;

use super::program::{has_extension, is_script};
use crate::input;

/// Languages that must be compiled: their extensions, their names, and a command in which `FILE` is the source.
const COMPILED: [(&[&str], &str, &str); 13] = [
    (TYPESCRIPT, "TypeScript", "npx esbuild FILE --bundle --platform=node --format=esm --outfile=node.mjs"),
    (&["go"], "Go", "go build -o node FILE"),
    (&["rs"], "Rust", "cargo build --release"),
    (&["c"], "C", "cc FILE -o node"),
    (&["cc", "cpp", "cxx"], "C++", "c++ FILE -o node"),
    (&["cs"], "C#", "dotnet publish"),
    (&["fs"], "F#", "dotnet publish"),
    (&["hs"], "Haskell", "ghc FILE -o node"),
    (&["kt"], "Kotlin", "kotlinc FILE -include-runtime -d node.jar"),
    (&["ml"], "OCaml", "dune build"),
    (&["scala"], "Scala", "sbt package"),
    (&["swift"], "Swift", "swiftc FILE -o node"),
    (&["zig"], "Zig", "zig build-exe FILE"),
];
const TYPESCRIPT: &[&str] = &["ts", "mts", "cts", "tsx"];

/// The extensions of files that another program runs, and the command that precedes such a file.
const INTERPRETED: [(&str, &str); 9] = [
    ("clj", "bb"),
    ("exs", "elixir"),
    ("jar", "java -jar"),
    ("java", "java"),
    ("lua", "lua"),
    ("php", "php"),
    ("pl", "perl"),
    ("py", "python3"),
    ("rb", "ruby"),
];

/// Whether a file has the extension of a known language.
pub(crate) fn is_source(path: &Path) -> bool {
    is_script(path) || interpreter(path).is_some() || compiled_language(path).is_some()
}

pub(crate) fn is_typescript(path: &Path) -> bool {
    has_extension(path, TYPESCRIPT)
}

/// The language of a source file that must be compiled.
pub(crate) fn compiled_language(path: &Path) -> Option<&'static str> {
    COMPILED.iter().find(|(names, ..)| has_extension(path, names)).map(|(_, language, _)| *language)
}

/// The command that runs a source file, with spaces between its words.
pub(crate) fn interpreter(path: &Path) -> Option<&'static str> {
    INTERPRETED.iter().find(|(name, _)| has_extension(path, &[name])).map(|(_, command)| *command)
}

/// Says what to do with a source file that the operating system cannot start. Returns `None` for any other file,
/// including a script that names its interpreter.
pub(super) fn advice(path: &Path) -> Option<String> {
    let compiled = COMPILED.iter().find(|(names, ..)| has_extension(path, names));
    let interpreted = interpreter(path);
    if (compiled.is_none() && interpreted.is_none()) || !path.is_file() {
        return None;
    }
    let start = input::peek(path, 3)?;
    // In Rust, `#![` starts an attribute.
    if cfg!(unix) && start.starts_with(b"#!") && start != b"#![" {
        return None;
    }
    let file = path.display().to_string();
    if let Some((_, language, command)) = compiled {
        return Some(format!(
            "this is {language} source code, which must be compiled first, for example with `{}`. Then pass the \
             result to --bin.",
            command.replace("FILE", &file)
        ));
    }
    let arguments = format!("{} {file}", interpreted?).replacen(' ', " -- ", 1);
    Some(format!("another program must run this file. Put `--bin {arguments}` at the end of the command."))
}

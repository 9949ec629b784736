//! Finds the external tools that xtask needs. A missing tool is installed if that is safe to do without
//! asking. Otherwise the error says what is missing.

use std::path::{Path, PathBuf};
use std::{env, fs, io};

use crate::Result;
use crate::browser::EnvVars;
use crate::shell::{capture_output, cargo, command, log, run};
use crate::wasm::TARGET;
use crate::workspace::{root, target_dir};

/// The Debian package with the fonts that the layout tests assume.
const FONTS_PACKAGE: &str = "fonts-liberation";
/// The folder whose npm lock file pins the version of wasm-opt.
const WASM_OPT_FOLDER: &str = "crates/xtask/npm";
const NODE_REQUIRED: &str = "Node.js 26 or later is required, with npm. Install it from https://nodejs.org";

/// Adds the WebAssembly target to the active Rust toolchain, if it is missing.
pub fn ensure_wasm_target() -> Result {
    let rustc = env::var("RUSTC").unwrap_or_else(|_| "rustc".into());
    let lib_dir = capture_output(command(&rustc).args(["--print", "target-libdir", "--target", TARGET]))?;
    if Path::new(lib_dir.trim()).is_dir() {
        return Ok(());
    }
    log("setup: adding the WebAssembly target to the Rust toolchain (rustup)");
    run(command("rustup").args(["target", "add", TARGET])).map_err(|error| {
        format!("{error}\nRust's {TARGET} target is missing. Install it with `rustup target add {TARGET}`")
    })
}

/// Adds rustfmt and Clippy to the active Rust toolchain, if they are missing.
pub fn ensure_rustfmt_and_clippy() -> Result {
    for (subcommand, component) in [("fmt", "rustfmt"), ("clippy", "clippy")] {
        if capture_output(cargo().args([subcommand, "--version"])).is_err() {
            log(&format!("setup: adding {component} to the Rust toolchain (rustup)"));
            run(command("rustup").args(["component", "add", component]))?;
        }
    }
    Ok(())
}

/// Installs Python 3 if it is missing. The slow tests of `netsplit maelstrom` run nodes that are written in it.
pub fn ensure_python() -> Result {
    if find_on_path("python3").is_some() || try_apt_install("Python", &["python3"])? {
        return Ok(());
    }
    Err("`--all` needs `python3`, but it was not found. Install it from https://www.python.org".into())
}

/// Returns the path of the wasm-opt script, which runs in Node.js.
pub fn ensure_wasm_opt() -> Result<PathBuf> {
    let folder = ensure_npm_project_copy(WASM_OPT_FOLDER, "wasm-opt", "wasm-opt")?;
    Ok(folder.join("node_modules/binaryen/bin/wasm-opt"))
}

/// Copies the files in `source`, without its subfolders, to the folder `name` in the target directory, and installs
/// their npm packages there. Returns that folder.
///
/// The page's build uses this, because `cargo install` must not write to the source tree.
pub fn ensure_npm_project_copy(source: &str, name: &str, description: &str) -> Result<PathBuf> {
    capture_output(command("node").arg("--version")).map_err(|error| format!("{error}\n{NODE_REQUIRED}"))?;
    let folder = target_dir().join(name);
    copy_files(&root().join(source), &folder)
        .map_err(|error| format!("could not copy {source} to {}: {error}", folder.display()))?;
    ensure_npm_packages(&folder, description)?;
    Ok(folder)
}

/// Replaces the files in `to` with those in `from`. Subfolders are left alone.
fn copy_files(from: &Path, to: &Path) -> io::Result<()> {
    let list_files = |folder: &Path| -> io::Result<Vec<PathBuf>> {
        Ok(fs::read_dir(folder)?.flatten().map(|entry| entry.path()).filter(|path| path.is_file()).collect())
    };
    fs::create_dir_all(to)?;
    list_files(to)?.iter().try_for_each(fs::remove_file)?;
    for file in list_files(from)? {
        // `fs::copy` would also copy a read-only permission.
        fs::write(to.join(file.file_name().unwrap_or_default()), fs::read(&file)?)?;
    }
    Ok(())
}

/// Runs `npm ci` in `folder`, unless the packages of its current lock file are already installed.
/// `description` names the packages in the progress message.
pub fn ensure_npm_packages(folder: impl AsRef<Path>, description: &str) -> Result {
    let folder = root().join(folder);
    let lock = fs::read_to_string(folder.join("package-lock.json")).map_err(|error| error.to_string())?;
    // A copy of the lock file as of the last successful installation.
    let installed_lock_path = folder.join("node_modules/.netsplit-lock");
    if fs::read_to_string(&installed_lock_path).is_ok_and(|installed_lock| installed_lock == lock) {
        return Ok(());
    }
    log(&format!("setup: installing {description} (npm ci)"));
    let npm = if cfg!(windows) { "npm.cmd" } else { "npm" };
    run(command(npm).current_dir(&folder).args(["ci", "--no-audit", "--no-fund", "--loglevel=error"]))
        .map_err(|error| format!("{error}\nCould not install {description}. {NODE_REQUIRED}"))?;
    fs::write(installed_lock_path, lock).map_err(|error| error.to_string())
}

/// Returns the path of Chrome or Chromium. Tries the `CHROME` variable, then an existing installation, and
/// then installs the Debian package.
pub fn ensure_chrome() -> Result<PathBuf> {
    if let Some(path) = env::var_os("CHROME").map(PathBuf::from) {
        return if path.is_file() {
            Ok(path)
        } else {
            Err(format!("CHROME is set to {}, which is not a file", path.display()))
        };
    }
    if let Some(path) = find_chrome() {
        return Ok(path);
    }
    if try_apt_install("Chromium", &["chromium", FONTS_PACKAGE])?
        && let Some(path) = find_chrome()
    {
        return Ok(path);
    }
    Err("the browser tests need Chrome or Chromium, but neither was found. Install one:\n  \
         Debian, Ubuntu: `sudo apt-get install chromium`\n  \
         Fedora: `sudo dnf install chromium`\n  \
         macOS: `brew install --cask google-chrome`\n\
         or set CHROME to the path of an existing installation"
        .into())
}

/// Like [`ensure_chrome`], but prefers Chromium's headless shell unless `CHROME` is set.
///
/// The headless shell is the same engine without the browser's user interface, and needs a sixth less CPU
/// time. It is installed only if there is no Chrome at all.
pub fn ensure_headless_chrome() -> Result<PathBuf> {
    const HEADLESS_SHELL: &str = "chromium-headless-shell";
    if env::var_os("CHROME").is_some() {
        return ensure_chrome();
    }
    let find_headless_shell = || find_program(&[HEADLESS_SHELL, "chrome-headless-shell"], &[]);
    if find_headless_shell().or_else(find_chrome).is_none() {
        // Some distributions lack this package. In that case `ensure_chrome` takes over below.
        let _ = try_apt_install("Chromium's headless shell", &[HEADLESS_SHELL, FONTS_PACKAGE]);
    }
    find_headless_shell().map_or_else(ensure_chrome, Ok)
}

/// Returns the environment variables for the smoke test in Firefox. Tries the `FIREFOX` variable, then an
/// existing installation, and then installs the Debian package.
pub fn ensure_firefox() -> Result<EnvVars> {
    let path = match find_firefox() {
        None if try_apt_install("Firefox", &["firefox-esr"])? => find_firefox(),
        found => found,
    };
    let path = path.ok_or("Firefox was not found (install it, or set FIREFOX to its path)")?;
    Ok(vec![("FIREFOX", path.into())])
}

/// Sets up WebKitGTK's WebDriver and a virtual display (Xvfb) for the smoke test in WebKit. The test finds
/// both on the `PATH`, so the returned list of environment variables is empty.
pub fn ensure_webkit() -> Result<EnvVars> {
    if !cfg!(target_os = "linux") {
        return Err("WebKitGTK is only available on Linux".into());
    }
    let missing_program =
        || ["WebKitWebDriver", "Xvfb"].into_iter().find(|name| find_on_path(name).is_none());
    if missing_program().is_some() {
        // The driver's package has another name from Ubuntu 26.04 on.
        let install = |driver| try_apt_install("WebKit", &[driver, "xvfb"]);
        install("webkit2gtk-driver").or_else(|_| install("webkitgtk-webdriver"))?;
    }
    match missing_program() {
        Some(name) => Err(format!("{name} is not installed")),
        None => Ok(Vec::new()),
    }
}

/// Installs Debian packages. Returns `false` without trying if the user is not root or `apt-get` is missing.
fn try_apt_install(description: &str, packages: &[&str]) -> Result<bool> {
    let is_root = capture_output(command("id").arg("-u")).is_ok_and(|user_id| user_id.trim() == "0");
    if !is_root || !Path::new("/usr/bin/apt-get").exists() {
        return Ok(false);
    }
    log(&format!("setup: installing {description} for the tests (apt-get)"));
    run(command("apt-get").args(["update", "-qq"]))?;
    run(command("apt-get")
        .args(["install", "-y", "-qq", "--no-install-recommends"])
        .args(packages)
        .env("DEBIAN_FRONTEND", "noninteractive"))?;
    Ok(true)
}

fn find_chrome() -> Option<PathBuf> {
    const NAMES: [&str; 5] =
        ["chromium", "chromium-browser", "google-chrome", "google-chrome-stable", "chrome"];
    const DEFAULT_PATHS: [&str; 3] = [
        "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
        "/Applications/Chromium.app/Contents/MacOS/Chromium",
        "C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe",
    ];
    find_program(&NAMES, &DEFAULT_PATHS)
}

fn find_firefox() -> Option<PathBuf> {
    const NAMES: [&str; 2] = ["firefox-esr", "firefox"];
    const DEFAULT_PATHS: [&str; 2] = [
        "/Applications/Firefox.app/Contents/MacOS/firefox",
        "C:\\Program Files\\Mozilla Firefox\\firefox.exe",
    ];
    env::var_os("FIREFOX").map(PathBuf::from).or_else(|| find_program(&NAMES, &DEFAULT_PATHS))
}

/// Returns the first of `names` that is on the `PATH`, or else the first of `default_paths` that exists.
fn find_program(names: &[&str], default_paths: &[&str]) -> Option<PathBuf> {
    let on_path = names.iter().find_map(|name| find_on_path(name));
    on_path.or_else(|| default_paths.iter().map(PathBuf::from).find(|path| path.is_file()))
}

/// Searches the `PATH` for a program.
pub fn find_on_path(name: &str) -> Option<PathBuf> {
    let file = format!("{name}{}", env::consts::EXE_SUFFIX);
    env::split_paths(&env::var_os("PATH")?).map(|dir| dir.join(&file)).find(|path| path.is_file())
}

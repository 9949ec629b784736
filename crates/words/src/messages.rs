//! Fluent files as one text that needs no Fluent at run time.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;
use std::path::{Path, PathBuf};

use fluent_syntax::ast::{Entry, Expression, InlineExpression, Pattern, PatternElement, VariantKey};

use crate::{ENGLISH, Language, read};

/// The message that says which language this is, by its code. No file has it.
pub const CODE: &str = "language";
/// What the id of a message ends with where it is the English text in another language's words.
pub const IN_ENGLISH: &str = ".en";

/// What the ids of kinds of message begin with. Systems declare their English names, which need no file.
pub const KIND: &str = "kind-";

/// The messages of a language, completed with English ones.
pub(crate) fn gather(files: &[PathBuf], code: &str, language: &mut Language) -> Result<String, String> {
    let is = |path: &Path, code: &str| {
        let beside = path.file_stem().is_some_and(|name| name == code);
        let within = path.parent().is_some_and(|folder| folder.ends_with(Path::new("locales").join(code)));
        path.extension().is_some_and(|kind| kind == "ftl") && (beside || within)
    };
    let of = |code: &str| table(files.iter().filter(|path| is(path, code)));
    let mut all = of(ENGLISH)?;
    if code != ENGLISH {
        let own = of(code)?;
        language.missing.extend(all.keys().filter(|id| !own.contains_key(*id)).cloned());
        // What nodes show of themselves is said by parts and systems, but for roles that many have.
        let parts = table(files.iter().filter(|path| path.ends_with("en.ftl")))?;
        let mut shown = Vec::new();
        for (id, text) in own {
            match all.get_mut(&id) {
                Some(english) if arguments(&text).is_subset(&arguments(english)) => {
                    let said = std::mem::replace(english, text);
                    let own = id.starts_with("role-") || parts.contains_key(&id);
                    if said != *english && own && is_label(&id, &said) {
                        shown.push((id + IN_ENGLISH, said));
                    }
                }
                Some(_) => language.wrong.push(format!("{id}: an argument that English has not")),
                None if id.starts_with(KIND) => drop(all.insert(id, text)),
                None => language.wrong.push(format!("{id}: no such message")),
            }
        }
        all.extend(shown);
    }
    all.insert(CODE.to_owned(), code.to_owned());
    Ok(compile(&all))
}

/// Whether this may be the name of something that a node shows of itself. Documents ask for that by its English name
/// ("Leader"), whatever the page speaks.
fn is_label(id: &str, english: &str) -> bool {
    /// Most letters of such a name.
    const LONGEST: usize = 30;
    /// Other things that have short names.
    const OTHERS: [&str; 15] = [
        "param",
        "series",
        "lane",
        "action",
        "promise",
        "preset",
        "plot",
        "group",
        "chart",
        "invariant",
        "pace",
        "message",
        "problem",
        "kind",
        "phrase",
    ];
    let other = |part: &str| OTHERS.contains(&part);
    english.len() <= LONGEST
        && !english.contains(char::is_control)
        && !id.contains('.')
        && !id.split('-').any(other)
}

/// One line a message, in the order of ids: its id, U+0000, its text; an attribute is one named `message.attribute`.
/// In it U+0001 begins an argument, U+0002 ends its name; U+0003 begins a selection by an argument, U+0004 a variant,
/// U+0005 ends its key, U+0006 ends the selection, whose default comes last. (A table of pieces would be three times as
/// large, for its pointers.)
#[must_use]
pub fn compile(table: &BTreeMap<String, String>) -> String {
    table.iter().map(|(id, text)| format!("{id}\0{text}\n")).collect()
}

/// The names of a compiled text's arguments.
fn arguments(text: &str) -> BTreeSet<&str> {
    text.split(['\u{1}', '\u{3}']).skip(1).filter_map(|rest| Some(rest.split_once('\u{2}')?.0)).collect()
}

fn table<'a>(sources: impl Iterator<Item = &'a PathBuf>) -> Result<BTreeMap<String, String>, String> {
    let mut table: BTreeMap<String, (String, &Path)> = BTreeMap::new();
    let mut clashes = Vec::new();
    for path in sources {
        let source = read(path)?;
        let resource = fluent_syntax::parser::parse(source.as_str())
            .map_err(|(_, errors)| format!("{}: {errors:?}", path.display()))?;
        for entry in resource.body {
            let Entry::Message(message) = entry else { continue };
            let id = message.id.name;
            let own = message.value.iter().map(|value| (id.to_owned(), value));
            let attributes = message.attributes.iter();
            let attributes = attributes.map(|part| (format!("{id}.{}", part.id.name), &part.value));
            for (id, value) in own.chain(attributes) {
                let text = text(value)?;
                if text.contains(['\n', '\0']) {
                    return Err(format!("{}: {id} is longer than a line", path.display()));
                }
                let (first, from) = table.entry(id.clone()).or_insert_with(|| (text.clone(), path));
                if *first != text {
                    let (from, path) = (from.display(), path.display());
                    clashes.push(format!("{id} is {first:?} in {from}, and {text:?} in {path}"));
                }
            }
        }
    }
    if !clashes.is_empty() {
        return Err(format!("an id has one text; rename one, or use the same words: {}", clashes.join("; ")));
    }
    Ok(table.into_iter().map(|(id, (text, _))| (id, text)).collect())
}

fn text(pattern: &Pattern<&str>) -> Result<String, String> {
    let element = |element: &PatternElement<&str>| match element {
        PatternElement::TextElement { value } => Ok((*value).to_owned()),
        PatternElement::Placeable { expression } => expressed(expression),
    };
    pattern.elements.iter().map(element).collect()
}

fn expressed(expression: &Expression<&str>) -> Result<String, String> {
    Ok(match expression {
        Expression::Inline(InlineExpression::Placeable { expression }) => expressed(expression)?,
        Expression::Inline(InlineExpression::NumberLiteral { value }) => (*value).to_owned(),
        Expression::Inline(InlineExpression::StringLiteral { value }) => {
            let mut text = String::new();
            let _ = fluent_syntax::unicode::unescape_unicode(&mut text, value);
            text
        }
        Expression::Inline(inline) => format!("\u{1}{}\u{2}", variable(inline)?),
        Expression::Select { selector, variants } => {
            let mut code = format!("\u{3}{}\u{2}", variable(selector)?);
            let ordered = variants.iter().filter(|variant| !variant.default);
            for variant in ordered.chain(variants.iter().filter(|variant| variant.default)) {
                let key = match &variant.key {
                    VariantKey::Identifier { name } => name,
                    VariantKey::NumberLiteral { value } => value,
                };
                let text = text(&variant.value)?;
                if text.contains('\u{3}') {
                    return Err(format!("a selection in a selection: {text}"));
                }
                let _ = write!(code, "\u{4}{key}\u{5}{text}");
            }
            code + "\u{6}"
        }
    })
}

fn variable(inline: &InlineExpression<&str>) -> Result<String, String> {
    match inline {
        InlineExpression::VariableReference { id } => Ok(id.name.to_owned()),
        InlineExpression::FunctionReference { arguments, .. } => {
            arguments.positional.first().map_or_else(|| Ok(String::new()), variable)
        }
        other => Err(format!("not provided for: {other:?}")),
    }
}

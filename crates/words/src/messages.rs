//! Compiles Fluent files into a compact text format, so that the page needs no Fluent parser. [`compile`]
//! describes the format.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;
use std::path::{Path, PathBuf};

use fluent_syntax::ast::{Entry, Expression, InlineExpression, Message, Pattern, PatternElement, VariantKey};

use crate::{ENGLISH, Language, is_language_file, read};

/// The id of a generated message that holds the language's code.
pub const LANGUAGE_ID: &str = "language";
/// The id suffix under which a translated bundle keeps the English text of a node label.
///
/// Documents refer to labels such as "Leader" in English, whatever the page's language is.
const ENGLISH_SUFFIX: &str = ".en";
/// The id suffix under which every bundle keeps a node label's earlier English text, from `former.ftl`.
const FORMER_SUFFIX: &str = ".former";
/// The id prefix of message kinds. These have no English Fluent message, because systems declare their
/// English names in code.
pub const KIND_PREFIX: &str = "kind-";
/// The id prefix of the captions and values that nodes display. Translated bundles keep their English text too.
const PHRASE_PREFIX: &str = "phrase-";

// The control characters that structure a compiled message; see `compile`.
const ARGUMENT_START: char = '\u{1}';
const NAME_END: char = '\u{2}';
const SELECT_START: char = '\u{3}';
const VARIANT_START: char = '\u{4}';
const KEY_END: char = '\u{5}';
const SELECT_END: char = '\u{6}';

/// Compiled message texts, keyed by id.
type MessageTable = BTreeMap<String, String>;

/// Returns a language's compiled messages, with English as the fallback, and records missing and invalid
/// translations in `language`.
pub(crate) fn load(files: &[PathBuf], code: &str, language: &mut Language) -> Result<String, String> {
    let read_language =
        |code: &str| read_table(files.iter().filter(|path| is_language_file(path, code, "ftl")));
    let mut messages = read_language(ENGLISH)?;
    if code != ENGLISH {
        let translations = read_language(code)?;
        language.missing.extend(messages.keys().filter(|id| !translations.contains_key(*id)).cloned());
        // Node labels are defined in the `en.ftl` of a part or system, except for the shared `role-`
        // messages.
        let protocol_messages = read_table(files.iter().filter(|path| path.ends_with("en.ftl")))?;
        let mut english_labels = Vec::new();
        for (id, translation) in translations {
            match messages.get_mut(&id) {
                Some(text) if argument_names(&translation).is_subset(&argument_names(text)) => {
                    let english = std::mem::replace(text, translation);
                    let is_from_protocol = id.starts_with("role-") || protocol_messages.contains_key(&id);
                    let is_used_in_documents =
                        id.starts_with(PHRASE_PREFIX) || is_from_protocol && may_be_node_label(&id, &english);
                    if english != *text && is_used_in_documents {
                        english_labels.push((id + ENGLISH_SUFFIX, english));
                    }
                }
                Some(_) => language.wrong.push(format!("{id}: an argument that English has not")),
                None if id.starts_with(KIND_PREFIX) => drop(messages.insert(id, translation)),
                None => language.wrong.push(format!("{id}: no such message")),
            }
        }
        messages.extend(english_labels);
    }
    let former_labels = read_table(files.iter().filter(|path| path.ends_with("former.ftl")))?;
    messages.extend(former_labels.into_iter().map(|(id, text)| (id + FORMER_SUFFIX, text)));
    messages.insert(LANGUAGE_ID.to_owned(), code.to_owned());
    Ok(compile(&messages))
}

/// Returns the Fluent files of all languages, each with the ids of its messages. `root` is the repository root.
///
/// # Errors
/// A file is unreadable or malformed.
pub fn ids_by_file(root: &Path) -> Result<Vec<(PathBuf, BTreeSet<String>)>, String> {
    let files = crate::data_files(root)?.into_iter().filter(|path| path.extension() == Some("ftl".as_ref()));
    let with_ids = |path: PathBuf| {
        let table = read_table(std::iter::once(&path))?;
        Ok((path, table.keys().filter_map(|id| id.split('.').next()).map(str::to_owned).collect()))
    };
    files.map(with_ids).collect()
}

/// Guesses whether a message is a label that a node displays, such as "Leader": short, plain text whose id
/// does not mark it as something else.
fn may_be_node_label(id: &str, english: &str) -> bool {
    const MAX_LABEL_BYTES: usize = 30;
    /// Id segments of other messages that are also short.
    #[rustfmt::skip]
    const OTHER_CATEGORIES: [&str; 15] = [
        "param", "series", "lane", "action", "promise", "preset", "plot", "group", "chart", "invariant",
        "pace", "message", "problem", "kind", "scene",
    ];
    english.len() <= MAX_LABEL_BYTES
        && !english.contains(char::is_control)
        && !id.contains('.')
        && !id.split('-').any(|segment| OTHER_CATEGORIES.contains(&segment))
}

/// Serializes compiled messages, sorted by id. Each line is an id, U+0000, and the text. A Fluent attribute
/// has the id `message.attribute`.
///
/// Control characters mark the structure within a text:
///
/// | Fluent | Compiled |
/// |---|---|
/// | `{ $name }` | U+0001 `name` U+0002 |
/// | `{ $name -> … }` | U+0003 `name` U+0002, the variants with the default last, U+0006 |
/// | `[key] text` | U+0004 `key` U+0005 `text` |
///
/// A message's value may refer to the message's own attributes, as in `{ message.attribute }`. Such a reference
/// is replaced by the attribute's text. No other references are supported.
///
/// A table of parsed pieces would be three times as large, because of its pointers.
fn compile(table: &BTreeMap<String, String>) -> String {
    table.iter().map(|(id, text)| format!("{id}\0{text}\n")).collect()
}

/// Returns the names of the arguments that a compiled text uses.
fn argument_names(text: &str) -> BTreeSet<&str> {
    text.split([ARGUMENT_START, SELECT_START])
        .skip(1)
        .filter_map(|rest| Some(rest.split_once(NAME_END)?.0))
        .collect()
}

/// Parses and compiles Fluent files. Several files may define the same id only if they give it the same text.
fn read_table<'a>(sources: impl Iterator<Item = &'a PathBuf>) -> Result<MessageTable, String> {
    // Each text is stored with the file that first defined it.
    let mut table: BTreeMap<String, (String, &Path)> = BTreeMap::new();
    let mut clashes = Vec::new();
    for path in sources {
        let source = read(path)?;
        let resource = fluent_syntax::parser::parse(source.as_str())
            .map_err(|(_, errors)| format!("{}: {errors:?}", path.display()))?;
        for entry in resource.body {
            let Entry::Message(message) = entry else { continue };
            let id = message.id.name;
            let main_value =
                message.value.iter().map(|value| (id.to_owned(), compile_value(&message, value)));
            let attributes = message.attributes.iter();
            let attributes = attributes
                .map(|attribute| (format!("{id}.{}", attribute.id.name), compile_pattern(&attribute.value)));
            for (id, text) in main_value.chain(attributes) {
                let text = text?;
                if text.contains(['\n', '\0']) {
                    return Err(format!("{}: {id} is longer than a line", path.display()));
                }
                let (first_text, first_path) =
                    table.entry(id.clone()).or_insert_with(|| (text.clone(), path));
                if *first_text != text {
                    let (first_path, path) = (first_path.display(), path.display());
                    clashes.push(format!("{id} is {first_text:?} in {first_path}, and {text:?} in {path}"));
                }
            }
        }
    }
    if !clashes.is_empty() {
        return Err(format!("an id has one text; rename one, or use the same words: {}", clashes.join("; ")));
    }
    Ok(table.into_iter().map(|(id, (text, _))| (id, text)).collect())
}

/// Compiles the main value of `message`, inlining references to the message's own attributes.
fn compile_value(message: &Message<&str>, value: &Pattern<&str>) -> Result<String, String> {
    let referenced_attribute = |element: &PatternElement<&str>| {
        let PatternElement::Placeable { expression: Expression::Inline(inline) } = element else {
            return None;
        };
        let InlineExpression::MessageReference { id, attribute: Some(name) } = inline else { return None };
        message.attributes.iter().find(|attribute| *id == message.id && attribute.id == *name)
    };
    let compile = |element| match referenced_attribute(element) {
        Some(attribute) => compile_pattern(&attribute.value),
        None => compile_element(element),
    };
    value.elements.iter().map(compile).collect()
}

fn compile_pattern(pattern: &Pattern<&str>) -> Result<String, String> {
    pattern.elements.iter().map(compile_element).collect()
}

fn compile_element(element: &PatternElement<&str>) -> Result<String, String> {
    match element {
        PatternElement::TextElement { value } => Ok((*value).to_owned()),
        PatternElement::Placeable { expression } => compile_expression(expression),
    }
}

fn compile_expression(expression: &Expression<&str>) -> Result<String, String> {
    Ok(match expression {
        Expression::Inline(InlineExpression::Placeable { expression }) => compile_expression(expression)?,
        Expression::Inline(InlineExpression::NumberLiteral { value }) => (*value).to_owned(),
        Expression::Inline(InlineExpression::StringLiteral { value }) => {
            let mut text = String::new();
            let _ = fluent_syntax::unicode::unescape_unicode(&mut text, value);
            text
        }
        Expression::Inline(inline) => format!("{ARGUMENT_START}{}{NAME_END}", variable_name(inline)?),
        Expression::Select { selector, variants } => {
            let mut compiled = format!("{SELECT_START}{}{NAME_END}", variable_name(selector)?);
            let non_default = variants.iter().filter(|variant| !variant.default);
            for variant in non_default.chain(variants.iter().filter(|variant| variant.default)) {
                let key = match &variant.key {
                    VariantKey::Identifier { name } => name,
                    VariantKey::NumberLiteral { value } => value,
                };
                let text = compile_pattern(&variant.value)?;
                if text.contains(SELECT_START) {
                    return Err(format!("a selection in a selection: {text}"));
                }
                let _ = write!(compiled, "{VARIANT_START}{key}{KEY_END}{text}");
            }
            compiled.push(SELECT_END);
            compiled
        }
    })
}

/// Returns the variable that an expression refers to. A call such as `NUMBER($count)` counts as its first
/// argument.
fn variable_name(inline: &InlineExpression<&str>) -> Result<String, String> {
    match inline {
        InlineExpression::VariableReference { id } => Ok(id.name.to_owned()),
        InlineExpression::FunctionReference { arguments, .. } => {
            arguments.positional.first().map_or_else(|| Ok(String::new()), variable_name)
        }
        other => Err(format!("not provided for: {other:?}")),
    }
}

//! Turns a source file into the expression that `guest/modules.js` loads.
//!
//! A CommonJS file becomes a function, as in Node.js. So does an ES module, instead of using QuickJS's own modules:
//! the two kinds can then load each other, and a program can be exported as one script. Its `import` and `export`
//! declarations are replaced with a table for the loader, and a `with` statement puts its imports in scope. The code
//! keeps its lines, and its columns wherever the replacement fits.

use std::ops::Range;

use crate::program::quote;
use crate::scan::Token::{self, Symbol, Word};
use crate::scan::tokenize;

/// The name of a file's handle to the loader. It replaces `import` in `import()` and `import.meta`, and is as long.
const HANDLE: &str = "$mport";
/// The variable for a default export that has no name.
const DEFAULT: &str = "$default";

/// The two kinds of source file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Format {
    CommonJs,
    EsModule,
}

impl Format {
    /// The formats that a file may have. As in Node.js, a `.js` file is an ES module if it compiles only as one.
    pub(crate) fn candidates(path: &str) -> &'static [Self] {
        match path.rsplit('.').next() {
            Some("mjs") => &[Self::EsModule],
            Some("cjs" | "json") => &[Self::CommonJs],
            _ => &[Self::CommonJs, Self::EsModule],
        }
    }

    /// The start of the expression, which has no line break.
    pub(crate) const fn header(self) -> &'static str {
        match self {
            Self::CommonJs => "function (exports, require, module, __filename, __dirname, $mport) {",
            Self::EsModule => {
                "{ instantiate($mport) { with ($mport.scope) return async function () { 'use strict'; \
                 try { if ($mport.link($declarations())) await $mport.dependencies;"
            }
        }
    }

    /// The rest of the expression, from the file's first character on. An ES module must be valid.
    pub(crate) fn body(self, path: &str, source: &str) -> String {
        let code = code(path, source);
        if self == Self::CommonJs && !code.contains("import") {
            return format!("{code}\n}}");
        }
        let mut rewriter = Rewriter::new(&code);
        rewriter.replace_import_expressions(self);
        if self == Self::CommonJs {
            return format!("{}\n}}", rewriter.rewritten());
        }
        rewriter.replace_declarations();
        let (exports, requests) = (rewriter.exports.concat(), rewriter.requests.concat());
        format!(
            "{}\n;$mport.finish(); \
             function $declarations() {{ return {{ exports: [{exports}], requests: [{requests}] }}; }} \
             }} catch (error) {{ $mport.fail(error); }} }}; }} }}",
            rewriter.rewritten()
        )
    }
}

/// Returns a file as JavaScript that is valid inside a function, keeping its lines and columns.
pub(crate) fn code(path: &str, source: &str) -> String {
    // Node.js ignores a byte order mark, which a scenario's code can contain.
    let source = source.strip_prefix('\u{feff}').unwrap_or(source);
    if path.ends_with(".json") {
        return format!("module.exports = JSON.parse({});", quote(source));
    }
    source.strip_prefix("#!").map_or_else(|| source.to_owned(), |rest| format!("//{rest}"))
}

/// Collects the edits to one file. Positions are indices of tokens.
struct Rewriter<'a> {
    source: &'a str,
    tokens: Vec<Token<'a>>,
    spans: Vec<Range<usize>>,
    /// The bytes to replace, and their replacements.
    edits: Vec<(Range<usize>, String)>,
    /// The entries of the loader's `Declarations`, each followed by a comma.
    exports: Vec<String>,
    /// A *request* is an `import` or `export` declaration that names another module.
    requests: Vec<String>,
}

impl<'a> Rewriter<'a> {
    fn new(source: &'a str) -> Self {
        let (tokens, spans) = tokenize(source);
        Self { source, tokens, spans, edits: Vec::new(), exports: Vec::new(), requests: Vec::new() }
    }

    fn rest(&self, index: usize) -> &[Token<'a>] {
        self.tokens.get(index..).unwrap_or_default()
    }

    /// Whether the token is this keyword, as opposed to a property with its name.
    fn is_keyword(&self, index: usize, keyword: &str) -> bool {
        let is_property = match self.tokens[..index] {
            // Several dots are the spread operator.
            [.., Symbol('.'), Symbol('.')] => false,
            [.., Symbol('.' | '#')] => true,
            _ => false,
        };
        self.tokens[index] == Word(keyword) && !is_property
    }

    /// The position after a token or, if it opens a bracket, after the closing one.
    fn skip(&self, mut index: usize) -> usize {
        let mut depth = 0;
        while let Some(token) = self.tokens.get(index) {
            depth += i32::from(matches!(token, Symbol('(' | '[' | '{')));
            depth -= i32::from(matches!(token, Symbol(')' | ']' | '}')));
            index += 1;
            if depth <= 0 {
                break;
            }
        }
        index
    }

    fn replace(&mut self, tokens: Range<usize>, text: &str) {
        self.edits.push((self.spans[tokens.start].start..self.spans[tokens.end - 1].end, text.to_owned()));
    }

    fn rewritten(&mut self) -> String {
        self.edits.sort_by_key(|(bytes, _)| bytes.start);
        let (mut code, mut copied) = (String::new(), 0);
        for (bytes, text) in &self.edits {
            let Some(unchanged) = self.source.get(copied..bytes.start) else { continue };
            let old = &self.source[bytes.clone()];
            let line_breaks = "\n".repeat(old.matches('\n').count());
            let padding = match old.rsplit_once('\n') {
                Some((_, last_line)) => last_line.len(),
                None => old.len().saturating_sub(text.len()),
            };
            code.extend([unchanged, text.as_str(), &line_breaks, &" ".repeat(padding)]);
            copied = bytes.end;
        }
        code + &self.source[copied..]
    }

    fn replace_import_expressions(&mut self, format: Format) {
        for index in 0..self.tokens.len() {
            let is_expression = self.is_keyword(index, "import")
                && match self.rest(index + 1) {
                    [Symbol('.'), ..] => format == Format::EsModule,
                    // A brace after the parentheses means that this defines a method.
                    [Symbol('('), ..] => !matches!(self.rest(self.skip(index + 1)), [Symbol('{'), ..]),
                    _ => false,
                };
            if is_expression {
                self.replace(index..index + 1, HANDLE);
            }
        }
    }

    /// Goes through the top level, which is the only place where a declaration can be.
    fn replace_declarations(&mut self) {
        let mut index = 0;
        while index < self.tokens.len() {
            let end = match self.rest(index + 1) {
                [Symbol('(' | '.'), ..] => None,
                _ if self.is_keyword(index, "import") => self.replace_request(index),
                _ if self.is_keyword(index, "export") => self.replace_export(index),
                _ => None,
            };
            index = end.unwrap_or_else(|| self.skip(index));
        }
    }

    /// A word, or a string with its quotes.
    fn text(&self, index: usize) -> &'a str {
        self.spans.get(index).map_or("", |span| &self.source[span.clone()])
    }

    /// A word or a string, as a JavaScript string.
    fn name(&self, index: usize) -> String {
        if let [Word(word), ..] = self.rest(index) { quote(word) } else { self.text(index).to_owned() }
    }

    /// Returns the positions of the two names of each entry in a list such as `{ a, b as c }`.
    fn name_list(&self, opening: usize) -> Vec<(usize, usize)> {
        let (mut index, closing) = (opening + 1, self.skip(opening) - 1);
        let mut entries = Vec::new();
        while index < closing {
            let alias = if matches!(self.rest(index + 1), [Word("as"), ..]) { index + 2 } else { index };
            entries.push((index, alias));
            index = alias + 2;
        }
        entries
    }

    /// Replaces a declaration that names another module, and returns the position after it.
    ///
    /// A function takes its place, through which the loader runs that module. An error then points at this line.
    fn replace_request(&mut self, start: usize) -> Option<usize> {
        // Pairs of a name in the other module and its alias here, as JavaScript. `null` stands for `*`.
        let mut names = Vec::new();
        let mut index = start + 1;
        let specifier = loop {
            match self.rest(index) {
                [Token::String(_), ..] => break index,
                [Word("from"), Token::String(_), ..] => break index + 1,
                [Symbol('{'), ..] => {
                    let entries = self.name_list(index).into_iter();
                    names.extend(entries.map(|(name, alias)| (self.name(name), self.name(alias))));
                }
                [Symbol('*'), Word("as"), ..] => {
                    index += 2;
                    names.push(("null".to_owned(), self.name(index)));
                }
                [Symbol('*'), ..] => names.push(("null".to_owned(), "null".to_owned())),
                [Symbol(','), ..] => {}
                [Word(_), ..] => names.push((quote("default"), self.name(index))),
                _ => return None,
            }
            index = self.skip(index);
        };
        let has_attributes = matches!(self.rest(specifier + 1), [Word("with"), Symbol('{'), ..]);
        let end = if has_attributes { self.skip(specifier + 2) } else { specifier + 1 };
        let function = format!("import${}", self.requests.len());
        let names: Vec<String> = names.iter().map(|(name, alias)| format!("[{name}, {alias}]")).collect();
        self.requests.push(format!(
            "{{ specifier: {}, isExport: {}, names: [{}], atLine: {function} }},",
            self.text(specifier),
            self.tokens[start] == Word("export"),
            names.join(", ")
        ));
        self.replace(start..end, &format!("function {function}(f){{f()}}"));
        Some(end)
    }

    fn export(&mut self, name: &str, variable: &str) {
        self.exports.push(format!("[{name}, () => {variable}],"));
    }

    /// Replaces the start of an `export` declaration, and returns the position after that start.
    fn replace_export(&mut self, start: usize) -> Option<usize> {
        let mut end = start + 1;
        match *self.rest(end).first()? {
            Symbol('*') => return self.replace_request(start),
            Symbol('{') => {
                if let [Word("from"), Token::String(_), ..] = self.rest(self.skip(end)) {
                    return self.replace_request(start);
                }
                for (variable, name) in self.name_list(end) {
                    self.export(&self.name(name), self.text(variable));
                }
                end = self.skip(end);
            }
            Word("default") => return Some(self.replace_default_export(start)),
            Word("const" | "let" | "var") => {
                let mut separator = end;
                while separator == end || matches!(self.rest(separator), [Symbol(','), ..]) {
                    self.export_pattern(separator + 1);
                    separator = self.expression_end(separator + 1);
                }
            }
            _ => {
                let name = self.name_position(end)?;
                self.export(&self.name(name), self.text(name));
            }
        }
        self.replace(start..end, ";");
        Some(end)
    }

    /// If a function or a class starts at `index`, returns the position at which its name belongs.
    fn name_position(&self, index: usize) -> Option<usize> {
        match self.rest(index) {
            [Word("async"), Word("function"), ..] => self.name_position(index + 1),
            [Word("function"), Symbol('*'), ..] => Some(index + 2),
            [Word("function" | "class"), ..] => Some(index + 1),
            _ => None,
        }
    }

    fn replace_default_export(&mut self, start: usize) -> usize {
        let value = start + 2;
        let (variable, end, text) = match self.name_position(value) {
            Some(name) if matches!(self.rest(name), [Word(word), ..] if *word != "extends") => {
                (self.text(name), value, ";".to_owned())
            }
            Some(name) => {
                let keywords: Vec<&str> = (value..name).map(|index| self.text(index)).collect();
                (DEFAULT, name, format!(";{} {DEFAULT} ", keywords.join(" ")))
            }
            None => (DEFAULT, value, format!(";let {DEFAULT}=")),
        };
        self.export(&quote("default"), variable);
        self.replace(start..end, &text);
        end
    }

    /// Exports the variables of a name, or of a pattern such as `{ a, b: [c], d = 1, ...e }`.
    fn export_pattern(&mut self, start: usize) {
        if let [Word(name), ..] = *self.rest(start) {
            return self.export(&quote(name), name);
        }
        let (mut index, closing) = (start + 1, self.skip(start) - 1);
        while index < closing {
            if let Symbol(',' | '.') = self.tokens[index] {
                index += 1;
                continue;
            }
            if let [Symbol(':'), ..] = self.rest(self.skip(index)) {
                index = self.skip(index) + 1;
            }
            self.export_pattern(index);
            index = self.expression_end(index);
        }
    }

    /// The position of the comma or the closing bracket after an expression, or of the end of its statement.
    fn expression_end(&self, start: usize) -> usize {
        let mut index = self.skip(start);
        while let Some(token) = self.tokens.get(index) {
            let is_end = match token {
                Symbol(symbol) => matches!(symbol, ',' | ';' | ')' | ']' | '}'),
                Word("in" | "instanceof") => false,
                // JavaScript inserts a semicolon between two operands on different lines.
                _ => {
                    let gap = &self.source[self.spans[index - 1].end..self.spans[index].start];
                    gap.contains('\n') && self.tokens[index - 1].ends_operand()
                }
            };
            if is_end {
                break;
            }
            index = self.skip(index);
        }
        index
    }
}

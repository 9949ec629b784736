//! A recursive-descent parser that also checks types.
//!
//! The page downloads this parser, and the `promql-parser` crate is six times as large. A WebAssembly module that
//! only parses a query (opt-level `z`, fat LTO, `gzip -9`) has 491 kB with `promql-parser` 0.11, and 80 kB with this
//! crate. The library also needs about 45 more crates, and its errors are English sentences, which the page could not
//! translate. Its Unicode tables are static data, which every visitor would download, because only code loads on demand.

mod binary;
mod regex;
mod selector;
mod tokens;

use crate::ast::{Expr, Grouping, MAX_DEPTH, Node};
use crate::error::{Error, ErrorKind, Result};
use crate::functions::{self, Aggregator, Function, Signature};

pub(crate) use regex::unanchored_regex;
pub(crate) use tokens::parse_duration;

const MAX_QUERY_CHARS: usize = 64 * 1024;

pub(crate) fn check_length(text: &str) -> Result<()> {
    if text.chars().nth(MAX_QUERY_CHARS).is_some() {
        return Err(Error::new(ErrorKind::TooLong).expecting(MAX_QUERY_CHARS));
    }
    Ok(())
}

pub(crate) fn query(text: &str) -> Result<Expr> {
    check_length(text)?;
    let mut parser = Parser::new(text);
    let expr = parser.expression(0)?;
    if parser.rest.is_empty() { Ok(expr) } else { Err(parser.unexpected()) }
}

pub(crate) struct Parser<'a> {
    /// The input from the next token on.
    pub rest: &'a str,
    /// The number of characters before `rest`.
    position: usize,
    depth: u32,
}

impl<'a> Parser<'a> {
    pub(crate) fn new(text: &'a str) -> Self {
        let mut parser = Self { rest: text, position: 0, depth: 0 };
        parser.advance(0);
        parser
    }

    /// Parses an expression whose operators have at least this precedence.
    fn expression(&mut self, min_precedence: u8) -> Result<Expr> {
        if self.depth == MAX_DEPTH {
            return Err(self.error(ErrorKind::TooDeep).expecting(MAX_DEPTH));
        }
        self.depth += 1;
        let left = self.unary()?;
        let expr = self.binary_operators(left, min_precedence)?;
        self.depth -= 1;
        Ok(expr)
    }

    fn unary(&mut self) -> Result<Expr> {
        let position = self.position;
        let is_negated = self.eat("-");
        if is_negated || self.eat("+") {
            let operand = self.expression(binary::POWER)?;
            operand.require_scalar_or_vector()?;
            return if is_negated {
                Expr::new(Node::Negate(Box::new(operand)), position)
            } else {
                Ok(operand)
            };
        }
        if self.eat("(") {
            let inner = self.expression(0)?;
            self.expect(")")?;
            return self.suffixes(inner, true);
        }
        let node = self.primary().map_err(|error| error.at(position))?;
        self.suffixes(Expr::new(node, position)?, false)
    }

    fn primary(&mut self) -> Result<Node> {
        if self.sees_number() {
            return self.number().map(Node::Number);
        } else if self.sees_string() {
            return self.string().map(Node::String);
        } else if self.eat("inf") {
            return Ok(Node::Number(f64::INFINITY));
        } else if self.eat("nan") {
            return Ok(Node::Number(f64::NAN));
        }
        let name = self.peek_word();
        let is_reserved =
            ["on", "ignoring", "group_left", "group_right", "bool"].iter().any(|word| self.sees(word));
        if is_reserved || (name.is_empty() && !self.sees("{")) {
            return Err(self.unexpected());
        }
        self.advance(name.len());
        match Aggregator::named(name) {
            Some(aggregator) if self.sees("(") || self.sees("by") || self.sees("without") => {
                self.aggregation(name, aggregator)
            }
            _ if self.sees("(") => self.call(name),
            _ => self.selector(name),
        }
    }

    fn aggregation(&mut self, name: &str, aggregator: Aggregator) -> Result<Node> {
        let leading = self.grouping("by", "without")?;
        let args = self.arguments(name, &aggregator.signature())?;
        let grouping = if leading.is_some() { leading } else { self.grouping("by", "without")? };
        let mut grouping = grouping.unwrap_or(Grouping::Only(Vec::new()));
        if let Aggregator::CountValues = aggregator {
            require_label_name(&args[0])?;
            if let Grouping::Only(names) = &mut grouping {
                names.push(args[0].text().to_owned());
            }
        }
        Ok(Node::Aggregate(aggregator, grouping, args))
    }

    fn call(&mut self, name: &str) -> Result<Node> {
        let Some(function) = Function::named(name) else {
            let exists = functions::UNSUPPORTED.split(' ').any(|other| other == name);
            return Err(Error::new(if exists { ErrorKind::Unsupported } else { ErrorKind::UnknownFunction })
                .about(name));
        };
        let mut args = self.arguments(name, &function.signature())?;
        match (function, &mut args[..]) {
            (Function::LabelReplace, [_, target, _, _, pattern]) => {
                require_label_name(target)?;
                let regex = regex::anchored_regex(pattern.text(), regex::Groups::Captured, pattern.position);
                pattern.node = Node::Regex(Box::new(regex.map_err(Error::in_evaluation)?));
            }
            (Function::LabelJoin, [_, target, _, sources @ ..]) => {
                require_label_name(target)?;
                sources.iter().try_for_each(require_label_name)?;
            }
            _ => {}
        }
        Ok(Node::Call(function, args))
    }

    fn arguments(&mut self, name: &str, signature: &Signature) -> Result<Vec<Expr>> {
        let Signature { types, min_args, max_args } = *signature;
        let mut args = Vec::new();
        self.expect("(")?;
        let mut has_more = !self.sees(")");
        while has_more {
            args.push(self.expression(0)?);
            has_more = self.eat(",");
        }
        self.expect(")")?;
        if args.len() < min_args || max_args.is_some_and(|max| args.len() > max) {
            let expected = match max_args {
                None => format!("≥ {min_args}"),
                Some(max) if max > min_args => format!("{min_args}–{max}"),
                Some(max) => max.to_string(),
            };
            return Err(Error::new(ErrorKind::ArgumentCount).about(name).expecting(expected));
        }
        for (index, arg) in args.iter().enumerate() {
            arg.require(types[index.min(types.len() - 1)])?;
        }
        Ok(args)
    }

    /// Parses a list of labels after one of two keywords, if either is next.
    fn grouping(&mut self, only: &str, except: &str) -> Result<Option<Grouping>> {
        Ok(if self.eat(only) {
            Some(Grouping::Only(self.label_names()?))
        } else if self.eat(except) {
            Some(Grouping::Except(self.label_names()?))
        } else {
            None
        })
    }

    fn label_names(&mut self) -> Result<Vec<String>> {
        self.list("(", ")", Self::label_name)
    }

    /// Parses items between brackets. A trailing comma is allowed.
    fn list<T>(&mut self, open: &str, close: &str, item: fn(&mut Self) -> Result<T>) -> Result<Vec<T>> {
        let mut items = Vec::new();
        self.expect(open)?;
        while !self.sees(close) {
            items.push(item(self)?);
            if !self.eat(",") {
                break;
            }
        }
        self.expect(close)?;
        Ok(items)
    }

    fn label_name(&mut self) -> Result<String> {
        if self.sees_string() {
            let error = Error::new(ErrorKind::InvalidLabel).at(self.position);
            return Some(self.string()?).filter(|name| !name.is_empty()).ok_or(error);
        }
        match self.peek_word() {
            "" => Err(self.unexpected()),
            name if name.contains(':') => Err(self.error(ErrorKind::InvalidLabel)),
            name => {
                self.advance(name.len());
                Ok(name.to_owned())
            }
        }
    }
}

fn require_label_name(arg: &Expr) -> Result<()> {
    let error = Error::new(ErrorKind::InvalidLabel).at(arg.position);
    // A name must be valid UTF-8. The tokenizer has replaced any other bytes.
    if arg.text().is_empty() || arg.text().contains(char::REPLACEMENT_CHARACTER) {
        Err(error.in_evaluation())
    } else {
        Ok(())
    }
}

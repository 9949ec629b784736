//! Parses templates, and checks that their functions and variables exist.

use super::{PREDEFINED, Value, functions};
use crate::error::{Error, ErrorKind, Result};

/// The limit on nesting, which keeps the recursive parser and expander within their stack.
const MAX_DEPTH: usize = 32;
const MAX_ARGUMENTS: usize = 64;

#[derive(Clone, Debug)]
pub(super) enum Node {
    Text(String),
    Action(Pipeline),
    Block { control: Control, pipeline: Pipeline, body: Vec<Self>, otherwise: Vec<Self> },
}

#[derive(Clone, Copy, Debug)]
pub(super) enum Control {
    If,
    With,
    Range,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Pipeline {
    /// The variables that receive the result.
    pub variables: Vec<String>,
    /// Whether they exist already (`=`), or are declared here (`:=`).
    pub is_assignment: bool,
    pub commands: Vec<Command>,
}

#[derive(Clone, Debug)]
pub(super) enum Command {
    Operand(Operand),
    Call(String, Vec<Operand>),
}

#[derive(Clone, Debug)]
pub(super) enum Operand {
    Dot,
    Constant(Value),
    Variable(String),
    Pipeline(Pipeline),
    Field(Box<Self>, String),
}

pub(super) fn template(source: &str) -> Result<Vec<Node>> {
    let variables = PREDEFINED.iter().map(|(name, _)| *name).chain(["$"]).collect();
    let mut parser = Parser { rest: source, variables, depth: 0 };
    let nodes = parser.nodes()?;
    if parser.rest.is_empty() { Ok(nodes) } else { Err(parser.unexpected()) }
}

struct Parser<'a> {
    rest: &'a str,
    /// The variables in scope.
    variables: Vec<&'a str>,
    depth: usize,
}

impl<'a> Parser<'a> {
    fn unexpected(&self) -> Error {
        match self.rest.split_whitespace().next() {
            Some(token) => {
                Error::new(ErrorKind::Unexpected).about(token.chars().take(20).collect::<String>())
            }
            None => Error::new(ErrorKind::MissingToken).expecting("}}"),
        }
    }

    fn descend(&mut self) -> Result<()> {
        self.depth += 1;
        if self.depth > MAX_DEPTH { Err(Error::new(ErrorKind::TemplateTooLarge)) } else { Ok(()) }
    }

    /// Skips whitespace, and then consumes the token if it is next.
    fn eat(&mut self, token: &str) -> bool {
        self.rest = self.rest.trim_start();
        let Some(rest) = self.rest.strip_prefix(token) else { return false };
        self.rest = rest;
        true
    }

    /// Returns the name that follows the next `skipped` bytes, together with those.
    fn peek_name(&self, skipped: usize) -> &'a str {
        let length = self.rest[skipped..].find(|c: char| !c.is_alphanumeric() && c != '_');
        &self.rest[..length.map_or(self.rest.len(), |length| skipped + length)]
    }

    fn take_name(&mut self, skipped: usize) -> &'a str {
        let name = self.peek_name(skipped);
        self.rest = &self.rest[name.len()..];
        name
    }

    fn eat_keyword(&mut self, keyword: &str) -> bool {
        self.rest = self.rest.trim_start();
        self.peek_name(0) == keyword && self.eat(keyword)
    }

    fn close_action(&mut self) -> Result<()> {
        if self.eat("-}}") {
            self.rest = self.rest.trim_start();
        } else if !self.eat("}}") {
            return Err(self.unexpected());
        }
        Ok(())
    }

    /// Parses text and actions up to the end of the template, or to the keyword `else` or `end`.
    fn nodes(&mut self) -> Result<Vec<Node>> {
        let (mut nodes, scope) = (Vec::new(), self.variables.len());
        while let Some((text, action)) = self.rest.split_once("{{") {
            let trimmed = action.strip_prefix('-').filter(|rest| rest.starts_with(char::is_whitespace));
            nodes.push(Node::Text(if trimmed.is_some() { text.trim_end() } else { text }.to_owned()));
            self.rest = trimmed.unwrap_or(action).trim_start();
            if ["else", "end"].contains(&self.peek_name(0)) {
                self.variables.truncate(scope);
                return Ok(nodes);
            } else if self.eat("/*") {
                self.rest = self.rest.split_once("*/").map_or("", |(_, rest)| rest);
                self.close_action()?;
            } else if let Some(control) = self.control() {
                nodes.push(self.block(control)?);
            } else {
                nodes.push(Node::Action(self.pipeline()?));
                self.close_action()?;
            }
        }
        nodes.push(Node::Text(std::mem::take(&mut self.rest).to_owned()));
        Ok(nodes)
    }

    fn control(&mut self) -> Option<Control> {
        let controls = [("if", Control::If), ("with", Control::With), ("range", Control::Range)];
        controls.into_iter().find(|(keyword, _)| self.eat_keyword(keyword)).map(|(_, control)| control)
    }

    /// Parses a block after its keyword, including its `end`.
    fn block(&mut self, control: Control) -> Result<Node> {
        self.descend()?;
        let scope = self.variables.len();
        let pipeline = self.pipeline()?;
        self.close_action()?;
        let body = self.nodes()?;
        let has_else = self.eat_keyword("else");
        // After `else if`, the two blocks share one `end`.
        let otherwise = if has_else && let Some(control) = self.control() {
            vec![self.block(control)?]
        } else {
            let otherwise =
                if has_else { self.close_action().and_then(|()| self.nodes())? } else { Vec::new() };
            if !self.eat_keyword("end") {
                return Err(Error::new(ErrorKind::MissingToken).expecting("{{ end }}"));
            }
            self.close_action()?;
            otherwise
        };
        self.variables.truncate(scope);
        self.depth -= 1;
        Ok(Node::Block { control, pipeline, body, otherwise })
    }

    fn pipeline(&mut self) -> Result<Pipeline> {
        let (start, mut names) = (self.rest, Vec::new());
        while self.rest.trim_start().starts_with('$') {
            self.rest = self.rest.trim_start();
            names.push(self.take_name(1));
            if !self.eat(",") {
                break;
            }
        }
        let is_declaration = !names.is_empty() && self.eat(":=");
        let is_assignment = !names.is_empty() && !is_declaration && self.eat("=");
        if is_assignment {
            names.iter().try_for_each(|name| self.require_variable(name))?;
        } else if !is_declaration {
            (self.rest, names) = (start, Vec::new());
        }
        let mut commands = vec![self.command(false)?];
        while self.eat("|") {
            commands.push(self.command(true)?);
        }
        self.variables.extend(&names);
        Ok(Pipeline { variables: names.into_iter().map(str::to_owned).collect(), is_assignment, commands })
    }

    fn require_variable(&self, name: &str) -> Result<()> {
        if self.variables.contains(&name) {
            Ok(())
        } else {
            Err(Error::new(ErrorKind::TemplateUnknown).about(name))
        }
    }

    /// Consumes the name of a function, if one is next.
    fn function(&mut self) -> Result<Option<String>> {
        self.rest = self.rest.trim_start();
        match self.peek_name(0) {
            "true" | "false" => Ok(None),
            name if !name.starts_with(char::is_alphabetic) => Ok(None),
            name if functions::exists(name) => Ok(Some(self.take_name(0).to_owned())),
            name => Err(Error::new(ErrorKind::TemplateUnknown).about(name)),
        }
    }

    fn command(&mut self, is_piped: bool) -> Result<Command> {
        let Some(name) = self.function()? else {
            return if is_piped { Err(self.unexpected()) } else { self.operand().map(Command::Operand) };
        };
        let mut operands = Vec::new();
        while !["|", ")", "}}", "-}}"].iter().any(|end| self.rest.trim_start().starts_with(end)) {
            if operands.len() == MAX_ARGUMENTS {
                return Err(Error::new(ErrorKind::TemplateTooLarge));
            }
            operands.push(self.operand()?);
        }
        Ok(Command::Call(name, operands))
    }

    fn operand(&mut self) -> Result<Operand> {
        let depth = self.depth;
        let mut operand = self.term()?;
        while self.sees_field() {
            self.descend()?;
            operand = Operand::Field(Box::new(operand), self.take_name(1)[1..].to_owned());
        }
        self.depth = depth;
        Ok(operand)
    }

    fn sees_field(&self) -> bool {
        self.rest
            .strip_prefix('.')
            .is_some_and(|name| name.starts_with(|c: char| c.is_alphabetic() || c == '_'))
    }

    fn term(&mut self) -> Result<Operand> {
        if let Some(name) = self.function()? {
            let commands = vec![Command::Call(name, Vec::new())];
            return Ok(Operand::Pipeline(Pipeline { commands, ..Pipeline::default() }));
        }
        Ok(match self.rest.as_bytes() {
            [b'(', ..] => {
                self.eat("(");
                self.descend()?;
                // Go would let a declaration escape the parentheses, although `and` or `or` may skip it.
                let scope = self.variables.len();
                let pipeline = self.pipeline()?;
                self.variables.truncate(scope);
                if !self.eat(")") {
                    return Err(Error::new(ErrorKind::MissingToken).expecting(")"));
                }
                Operand::Pipeline(pipeline)
            }
            [b'$', ..] => {
                let name = self.take_name(1);
                self.require_variable(name)?;
                Operand::Variable(name.to_owned())
            }
            [b'"' | b'`', ..] => {
                let mut tokens = crate::parse::Parser::new(self.rest);
                let text = tokens.string().map_err(|error| Error { position: None, ..error })?;
                self.rest = tokens.rest;
                Operand::Constant(Value::Text(text))
            }
            [b'.', b'0'..=b'9', ..] | [b'0'..=b'9' | b'-' | b'+', ..] => Operand::Constant(self.number()?),
            [b'.', ..] => {
                if !self.sees_field() {
                    self.eat(".");
                }
                Operand::Dot
            }
            [b't' | b'f', ..] => Operand::Constant(Value::Bool(self.take_name(0) == "true")),
            _ => return Err(self.unexpected()),
        })
    }

    fn number(&mut self) -> Result<Value> {
        let length = self.rest.find(|c: char| !c.is_ascii_alphanumeric() && !".+-".contains(c));
        let (token, rest) = self.rest.split_at(length.unwrap_or(self.rest.len()));
        let value = token.parse().map(Value::Int).or_else(|_| token.parse().map(Value::Float));
        let value = value.map_err(|_| self.unexpected())?;
        self.rest = rest;
        Ok(value)
    }
}

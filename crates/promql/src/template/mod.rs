//! The templates in the labels and annotations of alerting rules.
//!
//! The language is Go's `text/template`, without `define`, `template`, `block`, `break` and `continue`. The functions
//! are those of Prometheus's `template/template.go`, and the variables those of its `rules/alerting.go`.

mod format;
mod functions;
mod parse;

use std::rc::Rc;

use crate::error::{Error, ErrorKind, Result};
use crate::{Labels, Options, Sample, Store};
use parse::{Command, Control, Node, Operand, Pipeline};

/// The limit on the length of a result, and of every string on the way to it.
const MAX_BYTES: usize = 64 * 1024;
/// The limit on the commands and loop iterations of one expansion.
const MAX_STEPS: usize = 10_000;
/// The variables that Prometheus declares, each with its field of `.`.
const PREDEFINED: [(&str, &str); 4] = [
    ("$labels", "Labels"),
    ("$value", "Value"),
    ("$externalLabels", "ExternalLabels"),
    ("$externalURL", "ExternalURL"),
];

/// A template with valid syntax.
#[derive(Clone, Debug)]
pub struct Template {
    source: String,
    nodes: Vec<Node>,
}

impl Template {
    /// Parses a template.
    ///
    /// # Errors
    /// If it is invalid, or uses an unknown function or variable.
    pub fn parse(source: &str) -> std::result::Result<Self, Error> {
        Ok(Self { source: source.to_owned(), nodes: parse::template(source)? })
    }

    /// Returns a template that always expands to `text`.
    pub fn verbatim(text: &str) -> Self {
        Self { source: text.to_owned(), nodes: vec![Node::Text(text.to_owned())] }
    }

    /// Returns the text from which the template was made.
    pub fn source(&self) -> &str {
        &self.source
    }

    /// Expands the template for one series of an alert's result. The function `query` reads `store` at `time`.
    ///
    /// # Errors
    /// If a function gets unsuitable arguments, a query fails, or the result is too large.
    pub fn expand(
        &self,
        sample: &Sample,
        store: &Store,
        time: i64,
        options: &Options,
    ) -> std::result::Result<String, Error> {
        let alert = Value::Sample(sample.clone());
        let mut variables = vec![("$", alert.clone())];
        for (name, field) in PREDEFINED {
            variables.push((name, alert.field(field)?));
        }
        let mut expander = Expander { store, time, options, variables, steps: 0, out: String::new() };
        expander.run(&self.nodes, &alert)?;
        Ok(expander.out)
    }
}

#[derive(Clone, Debug)]
enum Value {
    Bool(bool),
    Int(i64),
    Float(f64),
    Text(String),
    Labels(Labels),
    Sample(Sample),
    Vector(Rc<[Sample]>),
}

impl Value {
    fn is_true(&self) -> bool {
        match self {
            Self::Bool(value) => *value,
            Self::Int(value) => *value != 0,
            Self::Float(value) => *value != 0.0,
            Self::Text(text) => !text.is_empty(),
            Self::Labels(labels) => labels.iter().next().is_some(),
            Self::Sample(_) => true,
            Self::Vector(samples) => !samples.is_empty(),
        }
    }

    fn field(&self, name: &str) -> Result<Self> {
        Ok(match (self, name) {
            (Self::Labels(labels), _) => Self::Text(labels.get(name).to_owned()),
            (Self::Sample(sample), "Labels") => Self::Labels(sample.labels.clone()),
            (Self::Sample(sample), "Value") => Self::Float(sample.value),
            (Self::Sample(_), "ExternalLabels") => Self::Labels(Labels::default()),
            (Self::Sample(_), "ExternalURL") => Self::Text(String::new()),
            _ => return Err(Error::new(ErrorKind::TemplateUnknown).about(format!(".{name}"))),
        })
    }

    /// Returns the keys and elements that `range` visits.
    fn entries(&self) -> Result<Vec<(Self, Self)>> {
        let text = |text: &str| Self::Text(text.to_owned());
        match self {
            Self::Labels(labels) => {
                Ok(labels.iter().map(|(name, value)| (text(name), text(value))).collect())
            }
            Self::Vector(samples) => {
                Ok((0..).map(Self::Int).zip(samples.iter().cloned().map(Self::Sample)).collect())
            }
            _ => Err(unsuitable("range")),
        }
    }
}

fn unsuitable(function: &str) -> Error {
    Error::new(ErrorKind::TemplateArguments).about(function)
}

fn check_size(bytes: usize) -> Result<()> {
    if bytes > MAX_BYTES { Err(Error::new(ErrorKind::TemplateTooLarge)) } else { Ok(()) }
}

struct Expander<'a> {
    store: &'a Store,
    time: i64,
    options: &'a Options,
    /// The variables in scope, innermost last.
    variables: Vec<(&'a str, Value)>,
    steps: usize,
    out: String,
}

impl<'a> Expander<'a> {
    fn charge(&mut self, steps: usize) -> Result<()> {
        self.steps += steps;
        if self.steps > MAX_STEPS { Err(Error::new(ErrorKind::TemplateTooLarge)) } else { Ok(()) }
    }

    fn run(&mut self, nodes: &'a [Node], dot: &Value) -> Result<()> {
        let scope = self.variables.len();
        for node in nodes {
            match node {
                Node::Text(text) => self.out.push_str(text),
                Node::Action(pipeline) => {
                    let value = self.pipeline(pipeline, dot)?;
                    if pipeline.variables.is_empty() {
                        self.out.push_str(&value.to_text());
                    }
                }
                Node::Block { control, pipeline, body, otherwise } => {
                    self.block(*control, pipeline, [body, otherwise], dot)?;
                }
            }
            check_size(self.out.len())?;
        }
        self.variables.truncate(scope);
        Ok(())
    }

    fn block(
        &mut self,
        control: Control,
        pipeline: &'a Pipeline,
        [body, otherwise]: [&'a [Node]; 2],
        dot: &Value,
    ) -> Result<()> {
        let scope = self.variables.len();
        let value = self.pipeline(pipeline, dot)?;
        match control {
            _ if !value.is_true() => self.run(otherwise, dot)?,
            Control::If => self.run(body, dot)?,
            Control::With => self.run(body, &value)?,
            Control::Range => {
                for (key, element) in value.entries()? {
                    self.charge(1)?;
                    for (name, value) in pipeline.variables.iter().rev().zip([element.clone(), key]) {
                        *self.variable(name) = value;
                    }
                    self.run(body, &element)?;
                }
            }
        }
        self.variables.truncate(scope);
        Ok(())
    }

    fn variable(&mut self, name: &str) -> &mut Value {
        let found = self.variables.iter_mut().rfind(|(other, _)| *other == name);
        &mut found.expect("the parser checks that variables are declared").1
    }

    fn pipeline(&mut self, pipeline: &'a Pipeline, dot: &Value) -> Result<Value> {
        let mut piped = None;
        for command in &pipeline.commands {
            piped = Some(self.command(command, piped, dot)?);
        }
        let value = piped.expect("the parser rejects an empty pipeline");
        for name in &pipeline.variables {
            if pipeline.is_assignment {
                *self.variable(name) = value.clone();
            } else {
                self.variables.push((name, value.clone()));
            }
        }
        Ok(value)
    }

    fn command(&mut self, command: &'a Command, piped: Option<Value>, dot: &Value) -> Result<Value> {
        self.charge(1)?;
        let (name, operands) = match command {
            Command::Operand(operand) => return self.operand(operand, dot),
            Command::Call(name, operands) => (name.as_str(), operands),
        };
        let mut args = Vec::new();
        for operand in operands {
            let value = self.operand(operand, dot)?;
            // `and` and `or` stop at the first argument that decides the result.
            if matches!(name, "and" | "or") && value.is_true() == (name == "or") {
                return Ok(value);
            }
            args.push(value);
        }
        args.extend(piped);
        let result = self.call(name, &args)?;
        if let Value::Text(text) = &result {
            check_size(text.len())?;
        }
        Ok(result)
    }

    fn operand(&mut self, operand: &'a Operand, dot: &Value) -> Result<Value> {
        Ok(match operand {
            Operand::Dot => dot.clone(),
            Operand::Constant(value) => value.clone(),
            Operand::Variable(name) => self.variable(name).clone(),
            Operand::Pipeline(pipeline) => self.pipeline(pipeline, dot)?,
            Operand::Field(base, name) => self.operand(base, dot)?.field(name)?,
        })
    }
}

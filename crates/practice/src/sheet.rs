//! Printed sheets for a class, with a different set of problems for each student, and their answer keys.

use std::fmt::Write as _;

use netsplit_lab::i18n::text::language;
use netsplit_lab::stage::Color;
use netsplit_lab::stage::svg::{self, escape};
use netsplit_sim::draw;

use crate::canvas::{Phase, View};
use crate::class_list;
use crate::problem::{Error, Problem};
use crate::question::{Answer, Field, Input};
use crate::set::ProblemSet;

const MAX_STUDENTS: usize = 1000;
const MAX_IDENTIFIER_CHARS: usize = 80;
const PROBLEMS_PER_PAGE: usize = 4;
const CREDIT_SALT: u64 = u64::from_be_bytes(*b"credited");
const STYLE: &str = include_str!("sheet.css");

/// The students of a class, each with their own set of problems.
#[derive(Clone, Debug)]
pub struct Class(Vec<(String, ProblemSet)>);

impl Class {
    /// Reads a list or a table of students. A student's problems depend on their identifier, on `template`, and
    /// on whether the sheets are for credit, because a practice sheet's code opens its solutions.
    ///
    /// # Errors
    /// Fails if the list is empty or too long, or names the line that is not a usable identifier.
    pub fn new(list: &str, template: &ProblemSet, is_for_credit: bool) -> Result<Self, Error> {
        let seed = if is_for_credit { draw::join(template.seed(), CREDIT_SALT) } else { template.seed() };
        let mut students: Vec<(String, ProblemSet)> = Vec::new();
        for (line, student) in class_list::identifiers(list)? {
            if student.chars().any(char::is_control) {
                return Err(Error(say!("practice-error-student-binary", line = line)));
            } else if student.chars().count() > MAX_IDENTIFIER_CHARS {
                return Err(Error(say!(
                    "practice-error-student-long",
                    line = line,
                    max = MAX_IDENTIFIER_CHARS
                )));
            } else if students.iter().any(|(other, _)| *other == student) {
                return Err(Error(say!("practice-error-student-twice", line = line, student = student)));
            } else if students.len() == MAX_STUDENTS {
                return Err(Error(say!("practice-error-students-many", max = MAX_STUDENTS)));
            }
            let mut set = template.with_seed(draw::join(seed, draw::hash_bytes(student.as_bytes())));
            // Two students of a large class occasionally draw the same seed.
            while students.iter().any(|(_, other)| *other == set) {
                set = set.with_seed(set.seed() + 1);
            }
            students.push((student, set));
        }
        if students.is_empty() { Err(Error(say!("practice-error-no-students"))) } else { Ok(Self(students)) }
    }

    /// Returns each student's identifier and problems.
    pub fn students(&self) -> &[(String, ProblemSet)] {
        &self.0
    }
}

/// Two HTML documents that grow by one student at a time: the sheets and their answer keys.
#[derive(Clone, Debug, Default)]
pub struct Sheets {
    is_for_credit: bool,
    sheets: String,
    keys: String,
}

impl Sheets {
    /// Starts both documents. A sheet that `is_for_credit` lacks the code that opens its solutions.
    pub fn new(is_for_credit: bool) -> Self {
        Self { is_for_credit, ..Self::default() }
    }

    /// Adds a student's pages, and returns their sheet's code.
    ///
    /// # Errors
    /// Fails if the problems cannot be generated.
    pub fn add(&mut self, student: &str, set: &ProblemSet) -> Result<String, Error> {
        let problems = set.problems()?;
        let code = set.code(&problems);
        let sheet_code = if self.is_for_credit { None } else { Some(code.as_str()) };
        let footer = sheet_code.map(|code| say!("practice-sheet-footer", code = code)).unwrap_or_default();
        for (index, page) in problems.chunks(PROBLEMS_PER_PAGE).enumerate() {
            let numbered = || (index * PROBLEMS_PER_PAGE + 1..).zip(page);
            let tasks: String = numbered().map(|(number, problem)| task_section(number, problem)).collect();
            let keys: String = numbered().map(|(number, problem)| key_section(number, problem)).collect();
            self.sheets += &page_of(&say!("practice-sheet"), student, sheet_code, &tasks, &footer);
            self.keys +=
                &page_of(&say!("practice-key"), student, Some(&code), &keys, &say!("practice-key-footer"));
        }
        Ok(code)
    }

    pub fn sheets_html(&self) -> String {
        document(&say!("practice-sheet"), &self.sheets)
    }

    pub fn keys_html(&self) -> String {
        document(&say!("practice-key"), &self.keys)
    }
}

fn document(title: &str, pages: &str) -> String {
    let (language, title) = (language(), escape(title));
    format!(
        "<!doctype html>\n<html lang=\"{language}\"><head><meta charset=\"utf-8\"><title>{title}</title>\n\
         <style>\n{STYLE}</style></head>\n<body>\n{pages}</body></html>\n"
    )
}

fn page_of(title: &str, student: &str, code: Option<&str>, problems: &str, footer: &str) -> String {
    let fact = |name: String, value: &str| format!("<p>{}<bdi>{}</bdi></p>", escape(&name), escape(value));
    let code = code.map(|code| fact(say!("practice-sheet-code"), code)).unwrap_or_default();
    let (title, student, footer) = (escape(title), fact(say!("practice-student"), student), escape(footer));
    format!(
        "<article><header><h1><small>netsplit</small>{title}</h1>{student}{code}</header>\n\
         {problems}<footer>{footer}</footer></article>\n"
    )
}

fn task_section(number: usize, problem: &Problem) -> String {
    let question = problem.question();
    let hints = question.fields.iter().map(|field| field.hint.as_str()).chain([question.assumption.as_str()]);
    let remark = hints.filter(|hint| !hint.is_empty()).collect::<Vec<_>>().join(" ");
    section(number, problem, [&question.text, &remark], &Answer::default(), Phase::Asking(0))
}

fn key_section(number: usize, problem: &Problem) -> String {
    let solution = problem.solution();
    let reasons: Vec<String> =
        (0..problem.question().step_count()).map(|step| problem.explain(&solution, step).reason).collect();
    let mistake = say!(&format!("practice-{}-common-mistake", problem.kind().id()));
    section(number, problem, [&reasons.join(" "), &mistake], &solution, Phase::Key)
}

fn section(number: usize, problem: &Problem, texts: [&str; 2], answer: &Answer, phase: Phase) -> String {
    let (question, [text, remark]) = (problem.question(), texts.map(escape));
    let fields: String =
        question.fields.iter().map(|field| answer_blank(field, answer, phase == Phase::Key)).collect();
    let picture = problem.draw(&View::printed(answer, phase));
    let (title, width, height) = (escape(&question.title), picture.bounds.width, picture.bounds.height);
    let shapes = svg::group(&picture.shapes, &gray);
    format!(
        "<section><div><h2>{number}. {title}</h2><p>{text}</p><p class=\"remark\">{remark}</p>\
         <div class=\"fields\">{fields}</div></div>\
         <svg viewBox=\"0 0 {width} {height}\" role=\"img\" aria-label=\"{title}\">{shapes}</svg></section>\n"
    )
}

/// Returns a field's check boxes, or a line to write on.
fn answer_blank(field: &Field, answer: &Answer, is_key: bool) -> String {
    let mut html = format!("<p><span>{}</span>", escape(&field.label));
    let has_sentences = field.choices().iter().any(|choice| choice.label.contains(' '));
    match &field.input {
        Input::Choice { choices } | Input::Set { choices } if choices.len() <= 4 || has_sentences => {
            for choice in choices {
                let check = if answer.has(&field.id, &choice.id) { "✓" } else { "" };
                let _ = write!(html, "<label><i>{check}</i>{}</label>", escape(&choice.label));
            }
        }
        _ if is_key => html += &format!("<b>{}</b>", escape(&field.format(answer))),
        Input::Numbers { labels, .. } => {
            html += &format!("<b></b><small>{}</small>", escape(&labels.join(", ")))
        }
        _ => html += "<b></b>",
    }
    html + "</p>"
}

/// Returns the gray that stands for a color on paper.
fn gray(color: Color) -> String {
    let gray = match color {
        Color::STAGE | Color::SURFACE | Color::INVERSE => "#fff",
        _ if color == Color::INK.contrast() => "#fff",
        Color::RAISED | Color::HAIRLINE => "#e8e8e8",
        Color::LINE => "#bbb",
        Color::STRONG_LINE => "#666",
        Color::INK | Color::BAD => "#000",
        _ => "#444",
    };
    gray.to_owned()
}

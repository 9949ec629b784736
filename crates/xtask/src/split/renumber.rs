//! Copies code from the input module into an output module, translating its indices.
//!
//! An output module has only some of the functions and types, so those are renumbered. Tables, globals and
//! the memory have the same indices in every module.
//!
//! The main module also gains the import `need`, a JavaScript function that downloads a part.

use std::collections::BTreeMap;

use wasm_encoder::reencode::{Error, Reencode};
use wasm_encoder::{CodeSection, FunctionSection, TypeSection, ValType};

use super::module::Module;
use crate::Result;

/// Maps the function and type indices of the input module ("old") to those of one output module ("new").
pub struct Renumberer<'a> {
    module: &'a Module<'a>,
    /// A map from old function index to new function index.
    function_indices: BTreeMap<u32, u32>,
    /// The old indices of the types that were used so far. A type's position is its new index.
    used_types: Vec<u32>,
}

impl<'a> Renumberer<'a> {
    pub fn new(module: &'a Module<'a>, function_indices: BTreeMap<u32, u32>) -> Self {
        Self { module, function_indices, used_types: Vec::new() }
    }

    /// Returns the new index of a function. Panics if the output module does not have that function.
    pub fn map_function(&self, old_index: u32) -> u32 {
        self.function_indices[&old_index]
    }

    /// Returns the new index of a type, adding the type to the output module on first use.
    pub fn map_type(&mut self, old_index: u32) -> u32 {
        let new_index = self.used_types.iter().position(|used| *used == old_index).unwrap_or_else(|| {
            self.used_types.push(old_index);
            self.used_types.len() - 1
        });
        new_index as u32
    }

    /// Returns the new index of the type of `function`, which is an old function index.
    pub fn map_type_of(&mut self, function: u32) -> u32 {
        self.map_type(self.module.function_types[function as usize])
    }

    /// Returns the new index of the type of the `need` import. The input module does not declare this type,
    /// so its old index is taken to be the first unused one.
    pub fn map_need_type(&mut self) -> u32 {
        self.map_type(self.module.types.len() as u32)
    }

    /// Copies the declarations and the bodies of `functions`.
    pub fn copy_functions(&mut self, functions: &[u32]) -> Result<(FunctionSection, CodeSection)> {
        let mut declarations = FunctionSection::new();
        let mut code = CodeSection::new();
        for &function in functions {
            declarations.function(self.map_type_of(function));
            let body = self.module.body(function).ok_or("cannot copy an imported function")?.clone();
            self.parse_function_body(&mut code, body).map_err(reencode_error)?;
        }
        Ok((declarations, code))
    }

    /// Encodes the types that were used. Call this after encoding all other sections.
    pub fn type_section(&mut self) -> Result<TypeSection> {
        let mut section = TypeSection::new();
        for old_index in self.used_types.clone() {
            match self.module.types.get(old_index as usize) {
                Some(ty) => {
                    let ty = self.func_type(ty.clone()).map_err(reencode_error)?;
                    section.ty().func_type(&ty);
                }
                // The type of `need`, which takes a part index.
                None => section.ty().function([ValType::I32], []),
            }
        }
        Ok(section)
    }
}

/// `wasm_encoder` calls these methods for each index that it copies.
impl Reencode for Renumberer<'_> {
    type Error = String;

    fn function_index(&mut self, old_index: u32) -> Result<u32, Error<String>> {
        let new_index = self.function_indices.get(&old_index).copied();
        new_index.ok_or_else(|| Error::UserError(format!("function {old_index} is not in the output module")))
    }

    fn type_index(&mut self, old_index: u32) -> Result<u32, Error<String>> {
        Ok(self.map_type(old_index))
    }

    fn data_index(&mut self, _: u32) -> Result<u32, Error<String>> {
        Err(Error::UserError("instructions that refer to a data segment are not supported".into()))
    }

    fn element_index(&mut self, _: u32) -> Result<u32, Error<String>> {
        Err(Error::UserError("instructions that refer to an element segment are not supported".into()))
    }
}

pub fn reencode_error(error: Error<String>) -> String {
    error.to_string()
}

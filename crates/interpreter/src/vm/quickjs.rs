//! Drives QuickJS through its C interface.
//!
//! Addresses and lengths that come from the instance are not trusted: a bad one gives [`Trap::Internal`].

use std::collections::BTreeSet;

use super::exports::{Function, Global, PAGE_BYTES};
use super::host::Instance;
use super::{Trap, VmError};

/// The address of four bytes for passing an argument or a result by pointer. It is at the far end of the stack.
const SCRATCH: u32 = 16;
/// Flags of `JS_Eval`.
const EVAL_TYPE_MODULE: u32 = 1;
const EVAL_FLAG_COMPILE_ONLY: u32 = 1 << 5;

/// A pointer to a JavaScript value.
pub(crate) type Handle = u32;

/// The QuickJS in one instance.
pub(crate) struct QuickJs<'a>(pub &'a mut Instance);

impl QuickJs<'_> {
    pub(crate) fn initialize(&mut self) -> Result<(), VmError> {
        self.invoke(Function::InitializeLibc, &[])?;
        self.invoke(Function::Init, &[])?;
        // Turn off QuickJS's own stack check, whose error could be caught.
        self.invoke(Function::SetMaxStackSize, &[0])?;
        self.invoke(Function::TrackRejections, &[1])?;
        Ok(())
    }

    pub(crate) fn eval(&mut self, file_name: &str, source: &str) -> Result<Handle, VmError> {
        self.eval_with_flags(file_name, source, 0)
    }

    pub(crate) fn compile_module(&mut self, file_name: &str, source: &str) -> Result<Handle, VmError> {
        self.eval_with_flags(file_name, source, EVAL_TYPE_MODULE | EVAL_FLAG_COMPILE_ONLY)
    }

    fn eval_with_flags(&mut self, file_name: &str, source: &str, flags: u32) -> Result<Handle, VmError> {
        let (name, code) = (self.copy_in(file_name)?, self.copy_in(source)?);
        let result = self.invoke(Function::Eval, &[code, source.len() as u32, name, flags])?;
        self.invoke(Function::Free, &[code])?;
        self.invoke(Function::Free, &[name])?;
        self.check(result)
    }

    pub(crate) fn call_with_text(&mut self, function: Handle, text: &str) -> Result<String, VmError> {
        let bytes = self.copy_in(text)?;
        let argument = self.invoke(Function::NewString, &[bytes, text.len() as u32])?;
        self.invoke(Function::Free, &[bytes])?;
        self.call(function, argument)
    }

    /// Calls a function, with itself as `this`, and frees the argument.
    pub(crate) fn call(&mut self, function: Handle, argument: Handle) -> Result<String, VmError> {
        self.0.write(SCRATCH as usize, &argument.to_le_bytes()).ok_or(Trap::Internal)?;
        let result = self.invoke(Function::Call, &[function, function, 1, SCRATCH])?;
        self.invoke(Function::FreeValue, &[argument])?;
        let result = self.check(result)?;
        Ok(self.take_string(result)?)
    }

    pub(crate) fn run_jobs(&mut self) -> Result<(), VmError> {
        loop {
            match self.invoke(Function::RunJob, &[])?.cast_signed() {
                0 => return Ok(()),
                ..0 => return Err(self.take_exception()?),
                _ => {}
            }
        }
    }

    /// Empties the list of rejections, and returns the reason of the oldest one that has no handler.
    pub(crate) fn take_rejection(&mut self) -> Result<Option<Handle>, Trap> {
        let mut handled = BTreeSet::new();
        let mut oldest = None;
        // The list starts with the newest record, so a handler comes before the rejection that it handles.
        while let record @ 1.. = self.0.get(Global::Rejections).cast_unsigned() {
            let [promise, reason, is_handled, next] = self.read_fields(record)?;
            self.0.set(Global::Rejections, next.cast_signed());
            let identity = self.invoke(Function::ObjectAddress, &[promise])?;
            if is_handled != 0 {
                handled.insert(identity);
            }
            let unused = if handled.contains(&identity) { Some(reason) } else { oldest.replace(reason) };
            for value in unused.into_iter().chain([promise]) {
                self.invoke(Function::FreeValue, &[value])?;
            }
            self.invoke(Function::Free, &[record])?;
        }
        Ok(oldest)
    }

    /// Frees a value, and returns it if it is a string. Any other value gives an empty string.
    pub(crate) fn take_string(&mut self, value: Handle) -> Result<String, Trap> {
        let is_string = self.invoke(Function::IsString, &[value])? != 0;
        let text = if is_string { self.stringify(value)? } else { String::new() };
        self.invoke(Function::FreeValue, &[value])?;
        Ok(text)
    }

    /// Converts a value to a string, which is empty if the conversion throws.
    fn stringify(&mut self, value: Handle) -> Result<String, Trap> {
        let address = self.invoke(Function::GetString, &[value, SCRATCH])?;
        if address == 0 {
            return Ok(String::new());
        }
        let [len] = self.read_fields(SCRATCH)?;
        let mut bytes = vec![0; (len as usize).min(self.0.memory_bytes())];
        self.0.read(address as usize, &mut bytes).ok_or(Trap::Internal)?;
        self.invoke(Function::FreeString, &[address])?;
        // A JavaScript string can contain unpaired surrogates.
        Ok(String::from_utf8(bytes).unwrap_or_else(|error| String::from_utf8_lossy(error.as_bytes()).into()))
    }

    /// Turns QuickJS's exception marker into an error.
    fn check(&mut self, result: Handle) -> Result<Handle, VmError> {
        if self.invoke(Function::IsException, &[result])? == 0 {
            return Ok(result);
        }
        self.invoke(Function::FreeValue, &[result])?;
        Err(self.take_exception()?)
    }

    fn take_exception(&mut self) -> Result<VmError, Trap> {
        let exception = self.invoke(Function::GetException, &[])?;
        let message = self.stringify(exception)?;
        let key = self.copy_in("stack")?;
        let stack = self.invoke(Function::GetProperty, &[exception, key])?;
        self.invoke(Function::Free, &[key])?;
        self.invoke(Function::FreeValue, &[exception])?;
        Ok(VmError::Exception { message, stack: self.take_string(stack)? })
    }

    /// Allocates a C string in the instance.
    fn copy_in(&mut self, text: &str) -> Result<u32, Trap> {
        let bytes = [text.as_bytes(), &[0]].concat();
        let address = self.invoke(Function::Malloc, &[bytes.len().try_into().map_err(|_| Trap::Memory)?])?;
        if address == 0 {
            return Err(Trap::Memory);
        }
        self.0.write(address as usize, &bytes).ok_or(Trap::Internal)?;
        Ok(address)
    }

    fn read_fields<const N: usize>(&self, address: u32) -> Result<[u32; N], Trap> {
        let mut fields = [[0; 4]; N];
        self.0.read(address as usize, fields.as_flattened_mut()).ok_or(Trap::Internal)?;
        Ok(fields.map(u32::from_le_bytes))
    }

    fn invoke(&mut self, function: Function, arguments: &[u32]) -> Result<u32, Trap> {
        let padded = std::array::from_fn(|index| arguments.get(index).copied().unwrap_or(0));
        self.0.call(function, padded).ok_or_else(|| self.trap_cause())
    }

    fn trap_cause(&mut self) -> Trap {
        let mut get = |global| self.0.get(global);
        if get(Global::Fuel) < 0 {
            Trap::Fuel
        } else if get(Global::Depth) < 0 || get(Global::StackPointer) < 0 {
            Trap::Stack
        } else if get(Global::MaxPages) < 0 {
            Trap::Memory
        } else if get(Global::Pages) as usize > self.0.memory_bytes() / PAGE_BYTES {
            Trap::HostMemory
        } else {
            Trap::Internal
        }
    }
}

//! Integration tests of distributed search. They form one program, so that it is linked only once.

mod stories;

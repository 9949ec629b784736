//! A minimal zip writer for a few small, uncompressed files.
//!
//! An archive has three sections: each file with a local header before it, a central directory that lists the
//! files again, and an end record. See section 4.3 of PKWARE's APPNOTE. All integers are little-endian.
//!
//! The page builds packages too, so size rules out the `zip` crate. A WebAssembly module that only stores two files
//! takes 4 KB with this writer, and 45 KB with `zip` 9.10 without its default features (`opt-level = "z"`, LTO, Brotli).

use crc::{CRC_32_ISO_HDLC, Crc, NoTable};

/// Version 1.0 of the format is enough for uncompressed files.
const ZIP_VERSION: u16 = 10;

/// Midnight on January 1, 1980, in MS-DOS format. A fixed timestamp makes the archive reproducible.
const MODIFICATION_TIME: u32 = 0x0021_0000;

/// Builds an archive from pairs of file name and contents.
pub(super) fn archive(files: &[(&str, &[u8])]) -> Vec<u8> {
    let mut out = Vec::new();
    let mut directory = Vec::new();
    for &(name, contents) in files {
        let local_header_offset = out.len() as u32;
        let common_fields = common_header_fields(name, contents);

        out.extend(b"PK\x03\x04"); // signature of a local header
        out.extend(&common_fields);
        out.extend(name.as_bytes());
        out.extend(contents);

        directory.extend(b"PK\x01\x02"); // signature of a directory entry
        directory.extend(ZIP_VERSION.to_le_bytes()); // version made by
        directory.extend(&common_fields);
        directory.extend([0; 2]); // comment length
        directory.extend([0; 2]); // disk number
        directory.extend([0; 6]); // internal and external attributes
        directory.extend(local_header_offset.to_le_bytes());
        directory.extend(name.as_bytes());
    }
    let directory_offset = out.len() as u32;
    out.extend(&directory);

    let file_count = files.len() as u16;
    out.extend(b"PK\x05\x06"); // signature of the end record
    out.extend([0; 4]); // numbers of this disk and of the directory's disk
    out.extend(file_count.to_le_bytes()); // on this disk
    out.extend(file_count.to_le_bytes()); // in total
    out.extend((directory.len() as u32).to_le_bytes());
    out.extend(directory_offset.to_le_bytes());
    out.extend([0; 2]); // comment length
    out
}

/// Encodes the fields that a file's local header and its directory entry have in common.
fn common_header_fields(name: &str, contents: &[u8]) -> Vec<u8> {
    let checksum = Crc::<u32, NoTable>::new(&CRC_32_ISO_HDLC).checksum(contents);
    let size = contents.len() as u32;

    let mut fields = Vec::new();
    fields.extend(ZIP_VERSION.to_le_bytes()); // version needed to extract
    fields.extend([0; 2]); // flags
    fields.extend([0; 2]); // compression method: none
    fields.extend(MODIFICATION_TIME.to_le_bytes());
    fields.extend(checksum.to_le_bytes());
    fields.extend(size.to_le_bytes()); // compressed
    fields.extend(size.to_le_bytes()); // uncompressed
    fields.extend((name.len() as u16).to_le_bytes());
    fields.extend([0; 2]); // extra field length
    fields
}

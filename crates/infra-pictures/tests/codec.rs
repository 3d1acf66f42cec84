//! The codec against files that the tests generate, and a few of other encoders.

#[path = "codec/cameras.rs"]
mod cameras;
#[path = "codec/files.rs"]
mod files;
#[path = "codec/hostile.rs"]
mod hostile;
#[path = "codec/metadata.rs"]
mod metadata;
#[path = "codec/support.rs"]
mod support;
#[path = "codec/treatments.rs"]
mod treatments;

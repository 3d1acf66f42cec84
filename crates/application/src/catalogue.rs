//! The catalogue of everything that can go wrong, as data with its text in English and Japanese.
//!
//! A front end keeps no copy of these texts: it receives [`Words`] and shows the chosen language.
//!
//! | type | answers | example |
//! |---|---|---|
//! | [`Problem`] | why a request was not done; its [`Remedy`] says what to do | the invite has expired |
//! | [`Failure`](failure::Failure) | the error of a request: a problem with its code, causes and English text, which a program of another version can show too | |
//! | [`Reason`](crate::ports::Reason) | how one attempt on the network ended; adapters make it, and nobody has to act on it | no answer within 5 s |
//! | [`Finding`](findings::Finding) | what one check of `doctor` saw, good or bad | the port is free |
//! | [`Cause`](causes::Cause) | what has to be mended first, judged from reasons and findings | UDP is blocked |
//! | [`Diagnosis`](causes::Diagnosis) | a cause, with the remedy of the failure that showed it | |
//! | [`Conclusion`](causes::Conclusion) | a diagnosis or none, in the form that JSON carries | |

pub mod causes;
pub mod failure;
pub mod findings;
pub mod problems;
pub mod size;

pub use kukuri_domain::language::{Language, Words};
pub use problems::{Problem, Remedy};

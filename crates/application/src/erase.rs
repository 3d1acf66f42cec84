//! Erasing a profile. UNFINISHED

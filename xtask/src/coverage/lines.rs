//! From regions of code to lines: which lines of a file count, and which of them ran.

use std::collections::BTreeMap;

use llvm_profparser::SourceLocation;

use crate::source::rust_lines;

/// The lines of a file that hold code outside its test module; true for those that ran.
///
/// A line ran if a region that begins on it did; where none begins, the innermost region around
/// it decides.
pub(super) fn covered(text: &str, hits: &BTreeMap<SourceLocation, usize>) -> BTreeMap<usize, bool> {
    let mut lines = BTreeMap::new();
    for line in rust_lines(text) {
        let begins = hits.iter().filter(|(region, _)| region.line_start == line);
        let count = begins.map(|(_, count)| *count).max().or_else(|| {
            hits.iter()
                .filter(|(region, _)| region.line_start < line && line <= region.line_end)
                .max_by_key(|(region, _)| (region.line_start, region.column_start))
                .map(|(_, count)| *count)
        });
        lines.extend(count.map(|count| (line, count > 0)));
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    fn region(start: (usize, usize), end: (usize, usize)) -> SourceLocation {
        SourceLocation {
            line_start: start.0,
            column_start: start.1,
            line_end: end.0,
            column_end: end.1,
        }
    }

    #[test]
    fn the_region_that_begins_on_a_line_decides_and_else_the_innermost_one() {
        let text = "a\nb\nc\nd\ne\n";
        let hits = BTreeMap::from([(region((1, 1), (4, 1)), 3), (region((2, 5), (3, 9)), 0)]);
        let expected = [(1, true), (2, false), (3, false), (4, true)];
        assert_eq!(covered(text, &hits), BTreeMap::from(expected));
    }
}

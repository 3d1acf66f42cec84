//! The picture in the tray, with a count in its corner.
//!
//! Owns the shapes of the digits: letters of the system would be blurred at this size.

/// The ground of the count and its digits, as the window has them.
const GROUND: [u8; 4] = [0x16, 0x5e, 0x83, 0xff];
const DIGIT: [u8; 4] = [0xff, 0xff, 0xff, 0xff];

/// From here on the count is not told.
const MANY: u32 = 100;

const DIGIT_WIDTH: usize = 3;
const DIGIT_HEIGHT: usize = 5;

/// The digits, row by row from the top, three points each; last a plus for "and more".
const SHAPES: [u16; 11] = [
    0b111_101_101_101_111,
    0b010_110_010_010_111,
    0b111_001_111_100_111,
    0b111_001_111_001_111,
    0b101_101_111_001_001,
    0b111_100_111_001_111,
    0b111_100_111_101_111,
    0b111_001_010_010_010,
    0b111_101_111_101_111,
    0b111_101_111_001_111,
    0b000_010_111_010_000,
];

/// A picture with four bytes for each point: red, green, blue and opacity.
#[derive(Debug, Clone)]
pub struct Picture {
    width: usize,
    height: usize,
    points: Vec<u8>,
}

impl Picture {
    /// Without points it is a transparent one.
    pub fn new(width: u32, height: u32, points: &[u8]) -> Self {
        let width = width as usize;
        let height = height as usize;
        if width * height > 0 && points.len() == width * height * 4 {
            Self {
                width,
                height,
                points: points.to_vec(),
            }
        } else {
            Self {
                width: 1,
                height: 1,
                points: vec![0; 4],
            }
        }
    }

    /// The points of a square picture with this side.
    pub(super) fn with_count(&self, side: usize, count: u32) -> Vec<u8> {
        let mut points = self.resized(side);
        if count > 0 {
            draw(&mut points, side, count);
        }
        points
    }

    /// Each point is the mean of those in its place.
    fn resized(&self, side: usize) -> Vec<u8> {
        let span = |at: usize, all: usize| {
            let begin = at * all / side;
            begin..((at + 1) * all).div_ceil(side).max(begin + 1)
        };
        let mut resized = Vec::with_capacity(side * side * 4);
        for (y, x) in (0..side).flat_map(|y| (0..side).map(move |x| (y, x))) {
            let mut sums = [0_usize; 4];
            let mut count = 0;
            for row in span(y, self.height) {
                for column in span(x, self.width) {
                    let at = (row * self.width + column) * 4;
                    let opacity = usize::from(self.points[at + 3]);
                    for (sum, &part) in sums.iter_mut().zip(&self.points[at..at + 3]) {
                        *sum += usize::from(part) * opacity;
                    }
                    sums[3] += opacity;
                    count += 1;
                }
            }
            let opacity = sums[3];
            let colours = sums[..3].iter().map(|sum| sum / opacity.max(1));
            resized.extend(colours.chain([opacity / count]).map(|part| part as u8));
        }
        resized
    }
}

/// The count in the lower right corner, as large as it can be.
fn draw(points: &mut [u8], side: usize, count: u32) {
    let shapes: Vec<u16> = match count {
        ..10 => vec![SHAPES[count as usize]],
        10..MANY => vec![SHAPES[count as usize / 10], SHAPES[count as usize % 10]],
        MANY.. => vec![SHAPES[9], SHAPES[10]],
    };
    // A column between the digits and an edge around all.
    let columns = shapes.len() * (DIGIT_WIDTH + 1) + 1;
    let rows = DIGIT_HEIGHT + 2;
    let scale = (side / 12).max(1);
    let left = side - columns * scale;
    let top = side - rows * scale;
    for (row, column) in (0..rows).flat_map(|row| (0..columns).map(move |column| (row, column))) {
        let is_corner = (row == 0 || row == rows - 1) && (column == 0 || column == columns - 1);
        if is_corner {
            continue;
        }
        let colour = if is_lit(&shapes, row, column) {
            DIGIT
        } else {
            GROUND
        };
        for y in top + row * scale..top + (row + 1) * scale {
            let begin = (y * side + left + column * scale) * 4;
            for point in points[begin..begin + scale * 4].as_chunks_mut::<4>().0 {
                point.copy_from_slice(&colour);
            }
        }
    }
}

fn is_lit(shapes: &[u16], row: usize, column: usize) -> bool {
    let inside = row.checked_sub(1).zip(column.checked_sub(1));
    let Some((row, column)) = inside.filter(|(row, _)| *row < DIGIT_HEIGHT) else {
        return false;
    };
    let digit = column / (DIGIT_WIDTH + 1);
    let column = column % (DIGIT_WIDTH + 1);
    let bit = DIGIT_WIDTH * DIGIT_HEIGHT - 1 - (row * DIGIT_WIDTH + column.min(DIGIT_WIDTH - 1));
    column < DIGIT_WIDTH && shapes.get(digit).is_some_and(|shape| shape >> bit & 1 == 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The lower right corner of the smallest picture, without its ground.
    fn corner(count: u32) -> String {
        let side = 24;
        let points = Picture::new(2, 2, &[0; 16]).with_count(side, count);
        let row = |y: usize| -> String {
            let row = points[y * side * 4..(y + 1) * side * 4]
                .as_chunks::<8>()
                .0
                .iter();
            row.map(|point| match point[..4] {
                [0xff, 0xff, 0xff, 0xff] => '#',
                [.., 0] => ' ',
                _ => '.',
            })
            .collect()
        };
        let rows = (0..side).step_by(2).map(row);
        let rows: Vec<String> = rows.filter(|row| !row.trim().is_empty()).collect();
        rows.join("\n")
    }

    #[test]
    fn the_count_is_drawn_where_it_is_read() {
        assert_eq!(corner(0), "");
        let seven = [
            "        ... ",
            "       .###.",
            "       ...#.",
            "       ..#..",
            "       ..#..",
            "       ..#..",
            "        ... ",
        ];
        assert_eq!(corner(7), seven.join("\n"));
        assert_ne!(corner(42), corner(24));
        assert_eq!(corner(100), corner(5_000));
    }

    #[test]
    fn a_picture_keeps_its_colour_at_any_size() {
        let red = |side: usize| [0xff, 0, 0, 0xff].repeat(side * side);
        for side in [24, 32, 48] {
            assert_eq!(
                Picture::new(128, 128, &red(128)).with_count(side, 0),
                red(side)
            );
        }
        assert_eq!(Picture::new(9, 9, &[1, 2]).with_count(2, 0), [0; 16]);
    }
}

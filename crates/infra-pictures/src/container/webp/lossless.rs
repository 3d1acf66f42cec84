//! Counts the groups of prefix codes in a lossless bitstream (RFC 9649, section 3).
//!
//! A picture of any size may declare 65,536 groups, and the decoder builds the tables of them all: a file of
//! two megabytes can take a gigabyte. The count stands behind the transforms, so this reads past them. It
//! keeps no pixels, because copies and the colour cache only repeat earlier literals.

/// An upper bound for the decoder's five tables of one group.
const GROUP_BYTES: u64 = 24 << 10;

/// The order in which the lengths of the code of code lengths are stored.
const LENGTH_ORDER: [usize; 19] = [
    17, 18, 0, 1, 2, 3, 4, 5, 16, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15,
];

/// Green symbols are literals up to here, then lengths of copies, then places in the colour cache.
const LITERALS: u32 = 256;
const CACHE_START: u32 = LITERALS + 24;

/// Memory for the tables of a bitstream, which is given without its header. `None` if it is damaged.
pub(super) fn table_bytes(stream: &[u8], (mut width, height): (u32, u32)) -> Option<u64> {
    let mut bits = Bits { stream, at: 0 };
    let mut seen = [false; 4];
    while bits.read(1)? == 1 {
        let transform = bits.read(2)?;
        if std::mem::replace(&mut seen[transform as usize], true) {
            return None;
        }
        match transform {
            // Predictor and colour.
            0 | 1 => _ = bits.block_image(width, height)?,
            // Subtract green.
            2 => {}
            // A palette. With a small one, several pixels are packed into one.
            _ => {
                let colours = bits.read(8)? + 1;
                bits.image(colours)?;
                width = width.div_ceil(match colours {
                    1..=2 => 8,
                    3..=4 => 4,
                    5..=16 => 2,
                    _ => 1,
                });
            }
        }
    }
    bits.cache_size()?;
    let last_group = if bits.read(1)? == 1 {
        bits.block_image(width, height)?
    } else {
        0
    };
    Some((u64::from(last_group) + 1) * GROUP_BYTES)
}

struct Bits<'a> {
    stream: &'a [u8],
    at: usize,
}

/// A canonical prefix code.
struct Code {
    /// How many symbols have each length.
    counts: [u32; 16],
    /// In the order of their codewords.
    symbols: Vec<u32>,
}

impl Bits<'_> {
    fn read(&mut self, count: u32) -> Option<u32> {
        let mut value = 0;
        for bit in 0..count {
            value |= u32::from(self.stream.get(self.at / 8)? >> (self.at % 8) & 1) << bit;
            self.at += 1;
        }
        Some(value)
    }

    fn cache_size(&mut self) -> Option<u32> {
        Some(if self.read(1)? == 1 {
            1 << self.read(4)?
        } else {
            0
        })
    }

    /// Reads an [`image`](Self::image) with one pixel for each block of the picture.
    fn block_image(&mut self, width: u32, height: u32) -> Option<u32> {
        let block = 4 << self.read(3)?;
        self.image(width.div_ceil(block) * height.div_ceil(block))
    }

    /// Reads an entropy-coded image. Returns the greatest number that red and green of a pixel spell.
    fn image(&mut self, pixels: u32) -> Option<u32> {
        let greens = CACHE_START + self.cache_size()?;
        let green = self.code(greens)?;
        let red = self.code(LITERALS)?;
        let blue = self.code(LITERALS)?;
        let alpha = self.code(LITERALS)?;
        let distance = self.code(40)?;
        let mut done = 0;
        let mut greatest = 0;
        while done < pixels {
            done += match self.symbol(&green)? {
                literal @ ..LITERALS => {
                    greatest = greatest.max(self.symbol(&red)? << 8 | literal);
                    self.symbol(&blue)?;
                    self.symbol(&alpha)?;
                    1
                }
                copy @ LITERALS..CACHE_START => {
                    let length = self.with_extra_bits(copy - LITERALS)?;
                    let distance = self.symbol(&distance)?;
                    self.with_extra_bits(distance)?;
                    length
                }
                CACHE_START.. => 1,
            };
        }
        Some(greatest)
    }

    /// The length or distance that a symbol begins.
    fn with_extra_bits(&mut self, symbol: u32) -> Option<u32> {
        if symbol < 4 {
            return Some(symbol + 1);
        }
        let extra = (symbol - 2) / 2;
        Some(((2 + symbol % 2) << extra) + self.read(extra)? + 1)
    }

    fn code(&mut self, alphabet: u32) -> Option<Code> {
        if self.read(1)? == 0 {
            return self
                .code_lengths(alphabet as usize)
                .map(|lengths| Code::new(&lengths));
        }
        let has_second = self.read(1)? == 1;
        let first_bits = 1 + 7 * self.read(1)?;
        let mut code = Code {
            counts: [0; 16],
            symbols: vec![self.read(first_bits)?],
        };
        if has_second {
            code.symbols.push(self.read(8)?);
            code.counts[1] = 2;
        }
        code.symbols
            .iter()
            .all(|symbol| *symbol < alphabet)
            .then_some(code)
    }

    fn code_lengths(&mut self, alphabet: usize) -> Option<Vec<u32>> {
        let mut lengths = [0; 19];
        for symbol in &LENGTH_ORDER[..4 + self.read(4)? as usize] {
            lengths[*symbol] = self.read(3)?;
        }
        let code = Code::new(&lengths);
        let mut symbols_left = alphabet;
        if self.read(1)? == 1 {
            let bits = 2 + 2 * self.read(3)?;
            symbols_left = 2 + self.read(bits)? as usize;
        }
        let mut lengths = Vec::new();
        let mut previous = 8;
        while lengths.len() < alphabet && symbols_left > 0 {
            symbols_left -= 1;
            let (length, times) = match self.symbol(&code)? {
                16 => (previous, 3 + self.read(2)?),
                17 => (0, 3 + self.read(3)?),
                18 => (0, 11 + self.read(7)?),
                length => (length, 1),
            };
            if length != 0 {
                previous = length;
            }
            lengths.resize(lengths.len() + times as usize, length);
        }
        (lengths.len() <= alphabet).then_some(lengths)
    }

    fn symbol(&mut self, code: &Code) -> Option<u32> {
        if let [only] = code.symbols[..] {
            return Some(only);
        }
        // `rank` counts from the first codeword of the current length.
        let mut rank = 0;
        let mut shorter = 0;
        for count in &code.counts[1..] {
            rank = rank << 1 | self.read(1)?;
            if rank < *count {
                return Some(code.symbols[(shorter + rank) as usize]);
            }
            rank -= count;
            shorter += count;
        }
        None
    }
}

impl Code {
    fn new(lengths: &[u32]) -> Self {
        let mut symbols: Vec<u32> = (0..)
            .zip(lengths)
            .filter(|(_, length)| **length > 0)
            .map(|(symbol, _)| symbol)
            .collect();
        symbols.sort_by_key(|symbol| lengths[*symbol as usize]);
        let mut counts = [0; 16];
        for length in lengths {
            counts[*length as usize] += 1;
        }
        Self { counts, symbols }
    }
}

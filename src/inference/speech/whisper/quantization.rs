//! ggml's number formats: f32, f16, and quantised blocks of 32 values that share a scale.

use crate::tensor::vector::half;

/// Values per quantised block.
const BLOCK: usize = 32;

/// A tensor's storage format.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum GgmlType {
    /// Four bytes each.
    F32,
    /// Two bytes each (IEEE 754 half precision).
    F16,
    /// Quantised: integers times a scale per block.
    Block {
        /// Bits per value: 4, 5 or 8.
        bits: usize,
        /// Whether each block stores a minimum to add. Otherwise the midpoint is zero.
        lowest: bool,
    },
}

impl GgmlType {
    /// The format with this ggml type id.
    pub(super) fn of(number: u32) -> Option<GgmlType> {
        let block = |bits, lowest| Some(GgmlType::Block { bits, lowest });
        match number {
            0 => Some(GgmlType::F32),
            1 => Some(GgmlType::F16),
            2 => block(4, false),
            3 => block(4, true),
            6 => block(5, false),
            7 => block(5, true),
            8 => block(8, false),
            _ => None,
        }
    }

    /// Bytes per row, or `None` if the format cannot store rows of this length.
    pub(super) fn bytes(self, columns: usize) -> Option<usize> {
        match self {
            GgmlType::F32 => columns.checked_mul(4),
            GgmlType::F16 => columns.checked_mul(2),
            GgmlType::Block { .. } if !columns.is_multiple_of(BLOCK) => None,
            GgmlType::Block { bits, lowest } => {
                let head = if lowest { 4 } else { 2 };
                (columns / BLOCK).checked_mul(head + bits * BLOCK / 8)
            }
        }
    }

    /// Decodes values until `out` is full.
    pub(super) fn read(self, bytes: &[u8], out: &mut [f32]) {
        match self {
            GgmlType::F32 => {
                for (out, bytes) in out.iter_mut().zip(bytes.as_chunks().0) {
                    *out = f32::from_le_bytes(*bytes);
                }
            }
            GgmlType::F16 => {
                for (out, bytes) in out.iter_mut().zip(bytes.as_chunks().0) {
                    *out = half(*bytes);
                }
            }
            GgmlType::Block { bits, lowest } => {
                let size = bytes.len() * BLOCK / out.len().max(1);
                for (out, block) in out.as_chunks_mut().0.iter_mut().zip(bytes.chunks_exact(size)) {
                    read_block(bits, lowest, block, out);
                }
            }
        }
    }
}

/// Decodes a block: scale, optional minimum, optional fifth bits, then the values. A byte's high
/// nibble belongs to the second half of the block.
fn read_block(bits: usize, lowest: bool, block: &[u8], out: &mut [f32; BLOCK]) {
    let scale = half([block[0], block[1]]);
    let middle = -(f32::from(1_u8 << (bits - 1))) * scale;
    let (least, rest) =
        if lowest { (half([block[2], block[3]]), &block[4..]) } else { (middle, &block[2..]) };
    if bits == 8 {
        for (out, byte) in out.iter_mut().zip(rest) {
            *out = f32::from(byte.cast_signed()) * scale;
        }
        return;
    }
    let (fifth, rest) = match bits {
        5 => (u32::from_le_bytes([rest[0], rest[1], rest[2], rest[3]]), &rest[4..]),
        _ => (0, rest),
    };
    for (at, byte) in rest.iter().enumerate() {
        for (at, low) in [(at, byte & 15), (at + BLOCK / 2, byte >> 4)] {
            let high = (fifth >> at & 1) as u8;
            out[at] = f32::from(low | high << 4) * scale + least;
        }
    }
}

//! Writes FlatBuffers, in which Arrow stores its metadata.
//!
//! Offsets point forward, so each table is followed by what it refers to. Every field takes eight bytes: numbers are
//! little-endian, and a reader that expects a narrower one finds it at the start.

/// A value of a FlatBuffer.
pub(super) enum Value {
    /// A scalar of any width.
    Number(i64),
    Text(String),
    /// Fields by their index in the schema.
    Table(Vec<(usize, Value)>),
    /// A vector of tables.
    Tables(Vec<Value>),
    /// A vector of structs that consist of this many 64-bit numbers each.
    Structs(usize, Vec<i64>),
}

impl Value {
    /// A buffer with this table as its root, padded to a multiple of eight bytes.
    pub(super) fn to_bytes(&self) -> Vec<u8> {
        let mut buffer = vec![0; 4];
        self.write(&mut buffer, 0);
        align(&mut buffer, 0);
        buffer
    }

    /// Fills the slot at an offset: with the number itself, or with the distance to the value, which is appended.
    fn write(&self, buffer: &mut Vec<u8>, slot: usize) {
        match self {
            Value::Number(number) => buffer[slot..slot + 8].copy_from_slice(&number.to_le_bytes()),
            Value::Text(text) => {
                start_vector(buffer, slot, text.len());
                buffer.extend(text.as_bytes());
                buffer.push(0);
            }
            Value::Structs(width, numbers) => {
                start_vector(buffer, slot, numbers.len() / width);
                numbers.iter().for_each(|number| buffer.extend(number.to_le_bytes()));
            }
            Value::Tables(tables) => {
                start_vector(buffer, slot, tables.len());
                let first = buffer.len();
                buffer.resize(first + 4 * tables.len(), 0);
                for (index, table) in tables.iter().enumerate() {
                    table.write(buffer, first + 4 * index);
                }
            }
            Value::Table(fields) => write_table(buffer, slot, fields),
        }
    }
}

fn write_table(buffer: &mut Vec<u8>, slot: usize, fields: &[(usize, Value)]) {
    let offset_of = |position: usize| 8 + 8 * position;
    let count = fields.iter().map(|(index, _)| index + 1).max().unwrap_or(0);
    // The vtable: its own size, that of the table, and the offset of each field, or zero.
    let mut vtable = vec![0; 2 + count];
    (vtable[0], vtable[1]) = (4 + 2 * count, offset_of(fields.len()));
    for (position, (index, _)) in fields.iter().enumerate() {
        vtable[2 + index] = offset_of(position);
    }
    align(buffer, 0);
    let vtable_at = buffer.len();
    vtable.iter().for_each(|entry| buffer.extend((*entry as u16).to_le_bytes()));

    align(buffer, 0);
    let table_at = buffer.len();
    point_to_end(buffer, slot);
    buffer.extend(((table_at - vtable_at) as u32).to_le_bytes());
    buffer.resize(table_at + offset_of(fields.len()), 0);
    for (position, (_, value)) in fields.iter().enumerate() {
        value.write(buffer, table_at + offset_of(position));
    }
}

/// Appends the length of a vector so that its items are aligned to eight bytes.
fn start_vector(buffer: &mut Vec<u8>, slot: usize, length: usize) {
    align(buffer, 4);
    point_to_end(buffer, slot);
    buffer.extend((length as u32).to_le_bytes());
}

/// Pads the buffer so that it is aligned to eight bytes after this many more.
fn align(buffer: &mut Vec<u8>, after: usize) {
    buffer.resize((buffer.len() + after).next_multiple_of(8) - after, 0);
}

fn point_to_end(buffer: &mut [u8], slot: usize) {
    let distance = (buffer.len() - slot) as u32;
    buffer[slot..slot + 4].copy_from_slice(&distance.to_le_bytes());
}

//! Writes Thrift's compact protocol, in which Parquet stores its metadata.

/// A value of Thrift.
pub(super) enum Value {
    I32(i32),
    I64(i64),
    Text(String),
    /// Values of one type; structs if there are none.
    List(Vec<Value>),
    /// Fields by their ids, which ascend by at most 15.
    Struct(Vec<(u8, Value)>),
}

impl Value {
    pub(super) fn to_bytes(&self) -> Vec<u8> {
        let mut bytes = Vec::new();
        self.write(&mut bytes);
        bytes
    }

    fn type_code(&self) -> u8 {
        match self {
            Value::I32(_) => 5,
            Value::I64(_) => 6,
            Value::Text(_) => 8,
            Value::List(_) => 9,
            Value::Struct(_) => 12,
        }
    }

    fn write(&self, bytes: &mut Vec<u8>) {
        match self {
            Value::I32(number) => varint(bytes, zigzag(i64::from(*number))),
            Value::I64(number) => varint(bytes, zigzag(*number)),
            Value::Text(text) => {
                varint(bytes, text.len() as u64);
                bytes.extend(text.as_bytes());
            }
            Value::List(items) => {
                // Short lists have their length in the same byte as the type.
                let code = items.first().unwrap_or(&Value::Struct(Vec::new())).type_code();
                bytes.push((items.len().min(15) as u8) << 4 | code);
                if items.len() >= 15 {
                    varint(bytes, items.len() as u64);
                }
                items.iter().for_each(|item| item.write(bytes));
            }
            Value::Struct(fields) => {
                let mut previous = 0;
                for (id, value) in fields {
                    bytes.push((id - previous) << 4 | value.type_code());
                    value.write(bytes);
                    previous = *id;
                }
                bytes.push(0);
            }
        }
    }
}

fn zigzag(number: i64) -> u64 {
    ((number << 1) ^ (number >> 63)).cast_unsigned()
}

/// Appends a number as an unsigned LEB128.
pub(super) fn varint(bytes: &mut Vec<u8>, mut number: u64) {
    while number >= 0x80 {
        bytes.push(number as u8 | 0x80);
        number >>= 7;
    }
    bytes.push(number as u8);
}

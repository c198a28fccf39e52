//! The macros that define the types of the API, and the released forms of them.

/// Defines types of the API. Each field is written as its JSON name, its Rust name and its type.
///
/// A block that begins with `exhaustive` holds types that were released without `#[non_exhaustive]`. They have all
/// fields of API 1.52, and cannot get more.
macro_rules! objects {
    (exhaustive $($(#[$doc:meta])* struct $name:ident { $($fields:tt)* })*) => {
        $(objects!(@one $(#[$doc])* $name { $($fields)* });)*
    };
    ($($(#[$doc:meta])* struct $name:ident { $($fields:tt)* })*) => {
        $(objects!(@one $(#[$doc])* #[non_exhaustive] $name { $($fields)* });)*
    };
    (@one $(#[$doc:meta])* $name:ident { $($(#[$note:meta])* $json:literal $field:ident: $type:ty,)* }) => {
        $(#[$doc])*
        #[derive(Clone, Debug, Default, PartialEq, serde::Serialize)]
        pub struct $name {
            $(
                $(#[$note])*
                #[serde(rename = $json, skip_serializing_if = "crate::objects::is_default")]
                pub $field: $type,
            )*
        }

        impl $crate::FromJson for $name {
            fn read(
                &mut self,
                value: &serde_json::Value,
                scalars: $crate::Scalars,
            ) -> Result<(), $crate::ReadError> {
                let fields: &mut [(&str, &mut dyn $crate::FromJson)] = &mut [$(($json, &mut self.$field)),*];
                $crate::read::fields(fields, value, scalars)
            }
        }

        impl<'de> serde::Deserialize<'de> for $name {
            fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                $crate::read::deserialize(deserializer)
            }
        }
    };
}

pub(crate) fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

/// Defines exhaustive structs that another crate has released, each with some fields of a type of this crate.
///
/// `From` converts in both directions: to the full type without loss, and back by dropping the other fields. JSON is read
/// and written through the full type.
#[macro_export]
macro_rules! released_forms {
    ($(
        $(#[$doc:meta])*
        struct $name:ident of $full:ident { $($field:ident: $outer:ident $(<$inner:ident>)?,)* }
    )*) => {$(
        $(#[$doc])*
        #[doc = concat!("The released subset of [`docker_api::", stringify!($full), "`], which describes the fields.")]
        #[derive(Clone, Debug, Default, PartialEq)]
        #[allow(missing_docs)]
        pub struct $name {
            $(pub $field: $outer $(<$inner>)?,)*
        }

        impl From<$name> for $crate::$full {
            fn from(released: $name) -> Self {
                let mut full = Self::default();
                $(full.$field = $crate::released_forms!(@convert $outer released.$field);)*
                full
            }
        }

        impl From<$crate::$full> for $name {
            fn from(full: $crate::$full) -> Self {
                $name { $($field: $crate::released_forms!(@convert $outer full.$field),)* }
            }
        }

        impl serde::Serialize for $name {
            fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                serde::Serialize::serialize(&$crate::$full::from(self.clone()), serializer)
            }
        }

        impl<'de> serde::Deserialize<'de> for $name {
            fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                <$crate::$full as serde::Deserialize>::deserialize(deserializer).map(Self::from)
            }
        }
    )*};
    (@convert Option $value:expr) => { $value.map(Into::into) };
    (@convert Vec $value:expr) => { $value.into_iter().map(Into::into).collect() };
    (@convert $plain:ident $value:expr) => { $value.into() };
}

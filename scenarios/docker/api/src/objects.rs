//! The macro that defines the types of the API.

/// Defines types of the API. Each field is written as its JSON name, its Rust name and its type.
macro_rules! objects {
    ($($(#[$doc:meta])* struct $name:ident { $($(#[$note:meta])* $json:literal $field:ident: $type:ty,)* })*) => {$(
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
    )*};
}

pub(crate) fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

//! What trace files show of a fact.
use proc_macro2::TokenStream;
use quote::{format_ident, quote};
use syn::{Attribute, Data, DeriveInput, Error, Fields, Ident, LitStr, Result, Type};

/// The `impl FactPart` for a type.
pub(crate) fn implementation(input: &DeriveInput) -> Result<TokenStream> {
    let name = &input.ident;
    let (words, subjects, fields) = match &input.data {
        Data::Struct(data) => {
            let Arm { subject, all, statements } = Arm::of(&data.fields)?;
            (None, quote!(Self #subject), quote!(Self #all => { #statements }))
        }
        Data::Enum(data) => {
            let (mut words, mut subjects, mut fields) = (Vec::new(), Vec::new(), Vec::new());
            for variant in &data.variants {
                let ident = &variant.ident;
                let word = match Shown::of(&variant.attrs)? {
                    Shown::As(key) => key,
                    Shown::Plain => kebab_case(ident),
                    Shown::Not => return Err(Error::new_spanned(ident, "only fields can be left out")),
                };
                let Arm { subject, all, statements } = Arm::of(&variant.fields)?;
                words.push(quote!(Self::#ident { .. } => #word,));
                subjects.push(quote!(Self::#ident #subject));
                fields.push(quote!(Self::#ident #all => { #statements }));
            }
            (Some(quote!(#(#words)*)), quote!(#(#subjects)*), quote!(#(#fields)*))
        }
        Data::Union(_) => return Err(Error::new_spanned(name, "the parts of a union are unknown")),
    };
    let word = words.as_ref().map(|words| {
        quote! {
            impl #name {
                /// The name of the variant in trace files.
                pub(crate) fn word(&self) -> &'static str {
                    match self { #words }
                }
            }
        }
    });
    let visit_word = words.map(|_| quote!(visitor(key, crate::model::fact::FactValue::Text(self.word()));));
    Ok(quote! {
        #word

        #[automatically_derived]
        impl crate::model::fact::FactPart for #name {
            fn subject(&self) -> crate::model::fact::Subject {
                match self { #subjects }
            }

            fn visit<'a>(&'a self, key: &'static str, visitor: &mut crate::model::fact::FactVisitor<'_, 'a>) {
                #visit_word
                self.visit_fields(visitor);
            }

            fn visit_fields<'a>(&'a self, visitor: &mut crate::model::fact::FactVisitor<'_, 'a>) {
                match self { #fields }
            }
        }
    })
}

/// What is generated for a struct or a variant.
struct Arm {
    /// The rest of a match arm that gives the subject.
    subject: TokenStream,
    /// The pattern of all fields that are shown.
    all: TokenStream,
    /// The calls that visit the shown fields.
    statements: TokenStream,
}

impl Arm {
    fn of(fields: &Fields) -> Result<Arm> {
        let (mut patterns, mut statements) = (Vec::new(), TokenStream::new());
        let mut subject = quote!({ .. } => crate::model::fact::Subject::Run,);
        for (position, field) in fields.iter().enumerate() {
            let member =
                field.ident.clone().map_or_else(|| syn::Member::Unnamed(position.into()), syn::Member::Named);
            let binding = format_ident!("field_{position}");
            if position == 0 {
                subject = quote!({ #member: first, .. } => crate::model::fact::FactPart::subject(first),);
            }
            let key = match Shown::of(&field.attrs)? {
                Shown::Not => continue,
                Shown::As(key) => key,
                Shown::Plain => field.ident.as_ref().map_or_else(String::new, |name| {
                    format!("{name}{}", if is_time(&field.ty) { "_ns" } else { "" })
                }),
            };
            patterns.push(quote!(#member: #binding,));
            let call = quote!(crate::model::fact::FactPart::visit(#binding, #key, visitor););
            let ty = &field.ty;
            statements.extend(match position {
                0 => quote!(if !<#ty as crate::model::fact::FactPart>::IS_ID { #call }),
                _ => call,
            });
        }
        Ok(Arm { subject, all: quote!({ #(#patterns)* .. }), statements })
    }
}

/// How a field or a variant is shown.
enum Shown {
    Plain,
    As(String),
    Not,
}

impl Shown {
    fn of(attributes: &[Attribute]) -> Result<Shown> {
        let mut shown = Shown::Plain;
        for attribute in attributes.iter().filter(|attribute| attribute.path().is_ident("fact")) {
            attribute.parse_nested_meta(|meta| {
                let text: LitStr = meta.value()?.parse()?;
                if text.value().trim().is_empty() {
                    return Err(Error::new(text.span(), "the text is empty"));
                }
                shown = match meta.path.get_ident().map(ToString::to_string).as_deref() {
                    Some("key") => Shown::As(text.value()),
                    Some("skip") => Shown::Not,
                    _ => return Err(meta.error("use `key = \"name\"` or `skip = \"the reason\"`")),
                };
                Ok(())
            })?;
        }
        Ok(shown)
    }
}

/// True for times and durations, which trace files give in nanoseconds.
fn is_time(ty: &Type) -> bool {
    let Type::Path(path) = ty else { return false };
    path.path.segments.last().is_some_and(|last| last.ident == "SimTime" || last.ident == "SimDuration")
}

/// `TaskState` as `task-state`.
fn kebab_case(name: &Ident) -> String {
    let mut text = String::new();
    for letter in name.to_string().chars() {
        if letter.is_uppercase() && !text.is_empty() {
            text.push('-');
        }
        text.extend(letter.to_lowercase());
    }
    text
}

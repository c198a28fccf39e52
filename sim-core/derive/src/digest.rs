//! The implementation that is generated for a type.
use proc_macro2::{Ident, TokenStream, TokenTree};
use quote::{ToTokens as _, format_ident, quote, quote_spanned};
use syn::spanned::Spanned as _;
use syn::{Data, DeriveInput, Error, Fields, Generics, Result, Type};

use crate::attribute::Part;

/// The statements that add a struct or a variant, and the pattern that they need.
struct Body {
    pattern: TokenStream,
    statements: TokenStream,
}

/// The whole `impl StateDigest` for a type.
pub(crate) fn implementation(input: &DeriveInput) -> Result<TokenStream> {
    let mut bounds = Vec::new();
    let statements = match Part::of(&input.attrs)? {
        Part::Whole => of_fields(input, None, &mut bounds)?,
        Part::Tag(tag) => of_fields(input, Some(&tag), &mut bounds)?,
        part @ (Part::Value(_) | Part::Debug(_)) => statement(&part, &quote!(self), None),
        Part::Skipped | Part::List(_) | Part::Items(_) => {
            return Err(Error::new_spanned(
                &input.ident,
                "a whole type can have `value`, `debug` or `tag` only",
            ));
        }
    };
    let name = &input.ident;
    let (generics, arguments, conditions) = input.generics.split_for_impl();
    let conditions = match conditions {
        Some(conditions) => quote!(#conditions, #(#bounds: crate::kernel::StateDigest,)*),
        None if bounds.is_empty() => TokenStream::new(),
        None => quote!(where #(#bounds: crate::kernel::StateDigest,)*),
    };
    Ok(quote! {
        #[automatically_derived]
        #[allow(private_bounds, unused_qualifications)]
        impl #generics crate::kernel::StateDigest for #name #arguments #conditions {
            fn digest(&self, __digest: &mut crate::kernel::Digest) {
                #statements
            }
        }
    })
}

/// All fields. In an enum, `tag` replaces the position of the variant.
fn of_fields(input: &DeriveInput, tag: Option<&TokenStream>, bounds: &mut Vec<Type>) -> Result<TokenStream> {
    match &input.data {
        Data::Struct(_) if tag.is_some() => Err(Error::new_spanned(&input.ident, "only an enum has a tag")),
        Data::Struct(data) => {
            let Body { pattern, statements } = body(&data.fields, &input.generics, bounds)?;
            Ok(quote! {
                let Self #pattern = self;
                #statements
            })
        }
        Data::Enum(data) => {
            let mut arms = TokenStream::new();
            for (position, variant) in data.variants.iter().enumerate() {
                if let Some(attribute) =
                    variant.attrs.iter().find(|attribute| attribute.path().is_ident("digest"))
                {
                    return Err(Error::new_spanned(
                        attribute,
                        "put `#[digest(...)]` before a field of the variant",
                    ));
                }
                let number = u8::try_from(position).map_err(|_| {
                    Error::new_spanned(variant, "one byte cannot number more than 256 variants")
                })?;
                let name = &variant.ident;
                let Body { pattern, statements } = body(&variant.fields, &input.generics, bounds)?;
                let position = tag.is_none().then(|| quote!(__digest.u8(#number);));
                arms.extend(quote! {
                    Self::#name #pattern => {
                        #position
                        #statements
                    }
                });
            }
            if data.variants.is_empty() {
                return Err(Error::new_spanned(&input.ident, "an enum without variants has no state"));
            }
            let tag = tag.map(|tag| quote!(crate::kernel::StateDigest::digest(&(#tag), __digest);));
            Ok(quote! {
                #tag
                match self { #arms }
            })
        }
        Data::Union(_) => Err(Error::new_spanned(&input.ident, "the state of a union is unknown")),
    }
}

/// Takes a struct or a variant apart. The types that need a digest depending on a type parameter go to `bounds`.
fn body(fields: &Fields, generics: &Generics, bounds: &mut Vec<Type>) -> Result<Body> {
    let parts = fields.iter().map(|field| Part::of(&field.attrs)).collect::<Result<Vec<_>>>()?;
    let (mut patterns, mut statements) = (Vec::new(), TokenStream::new());
    for (position, (field, part)) in fields.iter().zip(&parts).enumerate() {
        let name = field.ident.clone().unwrap_or_else(|| format_ident!("_{position}"));
        let is_bound = match part {
            Part::Whole | Part::List(_) | Part::Items(None) | Part::Debug(None) => true,
            Part::Tag(_) => return Err(Error::new_spanned(field, "only an enum has a tag")),
            Part::Skipped => parts.iter().any(|part| part.names(&name)),
            Part::Value(_) | Part::Items(Some(_)) | Part::Debug(Some(_)) => {
                if !part.names(&name) {
                    let message =
                        format!("the expression does not use `{name}`, so the field would not count");
                    return Err(Error::new_spanned(field, message));
                }
                true
            }
        };
        patterns.push(match (&field.ident, is_bound) {
            (Some(_), true) | (None, true) => quote!(#name),
            (Some(_), false) => quote!(#name: _),
            (None, false) => quote!(_),
        });
        if matches!(part, Part::Whole) && depends_on(&field.ty, generics) {
            bounds.push(field.ty.clone());
        }
        statements.extend(statement(part, &name.to_token_stream(), Some(&field.ty)));
    }
    let pattern = match fields {
        Fields::Named(_) => quote!({ #(#patterns),* }),
        Fields::Unnamed(_) => quote!((#(#patterns),*)),
        Fields::Unit => TokenStream::new(),
    };
    Ok(Body { pattern, statements })
}

/// Adds one part. An error in a digest points to the type of the field.
fn statement(part: &Part, field: &TokenStream, ty: Option<&Type>) -> TokenStream {
    match part {
        Part::Skipped | Part::Tag(_) => TokenStream::new(),
        Part::Whole => {
            let span = ty.map_or_else(|| field.span(), |ty| ty.span());
            quote_spanned!(span=> crate::kernel::StateDigest::digest(#field, __digest);)
        }
        Part::Value(value) => quote!(crate::kernel::StateDigest::digest(&(#value), __digest);),
        Part::List(items) => {
            let items = each(items);
            quote! {
                crate::kernel::StateDigest::digest(&#field.len(), __digest);
                #items
            }
        }
        Part::Items(items) => each(&items.clone().unwrap_or_else(|| quote!(#field.iter()))),
        Part::Debug(value) => {
            let value = value.as_ref().unwrap_or(field);
            quote!(__digest.debug(&(#value));)
        }
    }
}

/// Adds every item.
fn each(items: &TokenStream) -> TokenStream {
    quote! {
        for item in ::std::iter::IntoIterator::into_iter(#items) {
            crate::kernel::StateDigest::digest(&item, __digest);
        }
    }
}

/// True if a type names a type parameter.
fn depends_on(ty: &Type, generics: &Generics) -> bool {
    fn any(tokens: TokenStream, is_parameter: &dyn Fn(&Ident) -> bool) -> bool {
        tokens.into_iter().any(|token| match token {
            TokenTree::Ident(ident) => is_parameter(&ident),
            TokenTree::Group(group) => any(group.stream(), is_parameter),
            TokenTree::Punct(_) | TokenTree::Literal(_) => false,
        })
    }
    any(ty.to_token_stream(), &|ident| generics.type_params().any(|parameter| parameter.ident == *ident))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn error(text: &str) -> String {
        let input = syn::parse_str(text).expect("the example is a type");
        implementation(&input).expect_err("the example is wrong").to_string()
    }

    #[test]
    fn a_wrong_attribute_is_refused() {
        let field = |attribute: &str| error(&format!("struct S {{ #[digest({attribute})] a: u8, b: u8 }}"));
        assert_eq!(field("skip"), "give the reason, as in `skip = \"never changes\"`");
        assert_eq!(field("skip = \" \""), "the reason is empty: say why the state hash can do without");
        assert_eq!(field("value"), "give the value, as in `value = task.meta.version`");
        assert_eq!(field("list"), "give the items, as in `list = tasks.values()`");
        assert_eq!(field("value ="), "nothing follows `value =`");
        assert_eq!(field("value = b + 1"), "the expression does not use `a`, so the field would not count");
        assert_eq!(
            field("text"),
            "`text` is unknown: use `skip`, `value`, `list`, `items`, `debug` or `tag`"
        );
    }

    #[test]
    fn an_attribute_in_the_wrong_place_is_refused() {
        let twice = error("struct S { #[digest(debug)] #[digest(items)] a: u8 }");
        assert_eq!(twice, "there is a `#[digest(...)]` already: keep one of them");
        let variant = error("enum E { #[digest(debug)] A(u8) }");
        assert_eq!(variant, "put `#[digest(...)]` before a field of the variant");
        assert_eq!(error("#[digest(tag = 1)] struct S;"), "only an enum has a tag");
        assert_eq!(error("struct S { #[digest(tag = 1)] a: u8 }"), "only an enum has a tag");
        assert_eq!(
            error("#[digest(items)] struct S;"),
            "a whole type can have `value`, `debug` or `tag` only"
        );
    }

    #[test]
    fn a_type_without_a_known_state_is_refused() {
        assert_eq!(error("union U { a: u8 }"), "the state of a union is unknown");
        assert_eq!(error("enum E {}"), "an enum without variants has no state");
    }
}

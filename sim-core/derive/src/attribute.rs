//! The `#[digest(...)]` attributes of fields and types.
use proc_macro2::{Ident, TokenStream, TokenTree};
use syn::parse::ParseStream;
use syn::{Attribute, Error, LitStr, Result, Token};

/// What is added for a field or a type.
pub(crate) enum Part {
    /// Its own digest.
    Whole,
    /// Nothing, for a reason that the source text gives.
    Skipped,
    /// The digest of the value of an expression.
    Value(TokenStream),
    /// Every item, without their number. Without an expression, those of the field.
    Items(Option<TokenStream>),
    /// The length of the field, then the items of an expression.
    List(TokenStream),
    /// The `Debug` text. Without an expression, that of the field.
    Debug(Option<TokenStream>),
    /// The digest of the value of an expression, instead of the position of the variant.
    Tag(TokenStream),
}

impl Part {
    /// Reads the attributes of a field or a type, of which at most one may be `#[digest(...)]`.
    pub(crate) fn of(attributes: &[Attribute]) -> Result<Part> {
        let mut digest_attributes = attributes.iter().filter(|attribute| attribute.path().is_ident("digest"));
        let Some(attribute) = digest_attributes.next() else { return Ok(Part::Whole) };
        if let Some(second) = digest_attributes.next() {
            return Err(Error::new_spanned(second, "there is a `#[digest(...)]` already: keep one of them"));
        }
        attribute.parse_args_with(parse)
    }

    /// True if the expression of this part names a field.
    pub(crate) fn names(&self, field: &Ident) -> bool {
        match self {
            Part::Whole | Part::Skipped | Part::Items(None) | Part::Debug(None) | Part::Tag(_) => false,
            Part::Value(tokens)
            | Part::List(tokens)
            | Part::Items(Some(tokens))
            | Part::Debug(Some(tokens)) => contains(tokens.clone(), field),
        }
    }
}

fn contains(tokens: TokenStream, name: &Ident) -> bool {
    tokens.into_iter().any(|token| match token {
        TokenTree::Ident(ident) => ident == *name,
        TokenTree::Group(group) => contains(group.stream(), name),
        TokenTree::Punct(_) | TokenTree::Literal(_) => false,
    })
}

fn parse(input: ParseStream<'_>) -> Result<Part> {
    let key: Ident = input.parse()?;
    match key.to_string().as_str() {
        "skip" => {
            let reason = expression(&key, input)?
                .ok_or_else(|| Error::new(key.span(), "give the reason, as in `skip = \"never changes\"`"))?;
            let text: LitStr = syn::parse2(reason)?;
            if text.value().trim().is_empty() {
                return Err(Error::new(
                    text.span(),
                    "the reason is empty: say why the state hash can do without",
                ));
            }
            Ok(Part::Skipped)
        }
        "value" => expression(&key, input)?
            .map(Part::Value)
            .ok_or_else(|| Error::new(key.span(), "give the value, as in `value = task.meta.version`")),
        "list" => expression(&key, input)?
            .map(Part::List)
            .ok_or_else(|| Error::new(key.span(), "give the items, as in `list = tasks.values()`")),
        "tag" => expression(&key, input)?
            .map(Part::Tag)
            .ok_or_else(|| Error::new(key.span(), "give the value, as in `tag = self.kind()`")),
        "items" => expression(&key, input).map(Part::Items),
        "debug" => expression(&key, input).map(Part::Debug),
        other => {
            let message =
                format!("`{other}` is unknown: use `skip`, `value`, `list`, `items`, `debug` or `tag`");
            Err(Error::new(key.span(), message))
        }
    }
}

/// What follows the equals sign after a key, if there is one.
fn expression(key: &Ident, input: ParseStream<'_>) -> Result<Option<TokenStream>> {
    if input.is_empty() {
        return Ok(None);
    }
    input.parse::<Token![=]>()?;
    let tokens: TokenStream = input.parse()?;
    if tokens.is_empty() {
        return Err(Error::new(key.span(), format!("nothing follows `{key} =`")));
    }
    Ok(Some(tokens))
}

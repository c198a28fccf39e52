//! Root certificates.
use base64::Engine;
use base64::prelude::BASE64_STANDARD;

/// The tag of a certificate's version, which is optional.
const VERSION: u8 = 0xa0;
const SEQUENCE: u8 = 0x30;

objects! {
    /// A root certificate, and what the certificates that it signs say about their issuer.
    struct TlsInfo {
        /// The certificate, in PEM.
        "TrustRoot" trust_root: String,
        /// The name in it: DER in Base64.
        "CertIssuerSubject" cert_issuer_subject: String,
        /// The public key in it: DER in Base64.
        "CertIssuerPublicKey" cert_issuer_public_key: String,
    }
}

impl TlsInfo {
    /// Reads a single X.509 certificate in PEM. Its signature and its dates are not checked.
    #[must_use]
    pub fn of_certificate(pem: &str) -> Option<Self> {
        let (pem, der) = (pem.trim(), first_der(pem).filter(|(_, rest)| rest.is_empty())?.0);
        let signed = *items(&der)?.first()?;
        let mut fields = items(signed)?.into_iter().skip_while(|field| field[0] == VERSION);
        // The serial number, the algorithm, the issuer and the validity come first.
        let subject = fields.nth(4)?;
        let key = fields.next()?;
        Some(TlsInfo {
            trust_root: format!("{pem}\n"),
            cert_issuer_subject: BASE64_STANDARD.encode(subject),
            cert_issuer_public_key: BASE64_STANDARD.encode(key),
        })
    }

    /// When its first certificate expires, in RFC 3339.
    #[doc(hidden)]
    #[must_use]
    pub fn expiry(&self) -> Option<String> {
        let der = first_der(&self.trust_root)?.0;
        let validity =
            items(items(&der)?.first()?)?.into_iter().skip_while(|field| field[0] == VERSION).nth(3)?;
        let digits = std::str::from_utf8(items(validity)?.get(1)?.get(2..)?).ok()?.strip_suffix('Z')?;
        // Years before 2050 have two digits.
        let digits = if digits.len() == 12 { format!("20{digits}") } else { digits.to_owned() };
        let part = |start: usize| digits.get(start..start + 2);
        Some(format!(
            "{}-{}-{}T{}:{}:{}Z",
            digits.get(..4)?,
            part(4)?,
            part(6)?,
            part(8)?,
            part(10)?,
            part(12)?
        ))
    }
}

/// The first certificate of a text in PEM, and the text after it.
fn first_der(pem: &str) -> Option<(Vec<u8>, &str)> {
    let (text, rest) =
        pem.trim().strip_prefix("-----BEGIN CERTIFICATE-----")?.split_once("-----END CERTIFICATE-----")?;
    Some((BASE64_STANDARD.decode(text.split_whitespace().collect::<String>()).ok()?, rest))
}

/// The items of a DER sequence, each with its tag and length.
fn items(sequence: &[u8]) -> Option<Vec<&[u8]>> {
    let (head, end) = extent(sequence).filter(|_| sequence[0] == SEQUENCE)?;
    let mut rest = sequence.get(head..end)?;
    let mut items = Vec::new();
    while !rest.is_empty() {
        let item;
        (item, rest) = rest.split_at_checked(extent(rest)?.1)?;
        items.push(item);
    }
    Some(items)
}

/// Where the content of the first DER value begins and ends.
fn extent(der: &[u8]) -> Option<(usize, usize)> {
    match *der {
        [_, length @ ..=0x7f, ..] => Some((2, 2 + usize::from(length))),
        [_, 0x81, length, ..] => Some((3, 3 + usize::from(length))),
        [_, 0x82, high, low, ..] => Some((4, 4 + usize::from(u16::from_be_bytes([high, low])))),
        _ => None,
    }
}

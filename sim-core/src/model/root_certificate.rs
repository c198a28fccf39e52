//! The root certificate of a swarm, as clients see it. It signs nothing: the private keys were thrown away.

/// The certificate of every new swarm, and the public key in it.
const FIRST: (&str, &str) = (
    include_str!("root_certificate/first.pem"),
    "MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEXXe+/4wdz/UN+zoHl09Dukj3qsWz+DWTK2+R27w8ifSiwFG4MjIXCScWPFWhqys1SwhWq9T7VdytFHUmqNCC3g==",
);
/// A certificate with another key.
const SECOND: (&str, &str) = (
    include_str!("root_certificate/second.pem"),
    "MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAERkkCcUe+sCB+3y6wjvOXLOlWq8SYTWNDix0869oli6IP6kQQgeDFaUvYrY6XROOS8KdCC3Ayurk5sXYhoEmzPA==",
);
/// The name in both, `swarm-ca`, as it stands in certificates.
const SUBJECT: &str = "MBMxETAPBgNVBAMTCHN3YXJtLWNh";
/// Sixteen characters of both texts that lie within the serial number.
const SERIAL: std::ops::Range<usize> = 52..68;

/// A root certificate.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct RootCertificate {
    /// The certificate, in PEM.
    pub pem: String,
    /// The name in it: DER in Base64.
    pub subject: String,
    /// The public key in it: DER in Base64.
    pub public_key: String,
}

/// The certificate of a new swarm.
impl Default for RootCertificate {
    fn default() -> Self {
        RootCertificate::built_in(FIRST)
    }
}

impl RootCertificate {
    fn built_in((pem, public_key): (&str, &str)) -> Self {
        RootCertificate {
            pem: pem.to_owned(),
            subject: SUBJECT.to_owned(),
            public_key: public_key.to_owned(),
        }
    }

    /// The certificate after a rotation. It has another key than this one, and is unique if `serial` is.
    pub(crate) fn successor(&self, serial: u64) -> Self {
        let mut next = RootCertificate::built_in(if self.public_key == FIRST.1 { SECOND } else { FIRST });
        next.pem.replace_range(SERIAL, &format!("{serial:016x}"));
        next
    }
}

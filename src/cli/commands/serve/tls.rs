//! TLS with the files that docker's own programs use.
use std::path::{Path, PathBuf};
use std::sync::Arc;

use tokio_rustls::TlsAcceptor;
use tokio_rustls::rustls::crypto::{CryptoProvider, ring};
use tokio_rustls::rustls::pki_types::pem::PemObject;
use tokio_rustls::rustls::pki_types::{CertificateDer, PrivateKeyDer};
use tokio_rustls::rustls::server::WebPkiClientVerifier;
use tokio_rustls::rustls::{ClientConfig, Error, RootCertStore, ServerConfig};

use crate::arguments::TlsArguments;
use crate::failure::CliError;

const FILES: &str = "docker's documentation says how to make the files: `Protect the Docker daemon socket`";

/// What answers encrypted connections, if the flags ask for them.
pub(super) fn acceptor(arguments: &TlsArguments) -> Result<Option<TlsAcceptor>, CliError> {
    let TlsArguments { tls, tlsverify, tlscacert, tlscert, tlskey } = arguments;
    if !(*tls || *tlsverify) {
        return match tlscacert.as_ref().or(tlscert.as_ref()).or(tlskey.as_ref()) {
            Some(_) => Err(CliError::refused("the certificates are not used", "add --tls or --tlsverify")),
            None => Ok(None),
        };
    }
    let file = |given: &Option<PathBuf>, name| given.clone().unwrap_or_else(|| folder().join(name));
    let server = ServerConfig::builder_with_provider(provider()).with_safe_default_protocol_versions();
    let server = server.map_err(wrong)?;
    let server = if *tlsverify {
        let roots = Arc::new(roots(&file(tlscacert, "ca.pem"))?);
        let verifier = WebPkiClientVerifier::builder_with_provider(roots, provider()).build();
        server
            .with_client_cert_verifier(verifier.map_err(|error| CliError::refused(error.to_string(), FILES))?)
    } else {
        server.with_no_client_auth()
    };
    let certificates = certificates(&file(tlscert, "cert.pem"))?;
    let server = server.with_single_cert(certificates, key(&file(tlskey, "key.pem"))?).map_err(wrong)?;
    Ok(Some(TlsAcceptor::from(Arc::new(server))))
}

/// How a client with docker's files connects.
pub(in crate::commands) fn client() -> Result<Arc<ClientConfig>, CliError> {
    let folder = folder();
    let client = ClientConfig::builder_with_provider(provider()).with_safe_default_protocol_versions();
    let client = client.map_err(wrong)?.with_root_certificates(roots(&folder.join("ca.pem"))?);
    let certificates = certificates(&folder.join("cert.pem"))?;
    let client = client.with_client_auth_cert(certificates, key(&folder.join("key.pem"))?);
    Ok(Arc::new(client.map_err(wrong)?))
}

#[expect(deprecated, reason = "the provider with post-quantum algorithms takes minutes to build")]
fn provider() -> Arc<CryptoProvider> {
    Arc::new(ring::default_provider())
}

/// The folder of docker's certificates.
fn folder() -> PathBuf {
    let set = std::env::var_os("DOCKER_CERT_PATH").filter(|path| !path.is_empty());
    set.map_or_else(|| std::env::home_dir().unwrap_or_default().join(".docker"), PathBuf::from)
}

fn wrong(error: Error) -> CliError {
    CliError::refused(format!("the certificates cannot be used: {error}"), FILES)
}

fn unreadable(path: &Path, error: impl std::fmt::Display) -> CliError {
    CliError::refused(format!("cannot read {}: {error}", path.display()), FILES)
}

fn read(path: &Path) -> Result<Vec<u8>, CliError> {
    let pem = std::fs::File::open(path).and_then(|file| scenarios::limits::TEXT_FILE.read(file));
    pem.map_err(|error| unreadable(path, error))
}

fn certificates(path: &Path) -> Result<Vec<CertificateDer<'static>>, CliError> {
    let pem = read(path)?;
    let file = CertificateDer::pem_slice_iter(&pem);
    file.collect::<Result<_, _>>().map_err(|error| unreadable(path, error))
}

fn key(path: &Path) -> Result<PrivateKeyDer<'static>, CliError> {
    PrivateKeyDer::from_pem_slice(&read(path)?).map_err(|error| unreadable(path, error))
}

fn roots(path: &Path) -> Result<RootCertStore, CliError> {
    let mut roots = RootCertStore::empty();
    for certificate in certificates(path)? {
        roots.add(certificate).map_err(wrong)?;
    }
    Ok(roots)
}

//! Tells the program whether it is optimized, and sets the size of its stack on Windows.
fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    println!("cargo::rustc-env=OPT_LEVEL={}", std::env::var("OPT_LEVEL").expect("Cargo sets it"));
    // Windows gives the main thread a stack of 1 MiB. The limits on nested input are tested with the 8 MiB of Linux.
    if std::env::var("CARGO_CFG_TARGET_ENV").is_ok_and(|environment| environment == "msvc") {
        println!("cargo::rustc-link-arg-bins=/STACK:{}", 8 << 20);
    }
}

# Gives the toolchain the standard library of a target. Where rustup cannot fetch it, it is compiled from its source,
# which comes from rustup or from conda-forge.

set -eu
target=$1
rustup target add "$target" && exit

sysroot=$(rustc --print sysroot)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
if [ ! -d "$sysroot/lib/rustlib/src" ] && ! rustup component add rust-src; then
    version=$(rustc --version | cut -d ' ' -f 2)
    micromamba create --yes --quiet --no-deps --prefix "$work/conda" --channel conda-forge "rust-src=$version"
    cp -R "$work/conda/lib/rustlib/src" "$sysroot/lib/rustlib/"
fi

# Only this build uses unstable options. The bitcode is for programs with link-time optimisation.
export RUSTC_BOOTSTRAP=1 RUSTFLAGS=-Cembed-bitcode=yes
cargo init --quiet --lib --vcs none --name empty "$work/empty"
cargo build --release -Zbuild-std=std,test --target "$target" \
    --manifest-path "$work/empty/Cargo.toml" --target-dir "$work/target"
libraries=$(rustc --print target-libdir --target "$target")
mkdir -p "$libraries"
find "$work/target/$target/release" \( -name '*.rlib' -o -name '*.rmeta' \) ! -name 'libempty*' \
    -exec cp {} "$libraries" \;

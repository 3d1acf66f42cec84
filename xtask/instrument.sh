#!/usr/bin/env bash
# RUSTC_WORKSPACE_WRAPPER of the tests: coverage counters for the measured crates only (ADR 0051).
# Not sh: dash drops variables with a hyphen in their name, such as CARGO_BIN_EXE_kukuri-desktop.
case "${CARGO_PKG_NAME:-}" in
    kukuri-domain | kukuri-ports | kukuri-protocol | kukuri-application | kukuri-infra-*) exec "$@" -Cinstrument-coverage ;;
    *) exec "$@" ;;
esac

#!/bin/sh
# Runs a Windows program under the Wine in the folder `root` beside $WINEPREFIX, a Debian of its own. Only its /usr
# takes the place of this machine's, so all other paths mean the same to the program.

set -eu
# Wine would download .NET and a browser for a new prefix. It reads the names of files in the locale's encoding.
export WINEDEBUG="${WINEDEBUG:--all}" WINEDLLOVERRIDES='mscoree,mshtml=' LC_CTYPE=C.UTF-8
# Wine sometimes reports a wrong exit code to Linux for a program that ends with running threads. `start` has one
# thread, passes on the code that Windows would see, and takes the program along when it is killed.
exec unshare --mount sh -c 'mount --bind "$0/root/usr" /usr && exec /usr/lib/wine/wine64 "$@"' \
    "$(dirname "$WINEPREFIX")" 'C:\windows\system32\start.exe' /exec "$@"

# What somebody finds who has installed the package, and what they do first.

set -eu
name=$1
cd /home/ken
export HOME=/home/ken LANG=C.UTF-8 PATH=/usr/local/bin:/usr/bin:/bin NO_AT_BRIDGE=1
export KUKURI_KEYRING__STORE=file KUKURI_KEYRING__PASSPHRASE_FILE=$HOME/passphrase
export KUKURI_NETWORK__MODE=serverless KUKURI_NETWORK__BIND=127.0.0.1:0
export KUKURI_DISCOVERY__DHT__ENABLED=false KUKURI_DISCOVERY__MDNS__ENABLED=false
(umask 077 && echo 'correct horse' > passphrase)

step() { echo "       $*"; }
fail() { echo "failed: $*" >&2; cat ./*.log >&2; exit 1; }
# Tries a command until it succeeds, for a minute.
eventually() {
    end=$((SECONDS + 60))
    until "$@" > /dev/null 2>&1; do
        [ "$SECONDS" -lt "$end" ] || fail "waited a minute for: $*"
        sleep 0.2
    done
}

kukuri --version

. /usr/share/bash-completion/completions/kukuri
complete -p kukuri > /dev/null
[ -s /usr/share/zsh/vendor-completions/_kukuri ]
[ -s /usr/share/fish/vendor_completions.d/kukuri.fish ]
for page in kukuri kukuri-topic-invite; do
    man --where "$page" > /dev/null
done
step "completions and manual pages are found"

[ -s /usr/lib/systemd/user/kukuri.service ]
[ -s /usr/lib/systemd/user/kukuri@.service ]

kukuri up --web 127.0.0.1:4880 > node.log 2>&1 &
node=$!
stop_node() { kill "$node" && wait "$node" || fail "the node ended with $?"; }
eventually kukuri status
kukuri topic join lobby > /dev/null
kukuri post lobby 'from a package' > /dev/null
kukuri read lobby | grep -q 'from a package'
step "a node runs and keeps a post"

serves_page() (
    exec 3<> /dev/tcp/127.0.0.1/4880
    printf 'GET / HTTP/1.1\r\nHost: 127.0.0.1:4880\r\nConnection: close\r\n\r\n' >&3
    grep -q 'src="/assets/' <&3
)
eventually serves_page
step "it serves the page to browsers"

mkdir unpacked
tar -xzf /srv/kukuri.tar.gz --strip-components=1 -C unpacked
[ "$(unpacked/bin/kukuri --version)" = "$(kukuri --version)" ]
step "the archive has the same program"

peer=$(kukuri status | grep -o '[0-9a-f]\{64\}@127.0.0.1:[0-9]*')
# Takes the kind of package, which also names the profile, and its program.
try() {
    "$2" demo > "demo-$1.log" 2>&1 || fail "the demo of the $1 failed"
    local newcomer=("$2" --profile "$1" --set "network.peers=$peer")
    "${newcomer[@]}" topic join lobby > "join-$1.log" 2>&1 || fail "the $1 did not join"
    "${newcomer[@]}" sync lobby >> "join-$1.log" 2>&1 || fail "the $1 met no member"
    "${newcomer[@]}" read lobby | grep -q 'from a package' || fail "the $1 lacks the post"
    step "the $1 runs the demo, joins the topic and gets its post"
}
try deb kukuri
try archive unpacked/bin/kukuri
[ "$name" = kukuri-server ] || try rpm /srv/rpm/usr/bin/kukuri

kukuri web site from-package > /dev/null
unpacked/bin/kukuri web site from-archive > /dev/null
[ -s from-package/tunnel.wasm ]
diff -r from-package from-archive
step "both have the files for a host"

if [ "$name" = kukuri-server ]; then
    stop_node
    ! dpkg --list | grep -E 'webkit|libgtk' || fail "a server needs no toolkit"
    step "no toolkit came with it"
    exit
fi

man --where kukuri-desktop > /dev/null
desktop-file-validate /usr/share/applications/kukuri-desktop.desktop
grep -q '^x-scheme-handler/kukuri=kukuri-desktop.desktop' /usr/share/applications/mimeinfo.cache
[ -s /usr/share/icons/hicolor/128x128/apps/kukuri.png ]
step "links have their program, and the menu its entry"

Xvfb -displayfd 3 -nolisten tcp 3> display 2> screen.log &
eventually [ -s display ]
DISPLAY=:$(cat display)
export DISPLAY
kukuri-desktop lobby > window.log 2>&1 &
window=$!
# The page gives the window this name once it has the topic from the node.
eventually xdotool search --onlyvisible --name '^lobby '
step "the window shows the topic"
kill "$window"
wait "$window" || fail "the window ended with $?"
stop_node

[ "$(unpacked/bin/kukuri-desktop --version)" = "$(kukuri-desktop --version)" ]
update-desktop-database unpacked/share/applications
grep -q '^x-scheme-handler/kukuri=' unpacked/share/applications/mimeinfo.cache
step "the archive has the desktop app too, and one command registers its links"

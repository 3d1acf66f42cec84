# A clean Debian in memory, in which the package is installed and tried. It runs in namespaces of its own, with
# which everything ends. The machine's apt brings the packages, from where the machine has its own.

set -eu
root=$1 debian=$2 architecture=$3 name=$4 package=$5 archive=$6 rpm=${7:-}

mount -t tmpfs none "$root"
tar -xf "$debian" -C "$root"
mkdir -p "$root/var/cache/apt/archives/partial" "$root/var/lib/apt/lists/partial" "$root/srv"
cp "$package" "$root/srv/kukuri.deb"
cp "$archive" "$root/srv/kukuri.tar.gz"
if [ -n "$rpm" ]; then
    mkdir "$root/srv/rpm"
    rpm2archive - < "$rpm" | tar -xzf - -C "$root/srv/rpm"
fi
cp "$(dirname "$0")/user.sh" "$root/srv/user.sh"

in_root() {
    apt-get --quiet=2 \
        -o APT::Architecture="$architecture" \
        -o APT::Architectures="$architecture" \
        -o APT::Sandbox::User=root \
        -o Dir::State="$root/var/lib/apt" \
        -o Dir::State::status="$root/var/lib/dpkg/status" \
        -o Dir::Cache="$root/var/cache/apt" \
        -o Dir::Log="$root/var/log/apt" \
        -o DPkg::Chroot-Directory="$root" \
        -o Dpkg::Use-Pty=0 \
        "$@"
}
export DEBIAN_FRONTEND=noninteractive
# Without one of the machine's sources the others may do; the next step tells.
in_root update > "$root/srv/apt.log" 2>&1 || true
# Besides the package: what reads the manual; for a desktop also a screen, what finds a window on it, and what reads
# the menu entry.
others=(man-db)
[ "$name" = kukuri-server ] || others+=(xvfb xdotool desktop-file-utils)
in_root install --yes --no-install-recommends \
    "$root/srv/kukuri.deb" "${others[@]}" >> "$root/srv/apt.log" 2>&1 ||
    { cat "$root/srv/apt.log"; exit 1; }

mount -t proc none "$root/proc"
mount --rbind /dev "$root/dev"
mkdir -p -m 1777 "$root/tmp/.X11-unix"
chroot "$root" useradd --create-home ken
# Without a network but its own: the node finds nobody outside, and nobody finds it.
unshare --net bash -c 'ip link set lo up && exec chroot --userspec=ken:ken "$1" bash /srv/user.sh "$2"' \
    net "$root" "$name"

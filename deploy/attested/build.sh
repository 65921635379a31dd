#!/bin/sh
# Builds the initramfs of an attested node. README.md explains the arguments.
set -eu
if [ $# -ne 5 ] || { [ "$1" != snp ] && [ "$1" != virtual ]; }; then
  echo "Usage: build.sh snp|virtual NODE_BINARY APP_FOLDER KERNEL_FOLDER OUT_FOLDER" >&2
  exit 2
fi
attestation=$1 node=$2 app=$3 kernel=$4 out=$5
for file in "$app/app.js" "$app/node_modules/sealane/package.json"; do
  [ -f "$file" ] || { echo "build.sh: $file is missing." >&2; exit 1; }
done
umask 022
root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT
mkdir -p "$out" "$root/bin" "$root/data" "$root/dev" "$root/etc" "$root/lib/modules" \
  "$root/opt" "$root/proc" "$root/sys"

sed "s/@ATTESTATION@/$attestation/g" "$(dirname "$0")/init" >"$root/init"
chmod 755 "$root/init"
echo "nameserver 10.0.2.3" >"$root/etc/resolv.conf"
cp "$(command -v busybox)" "$root/bin/busybox"
cp "$node" "$root/opt/node"
ldd "$node" | grep -o '/[^ ]*' | xargs cp --parents --dereference --target-directory "$root"
cp -R "$app" "$root/app"

# The image gets only these drivers and what they need, because the host can attack each driver.
release=$(ls "$kernel/lib/modules")
modules=$kernel/lib/modules/$release
busybox depmod -b "$kernel" "$release"
mkdir "$root/lib/modules/$release"
grep -E '^[^:]*/(virtio_blk|virtio_net|configfs|ctr|ghash-generic|gcm|sev-guest)\.ko' \
  "$modules/modules.dep" | tr -d : | tr ' ' '\n' | sort -u |
  (cd "$modules" && xargs cp --parents --target-directory "$root/lib/modules/$release")
find "$root/lib/modules" -name '*.xz' -exec xz --decompress {} +
busybox depmod -b "$root" "$release"

# The same inputs must give the same bytes, so that members can compute the measurement.
find "$root" -exec touch --no-dereference --date=@0 {} +
(cd "$root" && find . | LC_ALL=C sort | cpio --quiet -o -H newc -R 0:0 --reproducible) |
  gzip -1 -n >"$out/initrd"
cp "$kernel/boot/vmlinuz-$release" "$out/kernel"
printf %s "console=null loglevel=0 panic=-1 sysctl.kernel.sysrq=0" >"$out/cmdline"

# Functions for the scripts in this folder. Sets NAPKIN_ROOT and defines:
#   need_packages GROUP...       installs the missing packages of these groups in packages.txt
#   need_node_packages           installs the packages of browser/package-lock.json in build/node
#   configure PRESET [-DX=Y...]  configures build/PRESET, unless it already has these settings
#   build PRESET TARGET...       builds; prints nothing if all is up to date
#   build_napkin [TARGET...]     builds build/release/napkin, and other targets of this build
#   napkin_version               prints the version of this source tree
#   usage                        prints the comment at the top of the script, and exits
#   step NAME COMMAND...         runs one of several checks; `end_of_steps` lists the failed ones
# Messages go to standard error, because standard output belongs to the program that the script runs.

NAPKIN_ROOT=$(cd -- "$(dirname -- "$(readlink -f -- "${BASH_SOURCE[0]}")")/.." && pwd)

say() { printf '%s\n' "$*" >&2; }

die() {
  say "$*"
  exit 2
}

usage() {
  sed -n '2,/^set/{/^#/s/^# \{0,1\}//p}' "$0"
  exit
}

napkin_version() { sed -n 's/.*kNapkinVersion = "\(.*\)";/\1/p' "$NAPKIN_ROOT/sim/base/version.h"; }

failed_steps=()

step() {
  local name=$1
  shift
  printf '== %s (after %d s)\n' "$name" "$SECONDS"
  "$@" || failed_steps+=("$name")
}

end_of_steps() {
  [ ${#failed_steps[@]} -eq 0 ] && return
  printf 'FAILED:%s\n' "$(printf ' %s,' "${failed_steps[@]}" | sed 's/,$//')"
  return 1
}

packages_of() {
  awk -v groups=" $* " '!/^#/ && NF && index(groups, " " $1 " ") { print $2 }' \
    "$NAPKIN_ROOT/scripts/packages.txt"
}

# Prints the given packages that are not installed.
missing_packages() {
  local installed
  installed=$(dpkg-query -W -f '${db:Status-Status} ${Package}\n' "$@" 2>/dev/null |
    awk '$1 == "installed" { print $2 }') || true
  printf '%s\n' "$@" | grep -vxF -f <(printf '%s\n' "$installed" '#') || true
}

as_root() {
  if [ "$(id -u)" -eq 0 ]; then "$@"; else sudo -- "$@"; fi
}

need_packages() {
  local wanted missing one whole=()
  mapfile -t wanted < <(packages_of "$@")
  [ ${#wanted[@]} -gt 0 ] || die "no packages in scripts/packages.txt for the group: $*"
  command -v dpkg-query >/dev/null || {
    say "This system is not Debian. napkin needs these packages, or their equivalents: ${wanted[*]}"
    return
  }
  for one in "${wanted[@]}"; do
    [[ $one == */* ]] || whole+=("$one")
  done
  mapfile -t missing < <(missing_packages "${whole[@]}")
  [ ${#missing[@]} -eq 0 ] || install_packages "${missing[@]}"
  for one in "${wanted[@]}"; do
    [[ $one != */* ]] || need_program "${one%/*}" "${one#*/}"
  done
}

# need_program PACKAGE PROGRAM: unpacks this program of the package to build/tools, unless it is there or installed.
need_program() {
  local program=$NAPKIN_ROOT/build/tools/$2 download
  [ -x "$program" ] || command -v "$2" >/dev/null && return
  say "Unpacking $2 from the Debian package $1"
  download=$(mktemp -d)
  mkdir -p "${program%/*}"
  (
    cd "$download" || exit
    # The lists of packages may be missing or old.
    apt-get -qq download "$1" 2>/dev/null || { as_root apt-get -qq update && apt-get -qq download "$1"; } || exit
    dpkg-deb --fsys-tarfile ./*.deb | tar --extract "./usr/bin/$2" && mv "usr/bin/$2" "$program.new" &&
      mv "$program.new" "$program"
  ) </dev/null >&2 || true
  rm -rf "$download"
  [ -x "$program" ] || die "Could not unpack $2 from the package $1."
}

need_node_packages() {
  cmake -D "folder=$NAPKIN_ROOT/build/node" -P "$NAPKIN_ROOT/scripts/cmake/node_packages.cmake" >&2 ||
    die "Could not install the packages of browser/package-lock.json."
}

install_packages() {
  # CI machines are temporary, so skip the slow protection against power failures.
  local speed=(${CI:+-o Dpkg::Options::=--force-unsafe-io})
  if [ "$(id -u)" -ne 0 ] && ! command -v sudo >/dev/null; then
    die "Missing Debian packages. Install them as root:
  apt-get install --no-install-recommends $*"
  fi
  say "Installing Debian packages: $*"
  {
    as_root apt-get -qq update &&
      as_root env DEBIAN_FRONTEND=noninteractive \
        apt-get -qq -o Dpkg::Use-Pty=0 "${speed[@]}" install --yes --no-install-recommends "$@"
  } </dev/null >&2 || die "Could not install: $*"
}

# Succeeds if build/PRESET was configured from this source tree with every given -DNAME=VALUE.
is_configured() {
  local cache="$NAPKIN_ROOT/build/$1/CMakeCache.txt" setting name
  shift
  [ -f "$cache" ] && [ -f "${cache%/*}/build.ninja" ] || return
  grep -qxF "CMAKE_HOME_DIRECTORY:INTERNAL=$NAPKIN_ROOT" "$cache" || return
  for setting in "$@"; do
    name=${setting#-D}
    grep -q "^${name%%=*}:[A-Z]*=${name#*=}\$" "$cache" || return
  done
}

# Prints the compiler for the presets: $CXX, or else the first suitable one on the path.
suitable_compiler() {
  local name version
  for name in ${CXX:+"$CXX"} clang++-19 clang++ clang++-{25..14} g++ g++-{20..13} c++; do
    command -v "$name" >/dev/null || continue
    version=$("$name" -dumpversion) version=${version%%.*}
    if "$name" --version | grep -q clang; then [ "$version" -ge 14 ]; else [ "$version" -ge 13 ]; fi || continue
    echo "$name"
    return
  done
  die "Found no suitable compiler. Install clang 14 or g++ 13, or a newer one, and name it in CXX."
}

configure() {
  is_configured "$@" && return
  local preset=$1 cache="$NAPKIN_ROOT/build/$1/CMakeCache.txt" fresh=() compiler=()
  shift
  # CMake refuses a cache from another source folder, for example in a copied tree.
  [ -f "$cache" ] && ! is_configured "$preset" && fresh=(--fresh)
  [ "$preset" != release ] || compiler=("-DCMAKE_CXX_COMPILER=$(suitable_compiler)") || exit
  (cd "$NAPKIN_ROOT" && cmake --preset "$preset" "${fresh[@]}" "${compiler[@]}" "$@") </dev/null >&2 ||
    die "Could not configure the build."
}

run_ninja() {
  local tree=$NAPKIN_ROOT/build/$1
  shift
  # Shows progress on a terminal during the first, long build. Later builds print only warnings and errors.
  if [ -t 2 ] && [ ! -f "$tree/.ninja_log" ]; then
    ninja -C "$tree" "$@" </dev/null >&2
  else
    ninja -C "$tree" "$@" </dev/null 2>&1 |
      sed -u -e '/^ninja: no work to do/d' -e '/^ninja: Entering directory/d' \
        -e '/Re-checking globbed directories/d' >&2
  fi
}

# With NAPKIN_TOGETHER, sources with a common name do not compile. Sets NAPKIN_ALONE to the sources that failed, and
# fails if there are none.
separate_sources() {
  local tree=$NAPKIN_ROOT/build/$1 failed sources
  shift
  mapfile -t failed < <(ninja -C "$tree" -k 0 "$@" </dev/null 2>&1 |
    sed -n 's|^FAILED: \(.*/Unity/unity_[^ ]*\)\.o *$|\1|p')
  [ ${#failed[@]} -gt 0 ] || return
  sources=$(cd "$tree" && sed -n 's/^#include "\(.*\)"$/\1/p' "${failed[@]}")
  say "These sources do not compile together, so each is compiled alone:" "$sources"
  sources+=$'\n'$(sed -n 's/^NAPKIN_ALONE:STRING=//p' "$tree/CMakeCache.txt")
  cmake -D "NAPKIN_ALONE=${sources//$'\n'/;}" "$tree" >/dev/null
}

build() {
  run_ninja "$@" || { separate_sources "$@" && run_ninja "$@"; } || die "Could not build ${*:2}."
}

# Locks the build folder until unlock_build, because two builds at once would conflict.
lock_build() {
  mkdir -p "$NAPKIN_ROOT/build"
  exec 9>"$NAPKIN_ROOT/build/.lock"
  flock -n 9 || {
    say "Waiting for another build of this tree."
    flock 9
  }
}

unlock_build() { exec 9>&-; }

build_napkin() {
  need_packages build
  lock_build
  # napkin needs no test libraries. An existing configuration with tests stays.
  is_configured release || configure release -DBUILD_TESTING=OFF -DNAPKIN_TOGETHER=ON
  build release napkin "$@"
  unlock_build
}

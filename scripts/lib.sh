# Functions for the scripts in this folder. They need only bash 3.2 and POSIX tools. Sets NAPKIN_ROOT, and defines the
# functions of tools.sh and these:
#   configure PRESET [-DX=Y...]  configures build/PRESET, unless it already has these settings
#   build PRESET TARGET...       builds; prints nothing if all is up to date
#   build_napkin [TARGET...]     builds build/release/napkin, and other targets of this build
#   build_tests TARGET...        builds targets of build/release that need the test libraries
#   changed_since                prints the commit after which a file counts as changed; fails if there is none
#   record_cpu_time FILE CMD...  runs a command, and writes its seconds of user and system time to the file
#   napkin_version               prints the version of this source tree
#   usage                        prints the comment at the top of the script, and exits
#   step NAME COMMAND...         runs and times one of several checks; `end_of_steps` lists the failed ones
# With NAPKIN_STRICT=1, the compiler looks for warnings, and they are errors. A build keeps this setting.
# Messages go to standard error, because standard output belongs to the program that the script runs.

NAPKIN_ROOT=$(CDPATH='' cd -P -- "$(dirname -- "${BASH_SOURCE[0]}")/.." && pwd)
# shellcheck source=scripts/tools.sh
source "$NAPKIN_ROOT/scripts/tools.sh"
use_conda_environment

say() { printf '%s\n' "$*" >&2; }

die() {
  say "$*"
  unlock_build
  exit 2
}

usage() {
  sed -n '2,/^set/s/^# \{0,1\}//p' "$0"
  exit
}

napkin_version() { sed -n 's/.*kNapkinVersion = "\(.*\)";/\1/p' "$NAPKIN_ROOT/sim/base/version.h"; }

cores() { nproc 2>/dev/null || getconf _NPROCESSORS_ONLN; }

in_git() { git -c safe.directory="$NAPKIN_ROOT" -C "$NAPKIN_ROOT" "$@"; }

# Prints the commit where the branch left main. Fails on main itself.
branch_point() {
  local head base main
  head=$(in_git rev-parse HEAD 2>/dev/null) || return
  for main in origin/main main; do
    base=$(in_git merge-base HEAD "$main" 2>/dev/null) || continue
    [ "$base" = "$head" ] || { printf '%s\n' "$base"; return; }
  done
  return 1
}

# The commit is NAPKIN_SINCE, or where the branch left main. On main it is the last commit that is a day older than HEAD,
# or a later release. A clone without this history has none.
changed_since() {
  local base=${NAPKIN_SINCE-} time release
  if [ -n "$base" ]; then
    in_git rev-parse --verify --quiet "$base^{commit}" || { say "Found no commit $base to compare with." && false; }
    return
  fi
  branch_point && return
  time=$(in_git log -1 --format=%ct 2>/dev/null) || return
  base=$(in_git rev-list -1 --first-parent --before="@$((time - 86400))" HEAD)
  [ -n "$base" ] || return
  for release in "$NAPKIN_ROOT"/tests/compatibility/releases/*; do
    if in_git merge-base --is-ancestor "$base" "${release##*/}" 2>/dev/null; then base=${release##*/}; fi
  done
  echo "$base"
}

# changed_files COMMIT [PATH...]: the files that differ from the commit, including untracked files.
changed_files() {
  local commit=$1
  shift
  in_git diff --name-only --no-renames "$commit" -- "$@"
  in_git ls-files --others --exclude-standard -- "$@"
}

has_changes() { [ -n "$(changed_files "$@")" ]; }

# require_budget EVENTS SEED: checks the arguments of a generator.
require_budget() {
  [[ $1 =~ ^[1-9][0-9]*[kMG]?$ ]] || die "expected a number of events such as 5M, found '$1'"
  [[ $2 =~ ^[0-9]+$ ]] || die "expected a seed such as 1, found '$2'"
}

failed_steps=()

# The command runs in a subshell, so that its times include no background job of the script.
step() {
  local name=$1 TIMEFORMAT="== ${1//%/%%} took %0R s; CPU: %0U s user, %0S s system"
  shift
  printf '== %s\n' "$name"
  ({ time "$@" 2>&8 8>&-; } 8>&2 2>&1) || failed_steps+=("$name")
}

record_cpu_time() {
  local file=$1 TIMEFORMAT='%0U %0S'
  shift
  ({ time "$@" 2>&8 8>&-; } 8>&2 2>"$file")
}

end_of_steps() {
  [ ${#failed_steps[@]} -eq 0 ] && return
  printf 'FAILED:%s\n' "$(printf ' %s,' "${failed_steps[@]}" | sed 's/,$//')"
  return 1
}

# cached PRESET NAME: prints a variable of this build.
cached() { sed -n "s/^$2:[A-Z]*=//p" "$NAPKIN_ROOT/build/$1/CMakeCache.txt"; }

# Succeeds if build/PRESET was configured from this source tree with every given -DNAME=VALUE, and with a compiler that
# is still new enough. The page has its own toolchain.
is_configured() {
  local preset=$1 cache="$NAPKIN_ROOT/build/$1/CMakeCache.txt" setting name
  shift
  [ -f "$cache" ] && { [ -f "${cache%/*}/build.ninja" ] || [ -f "${cache%/*}/Makefile" ]; } || return
  grep -qxF "CMAKE_HOME_DIRECTORY:INTERNAL=$NAPKIN_ROOT" "$cache" || return
  [ "$preset" = browser ] || is_suitable_compiler "$(cached "$preset" CMAKE_CXX_COMPILER)" || return
  for setting in "$@"; do
    name=${setting#-D}
    grep -q "^${name%%=*}:[A-Z]*=${name#*=}\$" "$cache" || return
  done
}

configure() {
  is_configured "$@" && return
  local preset=$1 cache="$NAPKIN_ROOT/build/$1/CMakeCache.txt" options=(--preset "$1") compiler
  shift
  if ! is_configured "$preset"; then
    # CMake refuses a cache from another source folder, for example in a copied tree.
    options+=(--fresh -G "$(generator)")
  else
    options+=(-G "$(cached "$preset" CMAKE_GENERATOR)")
  fi
  if [ "$preset" = release ]; then
    compiler=$(suitable_compiler) ||
      die "Found no suitable compiler. Install g++ 16 or clang 22, or a newer one, and name it in CXX."
    [ "$compiler" = "${CXX:-$compiler}" ] || say "CXX=$CXX is not g++ 16, clang 22 or newer, so the build uses $compiler."
    options+=("-DCMAKE_CXX_COMPILER=$compiler")
  fi
  has ninja || options+=(-DCMAKE_TARGET_MESSAGES=OFF)
  (cd "$NAPKIN_ROOT" && cmake "${options[@]}" "$@") </dev/null >&2 && return
  rm -f "$cache" # it has the new settings, and would count as configured
  die "Could not configure the build."
}

without_idle_lines() {
  local line
  while IFS= read -r line; do
    case $line in
      'ninja: no work to do'* | 'ninja: Entering directory'* | *'Re-checking globbed directories'*) ;;
      *) printf '%s\n' "$line" ;;
    esac
  done
}

build() {
  local tree=$NAPKIN_ROOT/build/$1
  shift
  if [ ! -f "$tree/build.ninja" ]; then
    cmake --build "$tree" --parallel "$(cores)" --target "$@" </dev/null >&2
  elif [ -t 2 ] && [ ! -f "$tree/.ninja_log" ]; then
    # The first build shows its progress in one line of a terminal. Other builds print a line for each step.
    ninja -C "$tree" -j "$(cores)" "$@" </dev/null >&2
  else
    ninja -C "$tree" -j "$(cores)" "$@" </dev/null 2>&1 | without_idle_lines >&2
  fi || die "Could not build $*."
}

build_lock=$NAPKIN_ROOT/build/.builder
holds_build_lock=''

is_running() { [ -n "$1" ] && { kill -0 "$1" || ps -p "$1"; } >/dev/null 2>&1; }

# Locks the build folder until unlock_build, because two builds at once would conflict. The lock is a file with the
# number of its process, and ends with this process.
lock_build() {
  local owner known=none
  mkdir -p "$NAPKIN_ROOT/build" && [ -w "$NAPKIN_ROOT/build" ] || die "Cannot write to $NAPKIN_ROOT/build."
  until (set -C && echo $$ >"$build_lock") 2>/dev/null; do
    owner=$(cat "$build_lock" 2>/dev/null) || [ -e "$build_lock" ] || continue
    if [ "$owner" != $$ ] && is_running "$owner"; then
      [ "$owner" = "$known" ] || say "Waiting for process $owner, which builds this tree. If it does not, remove $build_lock."
    elif [ -n "$owner" ] || [ -z "$known" ]; then # a new lock is empty for a moment
      rm -f "$build_lock"
      continue
    fi
    known=$owner
    sleep 1
  done
  holds_build_lock=yes
}

unlock_build() {
  [ -z "${holds_build_lock-}" ] || rm -f "$build_lock"
  holds_build_lock=''
}

# The settings of build/release that change its objects. They are the same for the program and for the tests, so that
# neither compiles the objects of the other again.
release_settings=(-DNAPKIN_TOGETHER=ON ${NAPKIN_STRICT:+-DNAPKIN_WARNINGS_AS_ERRORS=ON})

# NAPKIN_LIBRARY_TESTS=OFF leaves out the tests of models/algorithms.
build_tests() {
  lock_build
  is_configured release -DBUILD_TESTING=ON || provide build test
  configure release -DBUILD_TESTING=ON "-DNAPKIN_LIBRARY_TESTS=${NAPKIN_LIBRARY_TESTS:-ON}" "${release_settings[@]}"
  build release "$@"
  unlock_build
}

# Succeeds if the next build compiles the whole program: there is no object yet, and no compiler cache.
builds_from_nothing() {
  local tree=$NAPKIN_ROOT/build/release
  [ ! -e "$tree/napkin" ] && [ ! -x "$(cached release NAPKIN_CCACHE)" ] && [ -z "$(find "$tree" -name '*.o')" ]
}

# The budgets of the tests are shares of the CPU time of this build.
build_first() {
  local record=$NAPKIN_ROOT/build/release/first_build.cpu
  record_cpu_time "$record.part" build release napkin || exit
  mv "$record.part" "$record"
}

build_napkin() {
  lock_build
  is_configured release || provide build
  # napkin needs no test libraries. An existing configuration with tests stays.
  is_configured release "${release_settings[@]}" || configure release -DBUILD_TESTING=OFF "${release_settings[@]}"
  if [ $# -eq 0 ] && builds_from_nothing; then build_first; else build release napkin "$@"; fi
  unlock_build
}

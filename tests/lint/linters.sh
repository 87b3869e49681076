#!/usr/bin/env bash
# linters.sh SOURCE: in a small copy of the tree, a planted fault in a new file fails scripts/lint, for each linter.
tree=$1
# shellcheck source=tests/cli/lib.sh
source "$tree/tests/cli/lib.sh"
cd "$scratch" || exit 1
mkdir -p browser build scripts/cmake sim tests "$tree/build/node"
cp "$tree"/scripts/{lint,lint.py,lib.sh,tools.sh,needs.txt,packages.txt} scripts
cp "$tree/scripts/cmake/node_packages.cmake" scripts/cmake
cp "$tree"/browser/{eslint.config.mjs,package.json,package-lock.json,tsconfig.json} browser
cp "$tree"/{.clang-tidy,.gitignore} .
ln -s "$tree/build/node" build/node
echo 'int BadName = 0;' >sim/old.cpp
printf '%s\n' sim/old.cpp scripts/lint scripts/lint.py scripts/{lib,tools}.sh browser/eslint.config.mjs >scripts/lint_exempt.txt
git init -q . && git add . && git -c user.name=test -c user.email=test@example.com commit -qm 'Add old files'

scripts/lint >out 2>&1 || fail "an exempt file is checked: $(cat out)"

# planted FILE TEXT FINDING
planted() {
  printf '%s\n' "$2" >"$1"
  scripts/lint >out 2>&1 && fail "the fault in $1 passes"
  grep -q "$3" out || fail "the fault in $1 is not named: $(cat out)"
  rm "$1"
}

planted sim/new.cpp 'int BadName = 0;' readability-identifier-naming
planted sim/new.h 'inline int* nothing() { return 0; }' modernize-use-nullptr
planted tests/new_test.cpp 'int BadName = 0;' readability-identifier-naming
planted scripts/new $'#!/usr/bin/env bash\nrm $1' SC2086
planted tests/new.py 'import os' F401
planted scripts/new.py 'COUNT: int = "three"' 'Incompatible types'
planted tests/new.mjs 'let count = 3;' prefer-const
planted browser/new.ts 'export const twice = (count) => 2 * count;' TS7006

echo 'int BadName = 0;' >sim/new.cpp
echo sim/new.cpp >>scripts/lint_exempt.txt
scripts/lint >out 2>&1 && fail "the list of exempt files can grow"
grep -q 'may only shrink' out || fail "the longer list is not named: $(cat out)"
rm sim/new.cpp
git checkout -q scripts/lint_exempt.txt

git mv sim/old.cpp sim/moved.cpp
edit scripts/lint_exempt.txt 's|^sim/old.cpp|sim/moved.cpp sim/old.cpp|'
scripts/lint >out 2>&1 || fail "a moved file is not exempt: $(cat out)"

# --changed reads a changed file and the users of a changed header, also through another header, and nothing else.
commit() { git add . && git -c user.name=test -c user.email=test@example.com commit -qm "$1"; }
changed() { NAPKIN_SINCE=HEAD scripts/lint --changed >out 2>&1; }
echo '#pragma once' >sim/inner.h
printf '#pragma once\n#include "sim/inner.h"\n' >sim/outer.h
printf '#include "sim/outer.h"\nint BadName = 0;\n' >sim/user.cpp
commit 'Add a fault'
changed || fail "an unchanged file is checked: $(cat out)"
echo '// Changed.' >>sim/inner.h
changed && fail "the user of a changed header is not checked"
grep -q 'sim/user.cpp.*readability-identifier-naming' out || fail "the user is not named: $(cat out)"
commit 'Change a header'
echo '# Changed.' >>.clang-tidy
changed && fail "a change of the rules does not check all files"
git checkout -q .clang-tidy
# All commits are of today, as in a clone without history.
NAPKIN_SINCE='' scripts/lint --changed >out 2>&1 && fail "without an earlier commit, nothing is checked"
grep -q 'sim/user.cpp' out || fail "the fault is not named: $(cat out)"

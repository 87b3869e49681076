#!/usr/bin/env bash
# alone.sh SOURCE: in a small tree, scripts/alone finds a source that needs the includes of another one.
tree=$1
# shellcheck source=tests/cli/lib.sh
source "$tree/tests/cli/lib.sh"
cd "$scratch" || exit 1
mkdir -p build/alone scripts sim
cp "$tree/scripts/alone.py" scripts
echo '[]' >build/alone/compile_commands.json
commit() { git add sim && git -c user.name=test -c user.email=test@example.com commit -qm "$1"; }
alone() { "$python" scripts/alone.py "$@" >out 2>&1; }

echo 'inline int one() { return 1; }' >sim/one.h
echo '#include "sim/one.h"' >sim/two.h
printf '#include "sim/two.h"\nint use() { return one(); }\n' >sim/user.cpp
echo 'int old() { return one(); }' >sim/old.cpp
git init -q . && commit 'Add old files'
alone && fail "a source without its include passes"
grep -q '^sim/old.cpp does not compile alone' out || fail "the source is not named: $(cat out)"
alone --changed HEAD || fail "an unchanged source is checked: $(cat out)"

echo 'int fresh() { return one(); }' >sim/fresh.cpp
alone --changed HEAD && fail "a new source is not checked"
rm sim/fresh.cpp

echo '#pragma once' >sim/two.h
commit 'Remove an include'
alone --changed HEAD~1 && fail "the user of a changed header is not checked"
grep -q '^sim/user.cpp does not compile alone' out || fail "the user is not named: $(cat out)"
alone --changed nowhere
[ $? -eq 2 ] || fail "an unknown commit is accepted"

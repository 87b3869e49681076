#!/usr/bin/env bash
# with_tool.sh TOOL COMMAND...: runs a test that needs an optional tool, or ends with status 77 if the tool is missing.
# TOOL is a program, or "python:MODULE" for a module of NAPKIN_PYTHON. scripts/test lists the skipped tests.
tool=$1
shift
case $tool in
  python:*)
    "$NAPKIN_PYTHON" -c "import ${tool#python:}" 2>/dev/null && exec "$@"
    tool="the Python module ${tool#python:}"
    ;;
  *) command -v "$tool" >/dev/null && exec "$@" ;;
esac
echo "skipped for lack of $tool"
exit 77

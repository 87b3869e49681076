"""Lists the public names of the installed library, as Clang sees them in the headers."""
import json
import subprocess
from collections import defaultdict
from pathlib import Path

NAMED = {"FunctionDecl", "CXXMethodDecl", "CXXConstructorDecl", "CXXConversionDecl", "FieldDecl", "VarDecl",
         "TypeAliasDecl", "TypedefDecl", "EnumConstantDecl", "ConceptDecl", "UsingDecl"}
TEMPLATES = {"ClassTemplateDecl", "FunctionTemplateDecl", "TypeAliasTemplateDecl", "VarTemplateDecl"}


def declarations(source, compiler):
    """The syntax trees of the library's namespaces."""
    headers = sorted(Path(source).glob("models/algorithms/**/*.h"))
    text = subprocess.run(
        [compiler, "-std=c++20", "-fsyntax-only", "-w", f"-I{source}", "-Xclang", "-ast-dump=json", "-Xclang",
         "-ast-dump-filter=napkin::algorithms", "-x", "c++", "-"],
        input="".join(f'#include "{header}"\n' for header in headers), text=True, stdout=subprocess.PIPE,
        check=True).stdout
    position = text.find("{")
    while position >= 0:
        tree, end = json.JSONDecoder().raw_decode(text, position)
        yield tree
        position = text.find("{", end)


class Names:
    """Names that a user can call, or use in a derived class. A function has its number of parameters: `Raft::tick/1`.
    A function that a derived class must implement is also listed as `CachePolicy::on_hit = 0`."""

    def __init__(self):
        self.members = defaultdict(set)
        self.bases = defaultdict(list)

    def add_scope(self, node, scope):
        access = "private" if node.get("tagUsed") == "class" else "public"
        is_final = any(child["kind"] == "FinalAttr" for child in node.get("inner", []))
        for child in node.get("inner", []):
            if child["kind"] == "AccessSpecDecl":
                access = child["access"]
            elif access == "public" or (access == "protected" and not is_final):
                self.add(child, scope)

    def add(self, node, scope):
        kind, name = node["kind"], node.get("name", "")
        if node.get("isImplicit") or "parentDeclContextId" in node or name == "detail":
            return
        if kind in TEMPLATES:
            self.add(next(child for child in node["inner"] if "Parm" not in child["kind"]), scope)
        elif kind in ("NamespaceDecl", "CXXRecordDecl", "EnumDecl"):
            self.members[scope].add(name)
            self.bases[scope + name + "::"] += [
                base["type"]["qualType"].split("<")[0] + "::" for base in node.get("bases", [])
                if base["access"] == "public"]
            self.add_scope(node, scope + name + "::")
        elif kind == "TypeAliasDecl":
            self.members[scope].add(name)
            self.bases[scope + name + "::"].append(node["type"]["qualType"].split("<")[0] + "::")
        elif kind in ("FunctionDecl", "CXXMethodDecl", "CXXConstructorDecl") and not node.get("explicitlyDeleted"):
            name = "(constructor)" if kind == "CXXConstructorDecl" else name
            parameters = [child for child in node.get("inner", []) if child["kind"] == "ParmVarDecl"]
            needed = sum("init" not in parameter for parameter in parameters)
            self.members[scope].update(f"{name}/{count}" for count in range(needed, len(parameters) + 1))
            if node.get("pure"):
                self.members[scope].add(f"{name} = 0")
        elif kind in NAMED and not node.get("explicitlyDeleted"):
            self.members[scope].add(name)

    def of(self, scope):
        """The members of a scope, with those of its bases or of the type that it is an alias of."""
        inherited = (name for base in self.bases.get(scope, []) if base != scope for name in self.of(base))
        return self.members.get(scope, set()) | {name for name in inherited if not name.endswith("= 0")}


def no_longer_demanded(released: set[str], now: set[str]) -> set[str]:
    """A name such as `CachePolicy::on_erase is optional` for each function that a derived class had to implement in a
    release, and may now leave out. Once a release has stored this name, the function cannot be demanded again."""
    return {name.removesuffix("= 0") + "is optional" for name in released - now if name.endswith("= 0")}


def public_names(source, compiler):
    names = Names()
    for tree in declarations(source, compiler):
        if tree["kind"] == "NamespaceDecl" and tree["name"] == "algorithms":
            names.add_scope(tree, "")
    headers = {str(header.relative_to(Path(source) / "models"))
               for header in Path(source).glob("models/algorithms/**/*.h")}
    return headers | {scope + name for scope in {*names.members, *names.bases} for name in names.of(scope)}

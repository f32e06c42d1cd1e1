"""The modules of the client import each other in one direction only."""

import ast
from collections.abc import Iterator
from graphlib import TopologicalSorter
from importlib.util import resolve_name
from pathlib import Path

SOURCE = Path(__file__).parents[1] / "src"
MODULES = {
    ".".join(path.relative_to(SOURCE).with_suffix("").parts).removesuffix(".__init__"): path
    for path in SOURCE.rglob("*.py")
}


def imports_of(path: Path) -> Iterator[str]:
    """Yield the modules that a file imports, also inside functions or only for type checking."""
    package = ".".join(path.parent.relative_to(SOURCE).parts)
    for node in ast.walk(ast.parse(path.read_bytes())):
        if isinstance(node, ast.Import):
            yield from (alias.name for alias in node.names)
        elif isinstance(node, ast.ImportFrom):
            module = resolve_name("." * node.level + (node.module or ""), package)
            for alias in node.names:
                submodule = f"{module}.{alias.name}"
                yield submodule if submodule in MODULES else module


def test_imports_form_no_cycle() -> None:
    graph = {module: set(imports_of(path)) for module, path in MODULES.items()}
    assert "grantd._client" in graph["grantd"]
    TopologicalSorter(graph).prepare()  # Its CycleError names the modules.

"""Runs the Python blocks of the manual, and checks their types."""

import re
import subprocess
import sys
from pathlib import Path

DOCS = Path(__file__).parents[3] / "docs"


def program_of(page):
    return "\n".join(re.findall(r"^```python\n(.*?)^```", page.read_text("utf-8"), re.MULTILINE | re.DOTALL))


def run_blocks(page):
    """Run a page's blocks as one program, and return its variables."""
    variables = {}
    exec(compile(program_of(DOCS / page), page, "exec"), variables)
    return variables


def test_the_page_about_python(grantd_dev, capsys):
    grantd_dev.connect("acme/crm")
    run_blocks("use/python.md")
    assert "acme/crm active" in capsys.readouterr().out


def test_the_page_about_testing(dev):
    [test] = [value for name, value in run_blocks("use/testing.md").items() if name.startswith("test_")]
    test(dev)


def test_every_page_and_the_types_of_events_pass_mypy(tmp_path):
    package = Path(__file__).parents[1]
    for page in [*DOCS.rglob("*.md"), DOCS.parent / "README.md", package / "README.md"]:
        if program := program_of(page):
            (tmp_path / f"{page.parent.name}_{page.stem}.py").write_text(program, "utf-8")
    assert (tmp_path / "use_python.py").exists()
    command = [sys.executable, "-m", "mypy", tmp_path, "tests/event_types.py"]
    result = subprocess.run(command, cwd=package, capture_output=True, text=True, check=False)
    assert result.returncode == 0, result.stdout + result.stderr

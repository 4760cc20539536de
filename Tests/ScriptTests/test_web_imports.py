"""web/tools/check_imports.py, on small trees with planted violations."""

import runpy
import subprocess
from pathlib import Path

import pytest

TOOL = Path(__file__).resolve().parents[2] / "web/tools/check_imports.py"
ALLOWED = {
    "assets.d.ts": "",
    "app/main.tsx": 'import "../features/desktop/page";',
    "features/desktop/page.tsx": 'import { a } from "../colleagues/team";\nimport { b } from "../../shared/ui";',
    "features/colleagues/team/index.tsx": 'import { useState } from "react";',
    "shared/ui/index.ts": 'export * from "./inputMethod";',
    "shared/ui/inputMethod.ts": "",
    "site/widget/main.ts": 'import { c } from "../../shared/ui/inputMethod";',
    "site/widget/base.css": "",
}


def check(root, planted):
    for name, text in (ALLOWED | planted).items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(text)
    result = subprocess.run([TOOL, root], capture_output=True, text=True, check=False)
    assert result.returncode == (1 if result.stderr else 0)
    return result.stderr


def test_imports_that_point_down_pass(tmp_path):
    assert check(tmp_path, {}) == ""


@pytest.mark.parametrize(
    ("file", "text", "target"),
    [
        ("shared/a.ts", 'import type { A } from "../app/main";', "app/main.tsx"),
        ("shared/a.ts", 'export {\n  a,\n} from "../features/desktop/page";', "features/desktop/page.tsx"),
        ("shared/a.test.js", 'import "../site/widget/base.css";', "site/widget/base.css"),
        ("site/a.ts", 'import { a } from "../shared/ui";', "shared/ui/index.ts"),
        ("features/colleagues/a.ts", 'lazy(() => import("../desktop/page"));', "features/desktop/page.tsx"),
        ("features/core/a.ts", 'import { a } from "../../app/main";', "app/main.tsx"),
    ],
)
def test_an_import_against_the_layers_fails(tmp_path, file, text, target):
    [problem] = check(tmp_path, {file: text}).splitlines()
    assert problem.startswith(f"{file}: ")
    assert f"may not import {target}." in problem


def test_a_cycle_of_files_is_named_in_the_direction_of_its_imports(tmp_path):
    planted = {
        "shared/x/a.ts": 'import type { B } from "./b";',
        "shared/x/b.ts": 'import { c } from ".";',
        "shared/x/index.ts": 'export const c = () => import("./a");',
    }
    problem = check(tmp_path, planted)
    assert problem.startswith("Import cycle: ")
    assert "shared/x/b.ts -> shared/x/index.ts" in problem


def test_a_new_area_must_be_listed(tmp_path):
    assert check(tmp_path, {"features/corelike/a.ts": ""}).startswith("features/corelike/a.ts: is in no area.")


def test_the_table_may_allow_no_cycle(tmp_path):
    find_problems = runpy.run_path(str(TOOL))["find_problems"]
    [problem] = find_problems(tmp_path, {"app": ["features"], "features/core": ["app/areas.ts"]})
    assert problem.startswith("MAY_USE allows a cycle: ")

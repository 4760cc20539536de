"""The committed TypeScript types describe the API that the stack serves."""

import subprocess
import sys

from support.processes import ROOT

GENERATOR = "web/tools/generate_api_types.py"
TYPES = "web/src/shared/api/generated.ts"


def test_generated_types_match_the_openapi_document(stack):
    command = [sys.executable, ROOT / GENERATOR, f"{stack.url}/api/v1/openapi.json"]
    generated = subprocess.run(command, capture_output=True, check=True).stdout.decode()
    is_current = generated == (ROOT / TYPES).read_text(encoding="utf-8")
    assert is_current, f"With Tandem running, run: {GENERATOR} http://127.0.0.1:8080/api/v1/openapi.json > {TYPES}"

"""Runs the conformance cases of a checkout of google/cel-spec that fall in Tandem's subset.

Usage, in Tests/EndToEnd: python3 -m automation.expressions.cel_specification CHECKOUT
"""

import codecs
import math
import re
import sys
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path

from support.expression_cases import Case, disagreements

FILES = (
    "basic comparisons conversions fields fp_math integer_math lists logic macros optionals parse string string_ext "
    "timestamps"
)
UNSUPPORTED = re.compile(
    r"""\b(0x[0-9a-fA-F]+|\d+)[uU]\b|(?<![\w'"\\])[bB][rR]?['"]|\.`|google\."""
    r"""|TestAllTypes|optional\.|(^|[{,] ?| )\[?\?\S"""
    r"|\b(uint|bytes|type|charAt|lastIndexOf|quote|format|reverse|optMap|optFlatMap|or|value|f_unknown)\(|^a\.\w+\(\) "
)
# Tandem deliberately treats a field of null as missing (docs/administrator/expressions.md).
KNOWN_DEPARTURE = ".?null_key.invalid"
TOKEN = re.compile(r"""#.*|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|\[[^\]]*\]|[\w.+-]+|[{}<>]""")


def unquote(token: str) -> str:
    token = re.sub(r"\\.", lambda match: "?" if match[0] == r"\?" else match[0], token)
    token = re.sub(r"\\(u\w{4}|U\w{8}|.)", lambda m: chr(int(m[1][1:], 16)) if len(m[1]) > 1 else m[0], token[1:-1])
    return codecs.escape_decode(token.encode())[0].decode(errors="replace")


def message(tokens: Iterator[str]) -> dict[str, list]:
    """Reads a message in the text format of protocol buffers."""
    fields: dict[str, list] = defaultdict(list)
    values: list = []
    for token in tokens:
        if token in "}>":
            break
        if token[0] in "\"'":
            values[-1] += unquote(token)
            continue
        values, first = fields[token], next(tokens)
        values.append(message(tokens) if first in "{<" else unquote(first) if first[0] in "\"'" else first)
    return fields


def as_json(value: dict[str, list]) -> object:
    """Converts a CEL value, or raises LookupError if JSON cannot hold it."""
    [(kind, [content])] = value.items()
    match kind:
        case "null_value":
            return None
        case "bool_value":
            return content == "true"
        case "int64_value":
            return int(content)
        case "double_value" if math.isfinite(float(content)):
            return float(content)
        case "string_value":
            return content
        case "list_value":
            return [as_json(item) for item in content["values"]]
        case "map_value":
            return {entry["key"][0]["string_value"][0]: as_json(entry["value"][0]) for entry in content["entries"]}
    raise LookupError(kind)


def as_case(test: dict[str, list]) -> Case | None:
    # dyn() only disables static type checks, which Tandem does not have.
    source = test["expr"][0].replace("dyn(", "(")
    if UNSUPPORTED.search(source) or any("." in binding["key"][0] for binding in test["bindings"]):
        return None
    try:
        variables = {binding["key"][0]: as_json(binding["value"][0]["value"][0]) for binding in test["bindings"]}
        value = as_json(test["value"][0]) if test["value"] else True
    except LookupError:
        return None
    fails = test["eval_error"] or test["any_eval_errors"]
    return {"expression": source, "variables": variables} | ({"error": ""} if fails else {"value": value})


def main(checkout: str) -> bool:
    tests = []
    for name in FILES.split():
        text = Path(checkout, f"tests/simple/testdata/{name}.textproto").read_text()
        document = message(token for token in TOKEN.findall(text) if token[0] != "#")
        tests += [test for section in document["section"] for test in section["test"]]
    cases = [case for test in tests if (case := as_case(test))]
    found = disagreements(cases)
    print(*found, f"{len(tests)} cases, {len(cases)} in the subset, {len(found)} failed", sep="\n")
    return any(KNOWN_DEPARTURE not in line for line in found)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]) if len(sys.argv) == 2 else __doc__)

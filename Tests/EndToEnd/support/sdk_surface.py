"""The public declarations of the Swift SDK. They are read from its formatted sources, so that no build is needed."""

import re

from support.processes import ROOT

# TandemSDK's signatures use types of APIClient.
TARGETS = ("TandemSDK", "APIClient")
TYPE = re.compile(r"(?:\w+ )*?(struct|enum|class|actor|protocol|extension) ([\w.]+)(<.*?>)?(?:: ([^{]+))?")
FUNCTION = re.compile(r"(.*?\b(?:func [^(]+|init[^(]*))\((.*)")


def split(text: str, separator: str) -> list[str]:
    """Splits at the separators outside parentheses and brackets."""
    parts = [""]
    for index, piece in enumerate(text.split(separator)):
        if index and sum(map(parts[-1].count, "([")) == sum(map(parts[-1].count, ")]")):
            parts.append(piece)
        else:
            parts[-1] += separator * bool(index) + piece
    return [part.strip() for part in parts]


def declarations(source: str) -> list[str]:
    """Returns a line for each public type, conformance, enum case and member."""
    source = re.sub(r"(^|\s)//.*", "", source)
    found, scopes = [], []
    for line in re.finditer(r"^( *)(?:@\w+ )*(\w.*)", source, re.MULTILINE):
        depth, text = len(line[1]) // 4, line[2]
        del scopes[depth:]
        if depth > len(scopes):
            continue
        owner = ".".join(name for name, _ in scopes)
        if header := TYPE.match(text):
            kind, name, _, conformances = header.groups()
            scopes.append((name, text.startswith("public enum")))
            facts = [f"{name} is {each}" for each in split(conformances or "", ",") if each]
            if text.startswith("public") or kind == "extension":
                found += [f"{owner} | {fact}" for fact in facts + [f"{kind} {name}"] * (kind != "extension")]
        elif text.startswith("case ") and scopes[-1][1]:
            found += [f"{owner} | case {each}" for each in split(text.removeprefix("case "), ",")]
        elif text.startswith("public ") and not text.startswith("public import"):
            whole = source[line.start(2) :] if FUNCTION.match(text) else text
            signature = " ".join(split(whole, "{")[0].split()[1:]).replace("( ", "(").replace(" )", ")")
            found.append(f"{owner} | {signature}")
    return [line.removeprefix(" | ") for line in found]


def sdk_surface() -> list[str]:
    files = [file for target in TARGETS for file in (ROOT / "Sources/Client" / target).rglob("*.swift")]
    return sorted({line for file in files for line in declarations(file.read_text())})


def broken_declarations(released: list[str], current: list[str]) -> list[str]:
    return [old for old in released if old not in current and not any(extends(new, old) for new in current)]


def extends(new: str, old: str) -> bool:
    """Whether a function differs from the old one only by further parameters with defaults."""
    after, before = FUNCTION.match(new), FUNCTION.match(old)
    if not (after and before and after[1] == before[1]):
        return False
    parameters, *result = split(after[2], ")")
    old_parameters, *old_result = split(before[2], ")")
    known = [each for each in split(old_parameters, ",") if each]
    kept = [each for each in split(parameters, ",") if each in known or " = " not in each]
    return kept == known and result == old_result

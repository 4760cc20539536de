"""Finds the structs and enums of a Swift file, with their stored properties, cases and annotations.

This is not a full parser. It relies on the layout that `swift format` enforces: a declaration starts a line.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field

MODIFIERS = r"(?P<modifiers>(?:(?:@\w+|public|package|internal|private|fileprivate|indirect|final)(?:\(\w+\))?\s+)*)"
TYPE = re.compile(MODIFIERS + r"(?P<kind>struct|enum|extension|class|actor)\s+(?P<name>[\w.]+)(?P<rest>[^{]*)\{")
PROPERTY = re.compile(MODIFIERS + r"(?P<kind>var|let)\s+(?P<rest>.*)")
CASE = re.compile(MODIFIERS + r"case\s+(?P<rest>.*)")
CONSTANT = re.compile(MODIFIERS + r"static let (?P<name>\w+)(?:: \w+)? = (?P<value>[\d_]+)$")
ANNOTATION = re.compile(r"//\s*(wire|api):\s*(.*)")
COMMENT_OR_STRING = re.compile(r'//[^\n]*|/\*.*?\*/|(#+)".*?"\1|""".*?"""|"(?:\\.|[^"\\\n])*"', re.DOTALL)


class SourceError(Exception):
    """A mistake in a declaration, reported as `file:line: error: message`."""

    def __init__(self, location: str, message: str) -> None:
        super().__init__(f"{location}: error: {message}")


@dataclass
class Statement:
    """One logical line of code, with the comments above it and on it."""

    location: str
    code: str = ""
    depth: int = 0
    annotations: dict[str, str] = field(default_factory=dict)
    documentation: str = ""


@dataclass
class Variable:
    """A stored property, or an associated value of a case. An unlabelled value is named by its index."""

    statement: Statement
    name: str
    type: str | None
    default: str | None
    is_constant: bool = False
    is_private: bool = False


@dataclass
class Case:
    statement: Statement
    name: str
    raw_value: str | None
    values: list[Variable]


@dataclass
class Declaration:
    statement: Statement
    kind: str
    name: str
    access: str
    inherits: str
    body: list[Statement] = field(default_factory=list)

    def properties(self) -> list[Variable]:
        found = []
        for statement in self.body:
            match = PROPERTY.match(statement.code)
            if not match:
                continue
            if "{" in split(match["rest"], "=")[0]:
                if statement.annotations or re.search(r"\{ (didSet|willSet)\b", statement.code):
                    raise SourceError(statement.location, "computed and observed properties are not supported")
                continue
            if len(split(match["rest"], ",")) > 1 or match["rest"].startswith("("):
                raise SourceError(statement.location, "declare one property on each line")
            head, *default = split(match["rest"], "=")
            name, *declared = split(head, ":")
            value = "=".join(default) or None
            type_name = declared[0] if declared else infer_type(value or "")
            found.append(
                Variable(statement, name, type_name, value, match["kind"] == "let", "private" in match["modifiers"])
            )
        return found

    def cases(self) -> list[Case]:
        found = []
        for statement in self.body:
            if match := CASE.match(statement.code):
                parts = re.fullmatch(r"([\w`]+)(?:\((.*)\))?(?: = (.+))?", match["rest"])
                if not parts or len(split(match["rest"], ",")) > 1:
                    raise SourceError(statement.location, "declare one case on each line")
                texts = split(parts[2], ",") if parts[2] else []
                values = [associated_value(statement, index, text) for index, text in enumerate(texts)]
                found.append(Case(statement, parts[1], parts[3], values))
        return found

    def constants(self) -> dict[str, int]:
        """Returns the static constants that are integer literals, by qualified name."""
        matches = (CONSTANT.match(statement.code) for statement in self.body)
        return {f"{self.name}.{match['name']}": int(match["value"]) for match in matches if match}


def associated_value(statement: Statement, index: int, text: str) -> Variable:
    head, *default = split(text, "=")
    *label, type_name = split(head, ":")
    return Variable(statement, label[0] if label else str(index), type_name, "=".join(default) or None)


def infer_type(value: str) -> str | None:
    for pattern, name in (("true|false", "Bool"), (r'".*"', "String"), (r"-?[\d_]+", "Int"), (r"-?[\d_.]+", "Double")):
        if re.fullmatch(pattern, value):
            return name
    match = re.match(r"[A-Z]\w*(?:\.[A-Z]\w*)*(?=[.(])", value)
    return match[0] if match else None


def blank(match: re.Match[str]) -> str:
    return re.sub(r"[^\n]", " " if match[0].startswith("/") else "_", match[0])


def split(text: str, separator: str) -> list[str]:
    """Splits at the separators that are outside brackets and strings."""
    parts, depth, start = [], 0, 0
    masked = re.sub(r"\.\.<|->| [<>]+=? ", lambda match: "_" * len(match[0]), COMMENT_OR_STRING.sub(blank, text))
    for index, character in enumerate(masked):
        depth += (character in "([{<") - (character in ")]}>")
        if character == separator and depth == 0:
            parts.append(text[start:index].strip())
            start = index + 1
    return [*parts, text[start:].strip()]


def statements(path: str, text: str) -> Iterator[Statement]:
    lines, masked = text.split("\n"), COMMENT_OR_STRING.sub(blank, text).split("\n")
    braces = brackets = 0
    current = Statement(f"{path}:1")
    for number, (line, mask, following) in enumerate(zip(lines, masked, [*masked[1:], ""], strict=True), 1):
        end = len(mask.rstrip())
        code, comment = line[:end].strip(), line[end:].strip()
        if not current.code:
            current.location, current.depth = f"{path}:{number}", braces
        if match := ANNOTATION.fullmatch(comment):
            current.annotations[match[1]] = f"{current.annotations.get(match[1], '')} {match[2]}".strip()
        elif comment.startswith("///"):
            current.documentation = f"{current.documentation} {comment[3:].strip()}".strip()
        current.code += code if current.code.endswith(("(", "[")) or not current.code or not code else " " + code
        braces += mask.count("{") - mask.count("}")
        brackets += mask.count("(") + mask.count("[") - mask.count(")") - mask.count("]")
        continues = code.endswith(("=", ",")) or following.strip().startswith(("{", "didSet", "willSet"))
        if code and brackets <= 0 and not continues:
            yield current
            current = Statement(current.location)


def declarations(path: str, text: str) -> list[Declaration]:
    """Returns the types and extensions of a file, with nested types under their qualified names."""
    found: list[Declaration] = []
    enclosing: list[Declaration] = []
    for statement in statements(path, text):
        enclosing = [outer for outer in enclosing if outer.statement.depth < statement.depth]
        outer = enclosing[-1] if enclosing else None
        is_member = outer is not None and outer.statement.depth + 1 == statement.depth
        if match := TYPE.match(statement.code):
            name = f"{outer.name}.{match['name']}" if outer else match["name"]
            access = next((word for word in ("public", "package", "private") if word in match["modifiers"]), "")
            found.append(Declaration(statement, match["kind"], name, access, match["rest"].strip()))
            enclosing.append(found[-1])
            continue
        if outer and is_member:
            outer.body.append(statement)
        for kind in statement.annotations:
            if not (outer and is_member and (PROPERTY.match(statement.code) or CASE.match(statement.code))):
                raise SourceError(statement.location, f"`// {kind}:` belongs on a type, a stored property or a case")
            if kind not in outer.statement.annotations:
                raise SourceError(statement.location, f"{outer.name} itself needs a `// {kind}:` annotation")
    return found

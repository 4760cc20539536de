"""Records the layouts of released formats, and reports declarations that no longer match them."""

import re
from dataclasses import dataclass
from pathlib import Path

from codegen.model import OLDEST_FORMAT, Field, Record, WireType
from codegen.swift import SourceError

PATH = "Sources/released-layouts.txt"
HEADER = "# The binary layouts that released programs have written. See docs/contributor/codecs.md before editing."
FORMAT_KEY = "newest released format"


@dataclass
class Layout:
    location: str
    type_name: str
    text: str


@dataclass
class Released:
    format: int
    # By struct name, or by enum name and case.
    layouts: dict[str, str]

    @staticmethod
    def read(root: Path) -> "Released":
        path = root / PATH
        lines = path.read_text().splitlines() if path.exists() else []
        pairs = (line.partition(":") for line in lines if line and not line.startswith("#"))
        layouts = {name: text.strip() for name, _, text in pairs}
        number = layouts.pop(FORMAT_KEY, str(OLDEST_FORMAT))
        if not number.isdecimal():
            raise SourceError(PATH, f"the {FORMAT_KEY} must be a number, not `{number}`")
        return Released(int(number), layouts)

    def text(self) -> str:
        lines = [f"{name}: {text}" for name, text in sorted(self.layouts.items())]
        return "\n".join([HEADER, f"{FORMAT_KEY}: {self.format}", "", *lines]).rstrip() + "\n"

    def differences(self, current: dict[str, Layout]) -> list[SourceError]:
        errors = []
        advice = f"mark what is new with `since={self.format + 1}`"
        for name, layout in current.items():
            if name not in self.layouts:
                message = f"{name} is not part of a released format; {advice}"
                if not any(known.split(" ")[0] == layout.type_name for known in self.layouts):
                    message += f", or run with `--adopt {layout.type_name}` if this replaces a hand-written codec"
                errors.append(SourceError(layout.location, message))
            elif self.layouts[name] != layout.text:
                comparison = f"\n  released: {self.layouts[name]}\n  now:      {layout.text}"
                errors.append(SourceError(layout.location, f"the layout of {name} changed; {advice}{comparison}"))
        for name in sorted(self.layouts.keys() - current.keys()):
            errors.append(SourceError(PATH, f"{name} was released and must stay readable, but is no longer declared"))
        return errors


def layouts_at(format_number: int, types: list[WireType], constants: dict[str, int]) -> dict[str, Layout]:
    """Describes the types as a program of that format sees them."""
    found: dict[str, Layout] = {}
    for wire_type in types:
        name = wire_type.declaration.name
        own = {key.replace(f"{name}.", "Self.", 1): value for key, value in constants.items()}
        for record in wire_type.records:
            if record.since > format_number:
                continue
            added = [item for item in record.added if item.since <= format_number]
            parts = [f"format {record.since}"]
            parts += [f"tag {tag}" for tag in (record.tag, record.long_tag) if tag is not None]
            parts += [describe(item, record, constants | own) for item in record.original + added]
            if added and not wire_type.is_enum:
                parts.append(f"anchor {record.anchor.name}")
            key = f"{name} .{record.name}" if wire_type.is_enum else name
            if key in found:
                raise SourceError(record.location, f"{key} is also declared at {found[key].location}; rename one")
            found[key] = Layout(record.location, name, "; ".join(parts))
    return found


def describe(item: Field, record: Record, constants: dict[str, int]) -> str:
    text = f"{item.name} {item.type}"
    # A box has the encoding of its value, so `boxedWork: Boxed<T>` has the layout of `work: T`.
    if boxed := re.fullmatch(r"boxed(\w)(\w*) Boxed<(.+)>", text):
        text = f"{boxed[1].lower()}{boxed[2]} {boxed[3]}"
    if item.style:
        text += f" as {item.style}"
    if item.limit:
        text += f" limit {constants.get(item.limit, item.limit.replace('_', ''))}"
    if item.since > record.since:
        text += f" since {item.since} default {item.default}"
    return text

"""Turns declarations with `// wire:` annotations into checked descriptions of their binary layout."""

import re
from dataclasses import dataclass, field

from codegen import encodings
from codegen.encodings import Encoding
from codegen.options import Options
from codegen.swift import Case, Declaration, SourceError, Variable

OLDEST_FORMAT = 23
# AddedFields in Primitives reserves the tags 254 and 255, and has 64 bits.
HIGHEST_TAG = 253
ADDED_FIELD_LIMIT = 64


@dataclass
class Field:
    location: str
    name: str
    type: str
    default: str | None
    since: int
    encoding: Encoding
    limit: str | None
    # The `as=` or `codec=` option.
    style: str | None
    is_marked_anchor: bool


@dataclass
class Record:
    """The fields of a struct, or of one case of an enum."""

    location: str
    name: str
    since: int
    fields: list[Field]
    tag: int | None = None
    # A second tag, for values whose last field is not at its default. Without it that field is left out.
    long_tag: int | None = None

    @property
    def original(self) -> list[Field]:
        return [item for item in self.fields if item.since == self.since]

    @property
    def added(self) -> list[Field]:
        """The fields of later formats, in the order of their presence bits."""
        return sorted((item for item in self.fields if item.since > self.since), key=lambda item: item.since)

    @property
    def anchor(self) -> Field:
        """The field of a struct in front of which the marker of added fields goes."""
        for item in self.original:
            if item.encoding.is_anchor or item.is_marked_anchor:
                return item
        raise SourceError(
            self.location,
            f"{self.name} has no string, list, flag or optional to carry the marker of added fields; "
            "put `anchor` on a field that is an enum or an identifier",
        )


@dataclass
class WireType:
    declaration: Declaration
    since: int
    # The name in decoding errors.
    label: str
    is_validated: bool
    records: list[Record] = field(default_factory=list)

    @property
    def is_enum(self) -> bool:
        return self.declaration.kind == "enum"


def wire_type(declaration: Declaration) -> WireType:
    options = Options(declaration.statement, "wire")
    if declaration.kind not in ("struct", "enum") or declaration.inherits.startswith("<"):
        raise options.error("only structs and enums without generic parameters can have a generated codec")
    if declaration.access == "private":
        raise options.error("a private type is not visible to its generated codec")
    if not declaration.statement.code.endswith("{"):
        raise options.error("put each member on a line of its own")
    since = options.number("since")
    label = (options.text("label") or re.sub(r"\.|(?<=[a-z])(?=[A-Z])", " ", declaration.name).lower()).strip('"')
    is_validated = options.flag("validated")
    options.finish()
    if since is None or since < OLDEST_FORMAT:
        raise options.error(f"{declaration.name} needs `since=`, the format that adds it ({OLDEST_FORMAT} or later)")
    result = WireType(declaration, since, label, is_validated)
    if result.is_enum:
        result.records = [case_record(case, since) for case in declaration.cases()]
        check_tags(result.records)
    else:
        fields = [item for variable in declaration.properties() if (item := struct_field(variable, since))]
        result.records = [Record(options.location, declaration.name, since, fields)]
    for record in result.records:
        if len(record.added) > ADDED_FIELD_LIMIT:
            raise SourceError(record.location, f"at most {ADDED_FIELD_LIMIT} fields can be added; group some")
    return result


def struct_field(variable: Variable, since: int) -> Field | None:
    options = Options(variable.statement, "wire")
    result = None
    if options.flag("skip"):
        if default_of(variable) is None:
            raise options.error(f"the skipped property `{variable.name}` needs a default value")
    elif variable.is_private:
        raise options.error(f"the generated codec cannot set the private property `{variable.name}`")
    elif variable.is_constant and variable.default:
        raise options.error(f"`{variable.name}` has a default value, so it must be a `var` to be decoded")
    else:
        result = make_field(variable, since, options, "")
    options.finish()
    return result


def case_record(case: Case, type_since: int) -> Record:
    options = Options(case.statement, "wire")
    tag = int(case.raw_value) if case.raw_value and case.raw_value.isdecimal() else options.number("tag")
    long_tag = options.number("longTag")
    since = later_format(options, "since", type_since)
    fields = [make_field(value, since, options, f"{value.name}.") for value in case.values]
    options.finish()
    if tag is None:
        raise options.error(f"the case `{case.name}` needs `// wire: tag=N`")
    record = Record(options.location, case.name, since, fields, tag, long_tag)
    if fields != record.original + record.added:
        raise options.error("added values go after the older values of their case")
    if long_tag is not None and not (record.original and record.original[-1].default):
        raise options.error("`longTag=` needs a last value with a default")
    return record


def default_of(variable: Variable) -> str | None:
    return variable.default or ("nil" if (variable.type or "").endswith("?") else None)


def later_format(options: Options, name: str, earliest: int) -> int:
    since = options.number(name)
    if since is not None and since < earliest:
        raise options.error(f"`{name}={since}` is older than the enclosing declaration, which is of format {earliest}")
    return since or earliest


def make_field(variable: Variable, record_since: int, options: Options, prefix: str) -> Field:
    if variable.type is None:
        raise options.error(f"declare the type of `{variable.name}`")
    since = later_format(options, prefix + "since", record_since)
    default = default_of(variable)
    if since > record_since and default is None:
        raise options.error(f"the added field `{variable.name}` needs a default value, which older data gets")
    limit = None
    if style := options.text(prefix + "codec"):
        encoding = encodings.custom(style)
    else:
        limit, style = options.text(prefix + "limit"), options.text(prefix + "as")
        encoding = encodings.encoding_of(variable.type, limit, style, options)
    is_anchor = not prefix and options.flag("anchor")
    if is_anchor and encoding != encodings.WIRE_VALUE:
        raise options.error("`anchor` applies to an enum or an identifier")
    return Field(options.location, variable.name, variable.type, default, since, encoding, limit, style, is_anchor)


def check_tags(records: list[Record]) -> None:
    owners: dict[int, str] = {}
    for record in records:
        for tag in (record.tag, record.long_tag):
            if tag is None:
                continue
            if tag > HIGHEST_TAG:
                raise SourceError(record.location, f"tag {tag} is above the highest tag, {HIGHEST_TAG}")
            if tag in owners:
                raise SourceError(record.location, f"tag {tag} already belongs to `{owners[tag]}`")
            owners[tag] = record.name


def check_anchors(types: list[WireType]) -> None:
    """Refuses a generated struct as an anchor, because its own marker could be taken for that of the outer struct."""
    structs = [item for item in types if not item.is_enum]
    names = {item.declaration.name.split(".")[-1] for item in structs}
    for item in (item for struct in structs for item in struct.records[0].fields):
        if item.is_marked_anchor and item.type.rstrip(">").replace("<", ".").split(".")[-1] in names:
            raise SourceError(item.location, f"{item.type} can grow itself, so it cannot be an anchor")

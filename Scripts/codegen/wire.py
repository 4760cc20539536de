"""Writes the Swift source of a WireValue codec."""

from codegen.model import OLDEST_FORMAT, Field, Record, WireType

# A call that is longer gets one line for each argument.
CALL_WIDTH = 100


def indent(lines: list[str]) -> list[str]:
    return [f"    {part}" if part else "" for line in lines for part in line.split("\n")]


def block(head: str, body: list[str]) -> list[str]:
    return [head + " {", *indent(body), "}"]


def codec(wire_type: WireType) -> list[str]:
    access = f"{wire_type.declaration.access} ".lstrip()
    if not wire_type.is_enum:
        encode, decode = encode_struct(wire_type.records[0]), decode_struct(wire_type.records[0])
    else:
        encode, decode = encode_enum(wire_type), decode_enum(wire_type)
    if any(record.added for record in wire_type.records):
        decode.append(f'try added.finish("added field of {wire_type.label}")')
    if wire_type.is_validated:
        decode.append("try validateDecoded()")
    return block(
        f"extension {wire_type.declaration.name}",
        [
            *block(f"{access}func encode(into writer: inout ByteWriter)", encode),
            "",
            *block(f"{access}init(from reader: inout ByteReader) throws(WireError)", decode),
        ],
    )


def require(since: int) -> list[str]:
    return [f"writer.require(.v{since})"] if since > OLDEST_FORMAT else []


def differs_from_default(item: Field, value: str) -> str:
    if item.default in ("[]", "[:]") and not item.type.endswith("?"):
        return f"!{value}.isEmpty"
    return f"{value} != {item.default}"


def find_added(record: Record, values: dict[str, str]) -> list[str]:
    tests = [
        f"if {differs_from_default(item, values[item.name])} {{ added.insert({bit}) }}"
        for bit, item in enumerate(record.added)
    ]
    return ["var added = AddedFields()", *tests]


def write_added(record: Record, values: dict[str, str]) -> list[str]:
    lines = []
    for bit, item in enumerate(record.added):
        lines += block(f"if added.contains({bit})", [*require(item.since), item.encoding.writing(values[item.name])])
    return lines


def read_added(bit: int, item: Field) -> str:
    return f"added.take({bit}) ? {item.encoding.read} : {item.default}"


def encode_struct(record: Record) -> list[str]:
    values = {item.name: f"self.{item.name}" for item in record.fields}
    anchor = record.anchor if record.added else None
    lines = require(record.since)
    for item in record.original:
        if item is anchor:
            lines += [*find_added(record, values), "added.write(.beforeField, into: &writer)"]
        lines.append(item.encoding.writing(values[item.name]))
    return lines + write_added(record, values)


def decode_struct(record: Record) -> list[str]:
    lines = []
    for item in record.original:
        if record.added and item is record.anchor:
            lines.append("var added = try AddedFields(.beforeField, from: &reader)")
        lines.append(f"self.{item.name} = {item.encoding.read}")
    return lines + [f"self.{item.name} = {read_added(bit, item)}" for bit, item in enumerate(record.added)]


def switch_case(head: str, body: list[str]) -> list[str]:
    line = f"{head} {body[0]}"
    return [line] if len(body) == 1 and "\n" not in line and len(line) <= CALL_WIDTH else [head, *indent(body)]


def has_byte_values(wire_type: WireType) -> bool:
    declaration = wire_type.declaration
    return declaration.inherits.startswith(": UInt8") and all(case.raw_value for case in declaration.cases())


def encode_enum(wire_type: WireType) -> list[str]:
    if has_byte_values(wire_type):
        later = [record for record in wire_type.records if record.since > wire_type.since]
        tests = [f"if case .{record.name} = self {{ {require(record.since)[0]} }}" for record in later]
        return [*require(wire_type.since), *tests, "writer.write(rawValue)"]
    lines = [*require(wire_type.since), "switch self {"]
    for record in wire_type.records:
        values = {item.name: f"value{index}" for index, item in enumerate(record.fields)}
        pattern = f"({', '.join(f'let {value}' for value in values.values())})" if values else ""
        body = require(record.since) if record.since > wire_type.since else []
        lines += switch_case(f"case .{record.name}{pattern}:", body + encode_case(record, values))
    return [*lines, "}"]


def encode_case(record: Record, values: dict[str, str]) -> list[str]:
    lines = [*find_added(record, values), "added.write(.beforeTag, into: &writer)"] if record.added else []
    writes = [item.encoding.writing(values[item.name]) for item in record.original]
    if record.long_tag is None:
        lines += [f"writer.write({record.tag} as UInt8)", *writes]
    else:
        last = record.original[-1]
        lines.append(f"let isLong = {differs_from_default(last, values[last.name])}")
        lines.append(f"writer.write((isLong ? {record.long_tag} : {record.tag}) as UInt8)")
        lines += writes[:-1] + block("if isLong", writes[-1:])
    return lines + write_added(record, values)


def decode_enum(wire_type: WireType) -> list[str]:
    lines = []
    if any(record.added for record in wire_type.records):
        lines.append("var added = try AddedFields(.beforeTag, from: &reader)")
    lines.append("switch try reader.read(UInt8.self) {")
    for record in wire_type.records:
        reads = [item.encoding.read for item in record.original]
        if record.long_tag is not None:
            lines += switch_case(f"case {record.long_tag}:", [construct(record, reads)])
            reads[-1] = str(record.original[-1].default)
        lines += switch_case(f"case {record.tag}:", [construct(record, reads)])
    return [*lines, f'case let tag: throw .unknownTag("{wire_type.label}", Int(tag))', "}"]


def construct(record: Record, original: list[str]) -> str:
    reads = original + [read_added(bit, item) for bit, item in enumerate(record.added)]
    arguments = [
        read if item.name.isdecimal() else f"{item.name}: {read}"
        for item, read in zip(record.fields, reads, strict=True)
    ]
    line = f"self = .{record.name}" + (f"({', '.join(arguments)})" if arguments else "")
    return line if len(line) <= CALL_WIDTH else f"self = .{record.name}(\n" + ",\n".join(indent(arguments)) + ")"

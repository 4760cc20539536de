"""Maps a Swift type to the code that writes and reads it."""

import re
from dataclasses import dataclass

from codegen.options import Options
from codegen.swift import split

INTEGER = re.compile(r"U?Int(8|16|32|64)")
READER_CLOSURE = "{ (reader) throws(WireError) in %s }"


@dataclass(frozen=True)
class Encoding:
    # A statement in which `@` stands for the value, and an expression that includes its `try`.
    write: str
    read: str
    # Whether the type conforms to WireValue, so that the generic list and optional methods apply.
    conforms: bool = False
    # Whether it starts with a count or a flag, which the marker of added fields can never be.
    is_anchor: bool = False

    def writing(self, value: str) -> str:
        return self.write.replace("@", value)


BUILT_IN = {
    "Bool": Encoding("writer.write(@)", "try reader.readFlag()", is_anchor=True),
    "Double": Encoding("writer.write(@)", "try reader.readDouble()"),
    "String": Encoding("writer.write(@)", "try reader.readString()", conforms=True, is_anchor=True),
    "Instant": Encoding("writer.write(@)", "try reader.readInstant()", conforms=True),
    "[UInt8]": Encoding("writer.write(bytes: @)", "try reader.readBytes()", is_anchor=True),
    "TimeSpan": Encoding("writer.write(@.microseconds)", "TimeSpan(microseconds: try reader.read(Int64.self))"),
    "ShardID": Encoding("writer.write(@.number)", "ShardID(try reader.read(UInt32.self))"),
    "NodeID": Encoding("writer.write(@.name)", "NodeID(try reader.readString())", is_anchor=True),
}
WIRE_VALUE = Encoding("@.encode(into: &writer)", "try reader.read()", conforms=True)


def encoding_of(type_name: str, limit: str | None, style: str | None, options: Options) -> Encoding:
    """`limit` bounds every list in the type; `style` is the `as=` option, which applies to the innermost type."""
    if type_name.endswith("?"):
        return optional(encoding_of(type_name[:-1], limit, style, options))
    if type_name.startswith("[") and type_name != "[UInt8]":
        *key, element = split(type_name[1:-1], ":")
        if key == ["MediaType"]:
            return per_media(encoding_of(element, limit, style, options))
        if key:
            raise options.error(f"{type_name} has no stable order; use a list, or `codec=`")
        if limit is None:
            raise options.error(f"{type_name} needs `limit=`, the most elements that a decoder accepts")
        is_nested = element.startswith("[") and not element.startswith("[UInt8]")
        return list_of(encoding_of(element, limit if is_nested else None, style, options), limit)
    if limit is not None:
        raise options.error(f"`limit=` applies to lists of values, not to {type_name}")
    if INTEGER.fullmatch(type_name) or type_name == "Int":
        return integer(type_name, style, options)
    if style is not None:
        raise options.error(f"`as=` applies to integers, not to {type_name}")
    if type_name.startswith(("(", "Set<", "any ")):
        raise options.error(f"{type_name} is not supported; use a struct, a list, or `codec=`")
    return BUILT_IN.get(type_name, WIRE_VALUE)


def integer(type_name: str, style: str | None, options: Options) -> Encoding:
    if style is None and type_name != "Int":
        return Encoding("writer.write(@)", f"try reader.read({type_name}.self)")
    if style in ("varint", "varint64"):
        width = "UInt64" if style == "varint64" or type_name.endswith("64") else "UInt32"
        read = "try reader.readVariable()" if width == "UInt64" else "try reader.readVariable32()"
        value, read = ("@", read) if type_name == width else (f"{width}(clamping: @)", f"{type_name}(clamping: {read})")
        value = value if width == "UInt64" else f"UInt64({value})"
        return Encoding(f"writer.writeVariable({value})", read, is_anchor=width == "UInt32")
    if style == "signed" and type_name.startswith("Int"):
        return Encoding("writer.write(signed: Int64(@))", f"{type_name}(clamping: try reader.readSigned())")
    if style and INTEGER.fullmatch(style):
        return Encoding(f"writer.write({style}(clamping: @))", f"{type_name}(clamping: try reader.read({style}.self))")
    raise options.error(f"{type_name} needs `as=varint`, `as=varint64`, `as=signed`, or a width such as `as=UInt8`")


def optional(inner: Encoding) -> Encoding:
    if inner.conforms:
        return Encoding("writer.write(@)", "try reader.readOptional()", is_anchor=True)
    write = f"writer.write(@ != nil)\nif let value = @ {{ {inline(inner, 'value')} }}"
    return Encoding(write, f"(try reader.readFlag() ? {inner.read} : nil)", is_anchor=True)


def list_of(inner: Encoding, limit: str) -> Encoding:
    if inner.conforms:
        return Encoding("writer.write(@)", f"try reader.readList(limit: {limit})", is_anchor=True)
    write = f"writer.writeCount(@.count)\nfor value in @ {{ {inline(inner, 'value')} }}"
    return Encoding(write, f"try reader.readElements(limit: {limit}) {READER_CLOSURE % inner.read}", is_anchor=True)


def per_media(inner: Encoding) -> Encoding:
    write = f"writer.write(perMedia: @) {{ writer, value in {inline(inner, 'value')} }}"
    return Encoding(write, f"try reader.readPerMedia {READER_CLOSURE % inner.read}", is_anchor=True)


def custom(codec: str) -> Encoding:
    return Encoding(f"{codec}.write(@, into: &writer)", f"try {codec}.read(from: &reader)")


def inline(encoding: Encoding, value: str) -> str:
    return encoding.writing(value).replace("\n", "; ")

"""Writes the `JSONMapping` of a struct with `// api:` annotations: its schema, JSON reader and JSON writer."""

import json
from dataclasses import dataclass

from codegen.options import Options
from codegen.swift import Declaration, SourceError, Variable
from codegen.wire import indent


@dataclass
class Mapping:
    # Scenario files use it too, so it belongs in RuleDocuments instead of HTTPAPI.
    is_shared: bool
    lines: list[str]


@dataclass
class Member:
    variable: Variable
    json_name: str
    after: str | None
    lines: list[str]


def mapping(declaration: Declaration) -> Mapping:
    options = Options(declaration.statement, "api")
    if declaration.kind != "struct" or declaration.access != "public":
        raise options.error("only a public struct can have a JSON mapping")
    name = options.text("name") or declaration.name.split(".")[-1]
    blank = options.text("blank") or ".init()"
    is_shared, is_validated = options.flag("shared"), options.flag("validated")
    options.finish()
    members = [member(item) for item in declaration.properties() if "api" in item.statement.annotations]
    if not members:
        raise options.error(f"no property of {declaration.name} has an `// api:` annotation")
    body = [f'var mapping = JSONMapping<{declaration.name}>("{name}", blank: {blank})']
    if is_validated:
        body.append("mapping.validate = { $0.problems }")
    body += [line for item in ordered(members) for line in item.lines]
    head = f"{'package ' if is_shared else ''}static let json: JSONMapping<{declaration.name}> = {{"
    constant = [head, *indent([*body, "return mapping"]), "}()"]
    return Mapping(is_shared, [f"extension {declaration.name} {{", *indent(constant), "}"])


def ordered(members: list[Member]) -> list[Member]:
    result = list(members)
    for index, item in enumerate(members):
        location = item.variable.statement.location
        if any(other.json_name == item.json_name for other in members[:index]):
            raise SourceError(location, f"two properties have the JSON name `{item.json_name}`")
        if item.after:
            result.remove(item)
            names = [other.variable.name for other in result]
            if item.after not in names:
                raise SourceError(location, f"`after={item.after}` names no other property with `// api:`")
            result.insert(names.index(item.after) + 1, item)
    return result


def member(variable: Variable) -> Member:
    options = Options(variable.statement, "api")
    if not variable.statement.code.startswith("public var"):
        raise options.error(f"`{variable.name}` must be a `public var` to be read from JSON")
    if variable.type is None:
        raise options.error(f"declare the type of `{variable.name}`")
    name = variable.name
    if options.flag("inline"):
        lines = [f"mapping.inline(\\.{name}, {variable.type}.json)"]
    else:
        name = options.text("name") or name
        lines = [add_call(variable, name, options)]
    if following := options.text("then"):
        lines.append(f"mapping.fields.append({following})")
    after = options.text("after")
    options.finish()
    return Member(variable, name, after, lines)


def add_call(variable: Variable, name: str, options: Options) -> str:
    codec = options.expression()
    if codec is None:
        raise options.error(f"`{variable.name}` needs a JSON codec, such as `.flag` or `.integer(1...100)`")
    if str(variable.type).endswith("?"):
        codec = f".optional({codec})"
    arguments = [f'"{name}"', f"\\.{variable.name}", codec]
    presence = [f".{word}" for word in ("required", "omitDefault") if options.flag(word)]
    if default := options.text("default"):
        presence.append(f".documentedDefault({default})")
    if len(presence) > 1:
        raise options.error("use only one of `required`, `omitDefault` and `default=`")
    call = f"mapping.add({', '.join(arguments + presence)}"
    if options.flag("undescribed") or not variable.statement.documentation:
        return call + ")"
    return f"{call},\n    description: {json.dumps(variable.statement.documentation, ensure_ascii=False)})"

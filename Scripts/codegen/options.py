"""The options of an annotation, such as `// wire: tag=3 items.limit=100`."""

from codegen.swift import SourceError, Statement, split


class Options:
    """Hands out each option once, so that `finish` can report the ones that nothing used."""

    def __init__(self, statement: Statement, kind: str) -> None:
        self.location = statement.location
        self._values: dict[str, str | None] = {}
        self._known: list[str] = []
        for word in filter(None, split(statement.annotations.get(kind, ""), " ")):
            name, _, value = (word, "", "") if word.startswith(".") else word.partition("=")
            if name in self._values:
                raise self.error(f"the option `{name}` is given twice")
            self._values[name] = value or None

    def error(self, message: str) -> SourceError:
        return SourceError(self.location, message)

    def flag(self, name: str) -> bool:
        self._known.append(name)
        is_set = name in self._values
        if self._values.pop(name, None):
            raise self.error(f"the option `{name}` takes no value")
        return is_set

    def text(self, name: str) -> str | None:
        self._known.append(name)
        if name in self._values and self._values[name] is None:
            raise self.error(f"the option `{name}` needs a value")
        return self._values.pop(name, None)

    def expression(self) -> str | None:
        """Returns the unnamed option, a Swift expression that starts with a dot."""
        found = next((name for name in self._values if name.startswith(".")), None)
        if found:
            del self._values[found]
        return found

    def number(self, name: str) -> int | None:
        value = self.text(name)
        if value is not None and not value.isdecimal():
            raise self.error(f"the option `{name}` needs a whole number, not `{value}`")
        return None if value is None else int(value)

    def finish(self) -> None:
        if self._values:
            raise self.error(f"unknown option `{next(iter(self._values))}`; expected one of {', '.join(self._known)}")

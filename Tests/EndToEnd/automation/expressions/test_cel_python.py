"""Compares Tandem's CEL with cel-python on seeded random expressions, and its patterns with RE2."""

import json
import random
import re

import pytest

from support.expression_cases import Case, disagreements

VARIABLES = {"n": 7, "x": -2, "price": 2.5, "name": "Zoë", "items": [3, 0, -5], "order": {"a": 1, "b": 20}}

# For each type, its leaves and its compound forms, separated by semicolons. <type> stands for a subexpression.
GRAMMAR = {
    "int": (
        "0; 1; 2; -3; 17; 0x10; n; x; x; order.a; 9223372036854775807",
        "(<int> + <int> * <int>); (<int> - <int> - <int>); (<int> / <int>); (<int> % <int>); (-(<int>)); "
        "size(<string>); <list>.size(); size(<map>); <list>[0]; <list>[2]; <map>.a; <map>['b']; int(<double>); "
        "int(string(<int>)); "
        "(<bool> ? <int> : <int>); int(<time>); <time>.getFullYear(); <time>.getMonth(); <time>.getDate(<zone>); "
        "<time>.getDayOfWeek(); <time>.getDayOfYear(); <time>.getHours(<zone>); <time>.getMinutes(<zone>); "
        "<span>.getMinutes(); <span>.getSeconds()",
    ),
    "double": (
        "0.0; 0.1; -1.5; 3e4; price",
        "(<double> + <double> * <double>); (<double> - <double>); (<double> / 0.3); (-(<double>)); double(<int>)",
    ),
    "bool": (
        "true; false; (x > 0)",
        "(<bool> || <bool> && <bool>); (<bool> && <bool>); (!<bool>); (<int> <is> <int>); (<double> <is> <double>); "
        "(<string> <is> <string>); (<time> <is> <time>); (<span> <is> <span>); (<list> == <list>); (<map> != <map>); "
        "(<int> in <list>); (<string> in <map>); has(order.b); has(order.z); <string>.contains(<string>); "
        "<string>.startsWith(<string>); <string>.endsWith(<string>); <list>.all(x, <bool>); <list>.exists(x, <bool>); "
        "<list>.exists_one(x, <bool>)",
    ),
    "string": (
        r"""''; 'a'; "b"; 'ab'; '\u00e9'; 'e\u0301'; '😀'; r'\n'; '\n'; name""",
        "(<string> + <string>); string(<int>); (<bool> ? <string> : <string>)",
    ),
    "list": (
        "items; []; [1, 2, 2]",
        "[<int>, <int>, <int>]; (<list> + <list>); <list>.map(x, <int>); <list>.filter(x, <bool>)",
    ),
    "map": ("order; {'a': 1}", "{'a': <int>, 'b': <int>}; {<string>: <int>}"),
    "time": (
        "timestamp('2024-02-29T23:59:59Z'); timestamp('2025-03-30T00:30:00Z'); timestamp('1999-12-31T22:00:00Z')",
        "(<time> + <span>); (<time> - <span>)",
    ),
    "span": ("duration('1s'); duration('1h30m'); duration('-36h')", "(<span> + <span>); (<time> - <time>)"),
    "zone": ("'UTC'; 'Europe/Berlin'; 'America/New_York'; '+05:45'", ""),
    "is": ("==; !=; <; <=; >; >=", ""),
    "pattern": (
        r"a; b; B; é; .; \d; \W; \s; [a-b1]; [^a]; [\d-]; \.; ^; $; \b; a*; b+?; .?; {",
        "<pattern><pattern>; <pattern><pattern><pattern>; <pattern>|<pattern>; (<pattern>)*; (?:<pattern>)+; "
        "(<pattern>|); (<pattern>){2}; (<pattern>){1,2}; (<pattern>){2,}; ^(<pattern>)$",
    ),
}


def generate(kind: str, depth: int, rng: random.Random) -> str:
    leaves, compounds = GRAMMAR[kind]
    form = rng.choice((compounds if compounds and depth > 0 else leaves).split("; "))
    return re.sub(r"<(\w+)>", lambda match: generate(match[1], depth - rng.randint(1, 2), rng), form)


# Expressions that cel-python gets wrong, with the outcome that the specification requires.
DEPARTURES: dict[str, Case] = {
    "('a' + 'b').contains('a')": {"value": True},
    "size({'a': 1 / 0})": {"error": ""},
    "[0].exists_one(x, 1 / x == 1) || true": {"value": True},
}


@pytest.fixture
def corrected(monkeypatch: pytest.MonkeyPatch) -> None:
    """Corrects the three `DEPARTURES` in cel-python, so that no random expression has to be left out."""
    from celpy.celtypes import StringType
    from celpy.evaluation import CELEvalError, Evaluator

    build_map, call_method = Evaluator.mapinits, Evaluator.member_dot_arg

    def strict_map(evaluator: Evaluator, tree: object) -> object:
        errors = [part for part in evaluator.visit_children(tree) if isinstance(part, CELEvalError)]
        return errors[0] if errors else build_map(evaluator, tree)

    def error_as_value(evaluator: Evaluator, tree: object) -> object:
        try:
            return call_method(evaluator, tree)
        except CELEvalError as error:
            return error

    monkeypatch.setattr(StringType, "__add__", lambda left, right: StringType(str.__add__(left, right)))
    monkeypatch.setattr(Evaluator, "mapinits", strict_map)
    monkeypatch.setattr(Evaluator, "member_dot_arg", error_as_value)


def cel_python(sources: list[str]) -> list[Case]:
    import celpy  # Only the full suite installs it.

    environment = celpy.Environment()
    variables = {name: celpy.json_to_cel(value) for name, value in VARIABLES.items()}
    cases: list[Case] = []
    for source in sources:
        try:
            result = environment.program(environment.compile(source)).evaluate(variables)
            outcome = {"value": json.loads(json.dumps(result, cls=celpy.CELJSONEncoder))}
        except celpy.CELEvalError:
            outcome = {"error": ""}
        cases.append({"expression": source, "variables": VARIABLES} | outcome)
    return cases


def test_tandem_follows_the_specification_where_cel_python_does_not() -> None:
    assert disagreements([{"expression": source} | outcome for source, outcome in DEPARTURES.items()]) == []
    assert len(disagreements(cel_python(list(DEPARTURES)))) == len(DEPARTURES)


@pytest.mark.usefixtures("corrected")
def test_random_expressions_agree_with_cel_python() -> None:
    rng = random.Random(1)
    kinds = ["int", "int", "bool", "bool", "double", "string", "list", "map"]
    cases = cel_python([generate(rng.choice(kinds), 4, rng) for _ in range(3000)])
    assert 50 < sum("error" in case for case in cases) < 1000
    assert disagreements(cases) == []


def test_random_patterns_agree_with_re2() -> None:
    import re2  # The matcher of cel-python.

    rng = random.Random(1)
    cases: list[Case] = []
    for _ in range(5000):
        pattern = rng.choice(["", "", "(?i)"]) + generate("pattern", 4, rng)
        text = "".join(rng.choices("aabbAB1 .-{\néÉ", k=rng.randint(0, 6)))
        matches = re2.search(pattern, text) is not None
        cases.append({"expression": "s.matches(p)", "variables": {"s": text, "p": pattern}, "value": matches})
    assert 1000 < sum(case["value"] is True for case in cases) < 4000
    assert disagreements(cases) == []

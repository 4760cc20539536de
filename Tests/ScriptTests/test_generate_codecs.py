"""Runs Scripts/generate-codecs on small source trees. AddedFieldsTests runs the Swift that it writes."""

import random
import runpy
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from codegen.layouts import Released

SCRIPT = Path(__file__).parents[2] / "Scripts/generate-codecs"
SOURCE = """public import Primitives

public struct Order: WireValue {  // wire: since=23
    static let itemLimit = 10
    public var name = "a } // wire: b"
    public var note: String
    // wire: limit=Self.itemLimit
    public var items: [String]
    var isEmpty: Bool {
        let count = items.count
        return count == 0
    }
    // more fields

    public enum Step: WireValue {  // wire: since=23
        case open  // wire: tag=1
        // wire: tag=2 count.as=varint
        indirect case ship(
            String,
            count: Int)
        // more cases
    }
}
"""


class Tree:
    def __init__(self, root, capsys, monkeypatch):
        self.root, self.capsys, self.monkeypatch = root, capsys, monkeypatch
        self.source = root / "Sources/Domain/Shop/Orders/Order.swift"
        self.output = root / "Sources/Domain/Shop/Generated/Order+Codec.swift"
        self.source.parent.mkdir(parents=True)
        self.source.write_text(SOURCE)
        self.main = runpy.run_path(str(SCRIPT))["main"]

    def run(self, *arguments):
        """Returns the errors, which are empty exactly if the script succeeds."""
        self.monkeypatch.setattr(sys, "argv", ["generate-codecs", "--root", str(self.root), *arguments])
        status = self.main()
        errors = self.capsys.readouterr().err
        assert status == (1 if errors else 0)
        return errors

    def edit(self, old, new):
        assert old in self.source.read_text()
        self.source.write_text(self.source.read_text().replace(old, new))


@pytest.fixture
def tree(tmp_path, capsys, monkeypatch):
    tree = Tree(tmp_path, capsys, monkeypatch)
    assert "--adopt Order" in tree.run()
    assert tree.run("--adopt", "Order", "Order.Step") == ""
    return tree


def test_only_stored_properties_are_encoded(tree):
    lines = [line.strip() for line in tree.output.read_text().splitlines()]
    assert [line for line in lines if line.startswith("self.")] == [
        "self.name = try reader.readString()",
        "self.note = try reader.readString()",
        "self.items = try reader.readList(limit: Self.itemLimit)",
    ]
    assert "extension Order.Step {" in lines


def test_check_reports_stale_output_and_writes_nothing(tree):
    before = tree.output.read_text()
    tree.edit("// more fields", "var gift = false  // wire: since=24")
    assert "Order+Codec.swift: error: out of date" in tree.run("--check")
    assert tree.output.read_text() == before
    assert tree.run() == tree.run("--check") == ""


def test_output_follows_a_renamed_file(tree):
    tree.source.rename(tree.source.with_name("Purchase.swift"))
    assert tree.run() == ""
    assert [path.name for path in tree.output.parent.iterdir()] == ["Purchase+Codec.swift"]


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("// more fields", "var gift = false", "layout of Order changed; mark what is new with `since=24`"),
        ("note: String", "note: String?", "layout of Order changed"),
        ("public var note: String", "", "layout of Order changed"),
        ("note: String", 'note = ""  // wire: since=24', "layout of Order changed"),
        ("itemLimit = 10", "itemLimit = 9", "limit 9"),
        ("tag=1", "tag=3", "layout of Order.Step .open changed"),
        ("as=varint", "as=signed", "layout of Order.Step .ship changed"),
        ("case open  // wire: tag=1", "", "Order.Step .open was released and must stay readable"),
        ("// more cases", "case close  // wire: tag=3", ".close is not part of a released format"),
    ],
)
def test_a_change_to_a_released_layout_fails(tree, old, new, message):
    before = tree.output.read_text()
    tree.edit(old, new)
    for arguments in ([], ["--check"], ["--release", "24"]):
        assert message in tree.run(*arguments)
    assert "already recorded" in tree.run("--adopt", "Order", "Order.Step")
    assert tree.output.read_text() == before


def test_a_release_freezes_added_fields_and_their_defaults(tree):
    tree.edit("// more fields", "var gift = false  // wire: since=24")
    assert "next format to release is 24" in tree.run("--release", "25")
    assert tree.run("--release", "24") == ""
    tree.edit("var gift", "var rush = false  // wire: since=25\nvar gift")
    assert tree.run() == ""
    assert "self.gift = added.take(0)" in tree.output.read_text()
    tree.edit("gift = false", "gift = true")
    assert "layout of Order changed" in tree.run()


@pytest.mark.parametrize(
    ("member", "message"),
    [
        ("var tags: [String]", "needs `limit=`"),
        ("var count: Int", "needs `as=varint`"),
        ("var gift: Bool  // wire: since=24", "needs a default value"),
        ("var gift = false  // wire: snice=24", "unknown option `snice`"),
        ("var gift = false  // wire: since=next", "needs a whole number"),
        ("var gift = false  // wire: since=22", "older than the enclosing declaration"),
        ("var byName: [String: String]", "no stable order"),
        ("var size = compute()", "declare the type of `size`"),
        ("var a: Bool, b: Bool", "one property on each line"),
        ("private var gift: Bool", "private property"),
        ("var gift: Bool {\ndidSet { count() }\n}", "observed properties"),
        ("var next: Order  // wire: anchor", "cannot be an anchor"),
        ("func total() {}  // wire: skip", "belongs on a type"),
        ("struct Point {  // wire: since=24\nvar x: Double\nvar y = 0.5  // wire: since=25\n}", "put `anchor` on"),
        ("case close", "needs `// wire: tag=N`"),
        ("case close  // wire: tag=1", "tag 1 already belongs to `open`"),
        ("case close  // wire: tag=254", "above the highest tag"),
        ("case close, reopen  // wire: tag=3", "one case on each line"),
        ("case close(Bool?, Bool)  // wire: tag=3 0.since=24", "go after the older values"),
    ],
)
def test_a_mistake_is_reported_at_its_line(tree, member, message):
    place = "// more cases" if member.startswith("case") else "// more fields"
    line = SOURCE[: SOURCE.index(place)].count("\n") + 1
    tree.edit(place, member)
    errors = tree.run()
    assert errors.startswith(f"Sources/Domain/Shop/Orders/Order.swift:{line}: error: ")
    assert message in errors


def test_damaged_source_fails_cleanly_or_keeps_the_encoder(tree):
    def writes():
        return [line for line in tree.output.read_text().splitlines() if "writer." in line]

    before, generator = writes(), random.Random(40)
    for _ in range(200):
        start = generator.randrange(len(SOURCE))
        end = start + generator.randrange(4)
        tree.source.write_text(SOURCE[:start] + generator.choice('(){}[]<>",:=/ \n') + SOURCE[end:])
        assert tree.run() or writes() == before


@pytest.mark.parametrize(
    ("annotation", "message"),
    [
        ("name=remark", "needs a JSON codec"),
        (".identifier name=name", "two properties have the JSON name `name`"),
        (".identifier after=nothing", "names no other property"),
        (".identifier required omitDefault", "use only one of"),
        (".identifier requird", "unknown option `requird`"),
    ],
)
def test_a_mistake_in_a_json_mapping_is_reported(tree, annotation, message):
    tree.edit("note: String", f"note: String  // api: {annotation}")
    assert "Order itself needs a `// api:` annotation" in tree.run()
    tree.edit("public struct", "// api: name=Order\npublic struct")
    tree.edit("public var name", "// api: .name\npublic var name")
    assert message in tree.run()


def test_the_documented_queue_field_is_one_declaration(tmp_path):
    root = SCRIPT.parents[1]
    shutil.copytree(root / "Sources", tmp_path / "Sources")
    example = (root / "docs/contributor/codecs.md").read_text().split("```swift\n")[1].split("```")[0]
    example = example.replace("since=24", f"since={Released.read(root).format + 1}")
    settings = next(tmp_path.rglob("QueueSettings.swift"))
    settings.write_text(settings.read_text().replace("    public init(", example + "    public init(", 1))
    output = subprocess.check_output([SCRIPT, "--root", tmp_path], text=True)
    codec, mapping = [(tmp_path / line.removeprefix("Wrote ")).read_text() for line in output.splitlines()]
    assert "if self.maxHold != nil { added.insert(" in codec
    assert '"maxHoldSeconds", \\.maxHold, .optional(.seconds(1...3_600))' in mapping
    assert 'description: "The longest time that a customer may be on hold."' in mapping

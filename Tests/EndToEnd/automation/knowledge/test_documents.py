"""Imports of PDF and Word files. LibreOffice wrote those in `documents`, and Chromium prints others."""

import io
import string
import zipfile

import pytest

from support.api import refused
from support.help_pages import DOCUMENTS, articles

DELIVERY = """\
We send every order from our warehouse in Leeds on the working day after you place it, and we tell you by email as \
soon as the courier has collected the parcel. You can [track your parcel](https://shop.example.com/track?a=1&b=2) at \
any time.

| Zone | Price | Time |
| --- | --- | --- |
| United Kingdom | £4 | 2 days |
| Europe, including Norway, Switzerland and the Channel Islands | £9 | 5 days |
| World |  | On request |

## Missed deliveries

The courier tries **three times**. Items marked \\*fragile\\* need a signature."""
RETURNS = """\
Refunds reach your account within 14 days.

1. Print the label.
2. Pack the item in its original box together with all accessories, manuals and spare parts that came with it, and \
seal the box.
3. Hand it to the courier.

We cannot take back:

- Gift cards
- Safety equipment
    - Ropes
    - Helmets"""
SENTENCES = [
    f"Parcel number {number} leaves our warehouse in the evening and normally reaches the customer two days later."
    for number in range(1, 61)
]
MAIN = "http://schemas.openxmlformats.org/wordprocessingml/2006/main"


def fixture(name):
    return (DOCUMENTS / name).read_bytes()


def archive(parts):
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w", zipfile.ZIP_DEFLATED) as packed:
        for name, content in parts.items():
            packed.writestr(name, content)
    return file.getvalue()


def word(body):
    return archive({"word/document.xml": f'<w:document xmlns:w="{MAIN}"><w:body>{body}</w:body></w:document>'})


def run(text, properties=""):
    return f"<w:r><w:rPr>{properties}</w:rPr><w:t>{text}</w:t></w:r>"


@pytest.fixture
def base(knowledge):
    return knowledge.base(articles={})


@pytest.fixture
def load(knowledge, base):
    return lambda name, content, **query: knowledge.upload(base, name, content, **{"state": "published"} | query)


@pytest.fixture
def printed(people):
    """Prints HTML as a PDF file."""
    page = people.anonymous()
    page.goto("about:blank")

    def pdf(html, **options):
        page.set_content(html)
        return page.pdf(format="A4", margin=dict.fromkeys(["top", "right", "bottom", "left"], "25mm"), **options)

    return pdf


@pytest.mark.parametrize("name", ["handbook.pdf", "handbook.docx"])
def test_a_manual_becomes_an_article_for_each_chapter(centre, knowledge, base, load, name):
    assert load(name, fixture(name)).json()["created"] == 6

    texts = {title.removeprefix("Customer handbook: "): text for title, text in articles(centre, base).items()}
    assert texts.keys() == {"Customer handbook", "Delivery", "Returns", "Care", "Repairs", "Price match"}
    assert (texts["Delivery"], texts["Returns"]) == (DELIVERY, RETURNS)
    care = texts["Care"].split("\n\n")
    assert [paragraph.split()[0] for paragraph in care] == ["Waterproof", "Reproofing", "Sleeping", "Tents"]
    assert care[1].endswith("accelerates the disappearance of the protective treatment.") and "-" not in texts["Care"]
    for left_out in ["Northwind", "Page ", "DELETED", "HIDDEN", "COMMENT"]:
        assert left_out not in "".join(texts.values())
    assert "marked *fragile* need" in knowledge.search(base, "fragile items signature")[0]["passage"]


def test_a_table_continues_over_pages(centre, base, load):
    load("rates.pdf", fixture("rates.pdf"), split="headings").raise_for_status()

    texts = articles(centre, base)
    rows = [f"| Country {number} | {number} p | {number * 2} p |" for number in range(1, 81)]
    assert texts["rates: Roaming rates"].split("\n") == ["| Country | Calls | Data |", "| --- | --- | --- |", *rows]
    assert "for work? | Yes, in every country of the first zone, for as long as" in texts["rates: Questions"]


@pytest.mark.parametrize("style", ["columns: 1", "columns: 3", "columns: 3; text-align: justify", "line-height: 2"])
def test_a_browser_s_pages_are_read_in_order_without_its_headers(centre, base, load, printed, style):
    paragraphs = [" ".join(SENTENCES[start : start + 4]) for start in range(0, 60, 4)]
    content = "".join(f"<p>{text}</p>" for text in paragraphs)
    html = f'<title>Guide</title><h1>Parcels</h1><div style="font-size: 14pt; {style}">{content}</div>'
    load("guide.pdf", printed(html, display_header_footer=True)).raise_for_status()

    assert articles(centre, base)["Parcels"].split() == " ".join(SENTENCES).split()


def test_a_narrow_table_keeps_its_cells(centre, base, load, printed):
    rows = [("Light", "Meaning", "Action"), ("Red", "No line", "Check the cable"), ("Green", "All is well", "None")]
    cells = "".join("<tr>" + "".join(f"<td>{cell}" for cell in row) for row in rows)
    html = f"<h1>Lights</h1><p>Look at the front.</p><table cellpadding=6>{cells}</table><p>Done.</p>"
    load("lights.pdf", printed(html, display_header_footer=True)).raise_for_status()

    lines = [f"| {' | '.join(row)} |" for row in [rows[0], ["---"] * 3, *rows[1:]]]
    assert articles(centre, base)["Lights"].split("\n") == ["Look at the front.", "", *lines, "", "Done."]


def test_merged_cells_are_read_by_the_ruled_lines(centre, base, load, printed):
    rows = [
        "<td><td>Norway<td>Ireland<td>Portugal<td>Malta",
        "<td>Carrier<td>Posten<td colspan=3 align=center>Parcel Union",
        "<td>Depot<td>Oslo<td>Cork<td>Porto<td>Valletta",
        "<td>Price<td>NOK 90<td colspan=2 align=center>EUR 9<td>On request",
    ]
    table = (
        f'<table border=1 cellpadding=6 width=100% style="border-collapse: collapse"><tr>{"<tr>".join(rows)}</table>'
    )
    report = load("zones.pdf", printed(f"<h1>Zones</h1>{table}<p>Done.</p>")).json()["report"]

    assert articles(centre, base)["Zones"].split("\n") == [
        "|  | Norway | Ireland | Portugal | Malta |",
        "| --- | --- | --- | --- | --- |",
        "| Carrier | Posten | Parcel Union | Parcel Union | Parcel Union |",
        "| Depot | Oslo | Cork | Porto | Valletta |",
        "| Price | NOK 90 | EUR 9 | EUR 9 | On request |",
        "",
        "Done.",
    ]
    assert report["warnings"] == []


def test_a_table_whose_columns_are_doubtful_is_named(load, printed):
    rows = [
        "<td><td>Norway<td>Ireland<td>Malta",
        "<td>Carrier<td>Posten<td colspan=2>The parcel union of the islands",
        "<td>Depot<td>Oslo<td>Cork<td>Valletta",
    ]
    html = f"<h1>Zones</h1><table cellpadding=6 width=70%><tr>{'<tr>'.join(rows)}</table>"

    [warning] = load("zones.pdf", printed(html)).json()["report"]["warnings"]
    assert warning["message"] == "Columns may have been joined. Check the tables that start with “Norway” on page 1."


def test_a_small_word_file_that_needs_too_much_memory_is_refused(centre, base, load):
    note = "<a " + " ".join(f'{name}=""' for name in string.ascii_letters[:33]) + "/>"
    relationship = '<Relationship Id="1" Type="a/footnotes" Target="footnotes.xml"/>'
    parts = {
        "word/document.xml": f"<document><body><p>{run('Hello')}</p></body></document>",
        "word/_rels/document.xml.rels": f"<Relationships>{relationship}</Relationships>",
        "word/footnotes.xml": f"<footnotes>{note * 350_000}</footnotes>",
    }

    assert "512 MB of memory" in refused(load("notes.docx", archive(parts)), 422)["detail"]
    assert articles(centre, base) == {}


def test_a_changed_file_updates_and_withdraws_its_articles(centre, knowledge, base, load):
    load("handbook.docx", fixture("handbook.docx")).raise_for_status()
    preview = load("Handbook.docx", fixture("handbook-revised.docx"), dryRun="true").json()["report"]
    assert "handbook-price-match" in preview["warnings"][0]["message"]
    assert knowledge.found(base, "price match")[0] == "handbook-price-match"

    result = load("Handbook.docx", fixture("handbook-revised.docx")).json()

    assert [result[name] for name in ("created", "updated", "unchanged", "withdrawn")] == [0, 1, 4, 1]
    assert "within 30 days" in articles(centre, base)["Customer handbook: Returns"]
    assert list(articles(centre, base, "withdrawn")) == ["Customer handbook: Price match"]
    assert load("handbook.docx", fixture("handbook.docx")).json()["updated"] == 2
    assert len(articles(centre, base)) == 6


def test_an_import_overwrites_no_author_s_text(centre, knowledge, base, load):
    knowledge.article(base, "handbook-care", "Our own", "Written here.")
    load("handbook.docx", fixture("handbook.docx")).raise_for_status()
    knowledge.article(base, "handbook-returns", "Returns", "Refunds are made in vouchers.")

    report = load("handbook.docx", fixture("handbook-revised.docx")).json()["report"]

    assert "handbook-returns" in report["warnings"][0]["message"]
    assert knowledge.search(base, "refunds")[0]["passage"] == "Refunds are made in vouchers."
    assert "within 30 days" in articles(centre, base, "draft")["Customer handbook: Returns"]
    assert articles(centre, base)["Our own"] == "Written here."


def test_a_new_section_of_an_internal_file_is_internal(centre, base, load):
    load("handbook.docx", fixture("handbook-revised.docx"), audience="internal").raise_for_status()
    assert load("handbook.docx", fixture("handbook.docx")).json()["created"] == 1

    assert {each["audience"] for each in centre.admin.get(f"/knowledge-bases/{base}/articles")["items"]} == {"internal"}


def test_word_s_fields_changes_and_plain_headings_are_understood(centre, base, load):
    def field(instruction, result):
        begin, separate, end = (f'<w:r><w:fldChar w:fldCharType="{at}"/></w:r>' for at in ("begin", "separate", "end"))
        return f"{begin}<w:r><w:instrText>{instruction}</w:instrText></w:r>{separate}{run(result)}{end}"

    box = f"<w:txbxContent><w:p>{run('In a box.')}</w:p></w:txbxContent>"
    paragraphs = [
        run("Gift cards", "<w:b/>"),
        field(" TOC \\h ", "Gift cards 1"),
        run("See ") + field(' HYPERLINK "https://example.com/a" ', "our terms") + run(" today."),
        "<w:pPr><w:rPr><w:del/></w:rPr></w:pPr>" + run("They last ") + f"<w:moveFrom>{run('one ')}</w:moveFrom>",
        run("£5 ", "<w:strike/>") + f"<w:ins>{run('two')}</w:ins>" + run(" years.", '<w:vanish w:val="0"/>'),
        f"<w:r><AlternateContent><Choice>{box}</Choice><Fallback>{box}</Fallback></AlternateContent></w:r>",
        run("# No heading &lt;script&gt;") + field(' HYPERLINK "javascript:alert(1)" ', " here."),
    ]
    load("cards.docx", word("".join(f"<w:p>{each}</w:p>" for each in paragraphs))).raise_for_status()

    assert articles(centre, base)["Gift cards"].split("\n\n") == [
        "See [our terms](https://example.com/a) today.",
        "They last two years.",
        "In a box.",
        "\\# No heading \\<script> here.",
    ]


def test_a_word_with_furigana_is_read_without_its_reading(centre, base, load):
    def ruby(word, reading):
        aid = f'<w:rubyPr><w:lid w:val="ja-JP"/></w:rubyPr><w:rt>{run(reading)}</w:rt>'
        return f"<w:r><w:ruby>{aid}<w:rubyBase>{run(word)}</w:rubyBase></w:ruby></w:r>"

    text = ruby("返品", "へんぴん") + run("は三十日") + ruby("以内", "いない") + run("です。")

    load("returns.docx", word(f"<w:p>{text}</w:p>")).raise_for_status()

    assert list(articles(centre, base).values()) == ["返品は三十日以内です。"]


def test_a_long_text_without_headings_is_split_between_paragraphs(centre, base, load):
    load("terms.docx", word("".join(f"<w:p>{run(text)}</w:p>" for text in SENTENCES * 10))).raise_for_status()

    texts = articles(centre, base)
    assert (texts["terms"] + "\n\n" + texts["terms (2)"]).split("\n\n") == SENTENCES * 10


def test_a_long_text_without_spaces_loses_no_letter(centre, base, load):
    text = "a" + "語" * 20_000
    load("long.docx", word(f"<w:p>{run(text)}</w:p>")).raise_for_status()

    assert "".join(part for _, part in sorted(articles(centre, base).items())) == text


def test_a_pdf_that_only_forbids_printing_is_read(centre, base, load):
    load("staff.pdf", fixture("no-printing.pdf")).raise_for_status()

    assert "20 percent off" in articles(centre, base)["staff"]


def test_scanned_pages_are_refused_or_named(base, load, printed):
    draw = "c.getContext('2d').fillText('Refunds take 14 days', 9, 20)"
    scan = f"<canvas id=c></canvas><script>{draw}</script>"
    assert "probably scanned" in refused(load("scan.pdf", printed(scan)), 422)["detail"]

    mixed = printed(f'<p style="break-after: page">{SENTENCES[0]}</p>{scan}')
    assert load("mixed.pdf", mixed).json()["report"]["warnings"][0]["message"].endswith("may be scanned: 2.")


def damaged(content):
    return content[:400] + bytes(200) + content[600:]


@pytest.mark.parametrize(
    ("name", "content", "cause"),
    [
        ("a.pdf", lambda: fixture("password.pdf"), "without a password"),
        ("a.pdf", lambda: fixture("no-copying.pdf"), "forbids copying"),
        ("a.pdf", lambda: fixture("handbook.pdf")[:20_000], "damaged or incomplete"),
        ("a.pdf", lambda: damaged(fixture("handbook.pdf")), "damaged or incomplete"),
        ("a.pdf", lambda: b"%PDF-1.7\nnothing\n%%EOF", "damaged or incomplete"),
        ("a.pdf", lambda: b"", "empty"),
        ("a.pdf", lambda: b"<html>Sign in</html>", "no PDF file"),
        ("a.pdf", lambda: fixture("handbook.docx"), "but a Word file"),
        ("a.docx", lambda: fixture("handbook.pdf"), "this is a PDF file"),
        ("a.txt", lambda: fixture("handbook.pdf"), "this is a PDF file"),
        ("a.doc", lambda: fixture("word-97.doc"), "Word 97-2003"),
        ("a.docx", lambda: fixture("word-97.doc") + "EncryptedPackage".encode("utf-16-le"), "without a password"),
        ("a.docx", lambda: fixture("handbook.docx")[:5_000], "document is damaged"),
        ("a.docx", lambda: word("<w:p>"), "document is damaged"),
        ("a.docx", lambda: word("<w:p/>"), "no text"),
        ("a.docx", lambda: archive({"xl/workbook.xml": "<workbook/>"}), "no Word document"),
        ("a.docx", lambda: word(" " * (65 << 20)), "64 MB when unpacked"),
        ("a.docx", lambda: word(f"<w:p>{run('word ' * 20_000)}</w:p>" * 50), "more than 4 MB of text"),
        ("a.docx", lambda: word(f"<w:p>{'<w:r/>' * 500_000}</w:p>"), "too large"),
        ("a.docx", lambda: archive({"word/document.xml": '<!DOCTYPE a [<!ENTITY b "c">]><a/>'}), "document type"),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_an_unreadable_file_is_refused_with_its_cause(centre, base, load, name, content, cause):
    assert cause in refused(load(name, content()), 422)["detail"]
    assert articles(centre, base) == {}


def test_a_pdf_of_too_many_pages_is_refused(load, printed):
    pages = printed('<p style="break-after: page">Page of text</p>' * 1_001)

    assert "more than 1000 pages" in refused(load("long.pdf", pages), 422)["detail"]


def test_raised_digits_do_not_join_a_price(centre, knowledge, base, load, printed):
    raised = run("1", '<w:vertAlign w:val="superscript"/>')
    fraction = f"<w:f><w:num>{run('1')}</w:num><w:den>{run('2')}</w:den></w:f>"
    load("word.docx", word(f"<w:p>{run('Express costs £5')}{raised}{run(' for 1')}{fraction}</w:p>"))
    html = "<p>Express costs £5<sup>1</sup> with insurance<sup>2</sup> and CO<sub>2</sub>, 1<small>0</small>.</p>"
    load("print.pdf", printed(html))

    assert articles(centre, base) == {
        "word": "Express costs £5¹ for 1 1/2",
        "print": "Express costs £5¹ with insurance² and CO₂, 10.",
    }
    assert knowledge.found(base, "insurance") == ["print"]


def test_a_pdf_loses_soft_hyphens_and_keeps_those_of_addresses(centre, base, load, printed):
    words = "We send a con&shy;fir&shy;ma&shy;tion of in&shy;ter&shy;na&shy;tion&shy;al or&shy;ders and " * 6
    text = f"{words}so write to customer-<br>service@shop.example today."
    load("print.pdf", printed(f'<p style="width: 300px; font: 14px DejaVu Serif">{text}</p>'))

    assert articles(centre, base) == {"print": text.replace("&shy;", "").replace("<br>", "")}

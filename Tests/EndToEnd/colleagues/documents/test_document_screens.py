"""The screens for documents."""

from pathlib import Path

import pytest
from playwright.sync_api import expect

from support.app_language import PSEUDO, text_defects, translated
from support.browser import PHONE, assert_accessible
from support.documents import Workspace, choose_file, location_policy, open_document
from support.images import picture
from support.team import TeamChat, colleagues

FITS = """[...document.querySelectorAll(".ui-page *")].map(each => each.getBoundingClientRect())
    .every(({ left, right }) => left >= -1 && right <= innerWidth + 1)"""


def test_a_taken_name_becomes_a_version_and_a_deleted_document_comes_back(centre, people):
    [ann] = colleagues(centre, "Ann")
    workspace = Workspace(ann)
    workspace.upload("Plan.txt")
    page = people.signed_in(ann, workspace.page)
    dialog = page.get_by_role("dialog")
    choose_file(page, "Upload", "Empty.txt", b"")
    choose_file(page, "Upload", "plan.txt", b"second")
    uploads = page.get_by_role("list", name="Uploads").get_by_role("listitem")
    expect(uploads).to_contain_text(["The file is empty", "already has a document with this name"])
    assert_accessible(page)
    page.get_by_role("button", name="Upload new version").click()
    dialog.get_by_role("button", name="Upload", exact=True).click()
    expect(uploads).to_have_count(1)

    open_document(page, "Plan.txt")
    expect(page.get_by_text("second", exact=True)).to_be_visible()
    choose(page, "Edit name and tags")
    dialog.get_by_label("Name").fill("Rota.txt")
    dialog.get_by_label("Tags").fill("winter, shifts")
    dialog.get_by_role("button", name="Save").click()
    expect(page.get_by_role("heading", name="Rota.txt")).to_be_visible()
    choose(page, "Move to trash")
    expect(page.get_by_text("No documents")).to_be_visible()
    choose(page, "Trash")
    expect(page.get_by_role("list", name="Trash")).to_contain_text("Deleted by Ann")
    assert_accessible(page)
    page.get_by_role("button", name="Restore").click()
    expect(page.get_by_text("The trash is empty")).to_be_visible()
    assert workspace.names(tag="winter") == ["Rota.txt"]


def test_a_document_shows_its_preview_or_says_that_it_has_none(centre, people):
    [ann] = colleagues(centre, "Ann")
    workspace = Workspace(ann)
    pdf = Path(__file__).parents[2] / "automation/knowledge/documents/handbook.pdf"
    page = people.signed_in(ann, workspace.upload(pdf.name, pdf.read_bytes()).page)
    expect(page.get_by_role("figure").first.locator("canvas")).to_be_visible()
    assert_accessible(page)

    for name, encoding, shown in [
        ("Fees.csv", "utf-16", "Maß;Gebühr"),
        ("Fees.md", "utf-8", "Maß;Gebühr"),
        ("Fees.txt", "cp1252", "This file has no preview"),
        ("Fees.html", "utf-8", "This file has no preview"),
    ]:
        page.goto(workspace.upload(name, "Maß;Gebühr".encode(encoding)).page)
        expect(page.get_by_text(shown)).to_be_visible()


@pytest.mark.parametrize("ending", ["heic", "bmp"])
def test_a_picture_that_browsers_cannot_show_has_a_preview_for_its_readers(centre, people, ending):
    ann, bob = colleagues(centre, "Ann", "Bob")
    photo = picture(ending, 320, 240)
    document = Workspace(ann).upload(f"damage.{ending}", photo)

    page = people.signed_in(ann, document.page)

    expect(page.get_by_role("img", name=f"damage.{ending}")).to_have_js_property("naturalWidth", 320)
    assert_accessible(page)
    assert document.content(ann, 1) == photo
    assert bob.api.request("GET", f"{document.path}/versions/1.2048.jpg").status_code == 404


def test_a_dropped_folder_is_refused_and_the_files_beside_it_are_uploaded(centre, people, tmp_path):
    [ann] = colleagues(centre, "Ann")
    page = people.signed_in(ann, Workspace(ann).page)
    (tmp_path / "Invoices").mkdir()
    (tmp_path / "Plan.txt").write_text("plan")
    expect(page.get_by_text("No documents")).to_be_visible()

    session = page.context.new_cdp_session(page)
    data = {"items": [], "files": [str(path) for path in sorted(tmp_path.iterdir())], "dragOperationsMask": 1}
    for step in ("dragEnter", "dragOver", "drop"):
        session.send("Input.dispatchDragEvent", {"type": step, "x": 700, "y": 400, "data": data})

    expect(page.get_by_text("A folder cannot be uploaded")).to_be_visible()
    expect(page.get_by_role("link", name="Plan.txt")).to_be_visible()
    expect(page.get_by_text("Invoices")).to_have_count(0)


def choose(page, item):
    page.get_by_role("button", name="More actions").click()
    page.get_by_role("menuitem", name=item).click()


def test_a_link_in_a_chat_names_the_document_only_for_its_readers(stack, centre, people):
    ann, ben = colleagues(centre, "Ann", "Ben")
    chat = TeamChat(ann, ben)
    chat.send(ann, f"See {stack.url}{Workspace(ann).upload('Salaries.txt').page}.")

    expect(people.signed_in(ann, chat.page).get_by_role("link", name="Salaries.txt")).to_be_visible()
    page = people.signed_in(ben, chat.page)
    expect(page.get_by_role("link", name="Not available to you")).to_be_visible()
    expect(page.get_by_text("Salaries")).to_have_count(0)


@pytest.mark.parametrize("language", [PSEUDO, "ar"])
def test_the_screens_are_translated_and_fit_a_phone(centre, people, language):
    ann, ben = colleagues(centre, "Ann", "Ben")
    workspace = Workspace(ann, "Team", editors=[ben])
    document = workspace.upload("Plan.txt", b"Plan")
    assert document.send_version(ben, b"Plan Team", base=1).is_success
    ann.api.post(f"{workspace.upload().path}/trash")
    location_policy(centre)
    page = people.signed_in(ann, "/documents", locale=language, viewport=PHONE)
    data = ["Ann Ben Team Plan txt note KB GB Leeds Home office"]

    for path in ("/documents", "/documents?q=plan", workspace.page, f"{workspace.page}/trash", document.page):
        page.goto(path)
        expect(page.locator(".documents-list").first).to_be_visible()
        assert page.evaluate(FITS), path
        assert language != PSEUDO or text_defects(page, data) == set(), path
        assert_accessible(page)
    page.goto("/directory")
    page.get_by_role("button", name=translated("My location", language)).click()
    expect(page.get_by_role("dialog")).to_contain_text(translated("Where are you?", language))
    assert_accessible(page)

"""CE11: a campaign administrator uploads contacts in the browser."""

from playwright.sync_api import expect

from support.api import refused
from support.contact_pages import ContactPages


def test_CE11_check_1_a_file_loads_and_one_without_phones_is_refused(centre, outbound, people):
    id = centre.id("Renewals")
    numbers = [f"+4917012345{number:02}" for number in range(100)]
    file = "Name,Phone\n" + "".join(f"Customer {number[-2:]},{number}\n" for number in numbers)
    pages = ContactPages(people.signed_in(centre.user("Ada", ["admin"]), "/outbound/lists"))

    pages.link("New list from a file").click()
    pages.choose_file(f"{id}.csv", file.encode())
    pages.button("Check the rows").click()
    pages.button("Import").click()

    pages.expect_report(added=100, refused=0)
    pages.link("Open the list").click()
    expect(pages.page.get_by_text("100 contacts")).to_be_visible()

    without_phones = b"Name,City\nAnn Lee,Leeds\n"
    pages.link("Upload a file").click()
    pages.choose_file("cities.csv", without_phones)

    expect(pages.field("Phone")).to_have_accessible_description("The file has no column “Phone”.")
    expect(pages.button("Import")).to_be_disabled()
    response = outbound.upload(id, without_phones)
    refused(response, 422, "unreadable-file")
    assert "Phone" in response.json()["detail"]

    pages.field("Phone").select_option("Leave empty")

    expect(pages.cells("Refused rows")).to_contain_text(["2", "phone is empty"])
    expect(pages.button("Import")).to_be_disabled()
    stored = centre.admin.get(f"/contact-lists/{id}/contacts", limit=500)["items"]
    assert [contact["values"]["phone"] for contact in stored] == numbers

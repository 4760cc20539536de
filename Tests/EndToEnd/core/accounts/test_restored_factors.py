"""A restored backup keeps the second factors, and has no sessions."""

from support.api import refused
from support.backups import back_up, roll_back
from support.fixtures import own_stack
from support.second_factors import STEP, App, after_password
from support.waiting import until

stack = own_stack()


def test_a_restore_keeps_factors_and_revives_no_session_or_earlier_factor(stack, centre, tmp_path):
    sue = centre.user("Sue", ["supervisor"])
    lost = App.added_by(centre, sue.api)
    centre.admin.delete(f"/users/{sue.id}/second-factors")
    browser = sue.sign_in()
    app = App.added_by(centre, browser)
    back_up(stack, tmp_path)

    roll_back(stack, tmp_path)

    until(lambda: browser.request("GET", "/session").status_code == 401, "the session to end")
    api = after_password(sue)
    for code in (lost.code(), lost.recovery_codes[0]):
        refused(api.request("POST", STEP, {"code": code}), 422)
    api.post(STEP, {"code": app.code()})

"""Erasures and protections keep their meaning when the applications lag, restart or are restored."""

import subprocess
import time
import uuid

import pytest

from support.backups import back_up, restore, roll_back, run_backup
from support.centre import Centre
from support.erasure import end_conversation, lagging_erasure, wait_for_erasure
from support.feed import refusing, sql, stalled
from support.fixtures import own_stack
from support.inbox import Inbox, filtered, raw_mail
from support.listening import Listening
from support.marker import traces
from support.outbound import Outbound
from support.providers.open_messaging import OpenMessaging
from support.providers.open_social import OpenSocial
from support.released import RELEASES
from support.retention import count, run_job
from support.stack import Stack
from support.waiting import until, until_equal

stack = own_stack()


def subjects(stack):
    return [each["subject"] for each in stack.admin.get("/filtered-mail")["items"]]


def retry_spooled(stack):
    """Returns the number of spooled mails. An attempt that was still failing can postpone one again."""
    sql(stack, "UPDATE mail_spool SET retry_at = 'epoch' WHERE retry_at > now()")
    sql(stack, "UPDATE jobs SET run_at = 'epoch' WHERE kind = 'mail.spool'")
    return count(stack, "mail_spool")


def test_filtered_mail_and_contacts_from_after_an_erasure_stay(stack, centre):
    inbox, zoe = Inbox(centre), centre.email("zoe")
    inbox.deliver(raw_mail(From=zoe), raw_mail(From=zoe, Subject="Earlier", X_Spam="Yes"))
    filtered(centre, 1)
    customer = end_conversation(centre, inbox.queue)
    Outbound(centre).contact_list([{"email": zoe}])

    with stalled(stack, "erasure"):
        with refusing(stack, "INSERT ON files", "true"):
            inbox.deliver(raw_mail(From=zoe, Subject="Spooled", X_Spam="Yes"))
            wait_for_erasure(stack.admin, erasure := stack.admin.delete(customer), "awaitingApplications")
        inbox.deliver(raw_mail(From=zoe, Subject="Later", X_Spam="Yes"))
        until_equal(lambda: retry_spooled(stack), 0)
        later = Outbound(centre).contact_list([{"email": zoe}], name="Later")

    wait_for_erasure(stack.admin, erasure)
    assert subjects(stack) == ["Later"]
    assert sql(stack, "SELECT list FROM contacts") == [later]


@pytest.mark.parametrize(("before", "after"), [(True, False), (False, True), (True, True)])
def test_only_an_opt_in_from_after_an_erasure_stays(stack, centre, before, after):
    with OpenMessaging(centre) as account:
        zoe = account.new_customer()
        account.connect(queue := centre.queue()).write(zoe, "Hello")
        customer = end_conversation(centre, queue)
        if before:
            account.consent(zoe, True)

        with lagging_erasure(stack, customer) as erasure:
            if after:
                account.consent(zoe, True)

        consents = sql(stack, f"SELECT state, time > '{erasure['createdAt']}' FROM consents WHERE address = '{zoe}'")
        assert consents == (["optedIn|t"] if after else [])


def test_only_a_post_from_after_an_erasure_stays(stack, centre):
    listening = Listening(centre)
    listening.topic("Brand", "brandX")
    with OpenSocial(centre) as network:
        zoe = network.new_customer()
        network.connect(queue := centre.queue()).publish("brandX earlier", zoe, addressed=True)

        with lagging_erasure(stack, end_conversation(centre, queue)):
            # A post's time has whole seconds.
            second = int(time.time())
            until(lambda: int(time.time()) > second, "the next second")
            network.publish("brandX later", zoe)
            until_equal(listening.texts, ["brandX earlier", "brandX later"])

        assert listening.texts() == ["brandX later"]


def test_only_a_browser_that_first_came_after_an_erasure_stays(stack, centre, engagement):
    def visit(page):
        visitor = engagement.visitor()
        visitor.view(page)
        visitor.identify(centre.email("zoe"))

    customer = centre.customer("Zoe", emails=[centre.email("zoe")])
    until(lambda: stack.admin.get("/customers", email=centre.email("zoe"))["items"], "the address to be known")
    visit("/earlier")
    until_equal(lambda: count(stack, f"web_visitors WHERE customer = '{customer}' AND is_merged"), 1)

    with lagging_erasure(stack, f"/customers/{customer}"):
        visit("/later")
        until_equal(lambda: len(engagement.visits()), 2)

    assert [each["page"] for each in engagement.visits()] == ["/later"]


def test_a_backup_during_an_erasure_restores_only_the_later_mail(site, tmp_path):
    with Stack() as stack, Centre(stack, site.origin) as centre:
        inbox, zoe = Inbox(centre), centre.email("zoe")
        inbox.deliver(raw_mail(From=zoe, Subject="Earlier", X_Spam="Yes"))
        filtered(centre, 1)
        with stalled(stack, "erasure"):
            erasure = stack.admin.delete(f"/customers/{centre.customer('Zoe', emails=[zoe])}")
            wait_for_erasure(stack.admin, erasure, "awaitingApplications")
            inbox.deliver(raw_mail(From=zoe, Subject="Later", X_Spam="Yes"))
            filtered(centre, 2)
            back_up(stack, tmp_path)

        roll_back(stack, tmp_path)

        assert subjects(stack) == ["Later"]


def test_a_restore_leaves_out_erased_mail_that_the_last_release_filtered_under_a_forms_address(site, tmp_path):
    with Stack() as old, Centre(old, site.origin) as centre:
        marker, zoe, form = uuid.uuid4().hex, centre.email("zoe"), {"From": "noreply@form.example", "X_Spam": "Yes"}
        Inbox(centre).deliver(
            raw_mail(marker, Subject=marker, Reply_To=zoe, **form),
            raw_mail(Subject="Other", Reply_To=centre.email("max"), **form),
        )
        filtered(centre, 2)
        run_job(old, "mail.readParties")
        sql(old, "UPDATE mail_filtered SET party = sender, party_due = DEFAULT")
        back_up(old, tmp_path)
        wait_for_erasure(
            old.admin, old.admin.delete(f"/customers/{centre.customer('Zoe', emails=[zoe])}"), "awaitingBackup"
        )
        run_backup(old, tmp_path, "keys", "keys")

    with Stack() as new:
        restore(new, tmp_path)

        assert (subjects(new), traces(new, marker)) == (["Other"], [])


def test_protections_are_not_confirmed_in_the_middle_of_a_restore(tmp_path):
    subprocess.run(["tar", "xf", RELEASES / "5f47f1c/stored.tar.xz", "backup"], cwd=tmp_path, check=True)
    with Stack() as stack:
        admin, path = stack.admin, "/application-restores/example"
        admin.put(path, {"versions": {"core": 2}, "replace": True})
        run_backup(stack, tmp_path / "backup", "restore", "full", "--keys", "keys.jsonl", "--cluster-only", "--yes")

        # An instance runs this job when it starts.
        run_job(stack, "retention.protections")

        assert admin.get("/legal-holds/protections")["isAwaited"]
        until_equal(lambda: admin.post(f"{path}/finish", {"batches": 0})["state"], "done")
        until_equal(lambda: admin.get("/legal-holds/protections")["isAwaited"], False)

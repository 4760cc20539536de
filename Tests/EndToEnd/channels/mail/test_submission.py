"""Encryption and login at a real Postfix, which delivers to Dovecot."""

import pytest

from support.centre import Centre
from support.certificates import Certificate
from support.channels import ChannelAgent
from support.dovecot import Dovecot
from support.fixtures import own_stack
from support.instance import Instance
from support.mail_replies import ZOE, orders_mailbox
from support.ports import reserve_port
from support.postfix import Postfix
from support.postgres import Postgres
from support.providers.mail import parse, text_of
from support.waiting import until

stack = own_stack()
mailbox = orders_mailbox()
AUTHORITY = Certificate()


@pytest.fixture(scope="module")
def instance(stack):
    """The stack's only instance that sends mail. It trusts the test's authority."""
    authority = AUTHORITY.write(stack.directory / "mail-authority")["certificate"]
    settings = {
        "outbound": {"allowedNetworks": ["127.0.0.0/8"], "authority": authority},
        "mail": {"smtp": {"port": reserve_port()}},
    }
    with Postgres() as postgres, Instance(stack, database={"url": postgres.url}, **settings) as instance:
        yield instance


@pytest.fixture
def centre(stack, site, instance):
    with Centre(stack, site.origin, instance.url) as centre:
        yield centre


def certificate(folder, issuer=AUTHORITY):
    return tuple(Certificate(issuer, "mail").write(folder / "mail").values())


@pytest.mark.parametrize(("security", "authentication"), [("tls", "password"), ("startTls", "oauth")])
def test_a_reply_is_submitted_encrypted_and_signed_in(instance, centre, mailbox, tmp_path, security, authentication):
    strict = {
        "smtpd_tls_security_level": "encrypt",
        "smtpd_tls_wrappermode": "yes" if security == "tls" else "no",
        "smtpd_relay_restrictions": "reject_non_fqdn_helo_hostname, permit_sasl_authenticated, reject",
    }
    with (
        Dovecot() as dovecot,
        Postfix({ZOE: f"lmtp:inet:127.0.0.1:{dovecot.lmtp_port}"}, dovecot, certificate(tmp_path), **strict) as postfix,
    ):
        mailbox.connect(
            centre.queue(),
            smtp={"host": "127.0.0.1", "port": postfix.port, "security": security, "authentication": authentication},
            smtpPassword=dovecot.password,
            oauth={"tokenUrl": f"{dovecot.oauth.url}/token", "clientId": mailbox.address},
            clientSecret=dovecot.oauth.client_secret,
        )
        result = centre.admin.post(f"{mailbox.path}/test")
        assert result["succeeded"], result
        dovecot.oauth.tokens.clear()
        agent = ChannelAgent(centre, centre.queue())
        mailbox.deliver(mailbox.compose(ZOE, "Hello"), instance.settings["mail"]["smtp"]["port"])
        agent.accept()

        agent.expect_delivery(agent.reply("Grüße"), "sent")

        [content] = until(lambda: dovecot.messages(ZOE), "the reply")
        assert text_of(parse(content)) == "Grüße" and b"with ESMTPSA" in content
        assert ("sasl_method=XOAUTH2" in postfix.log.read_text()) == (authentication == "oauth")


@pytest.mark.parametrize(
    ("issuer", "security", "cause"),
    [
        (None, "startTls", "does not offer STARTTLS"),
        (Certificate(), "startTls", "certificate"),
        (AUTHORITY, "none", "530"),
    ],
)
def test_the_connection_test_names_a_problem_of_encryption(centre, mailbox, tmp_path, issuer, security, cause):
    level = "encrypt" if issuer else "none"
    with Postfix(
        {ZOE: "discard:"}, tls=issuer and certificate(tmp_path, issuer), smtpd_tls_security_level=level
    ) as postfix:
        mailbox.connect(centre.queue(), smtp={"host": "127.0.0.1", "port": postfix.port, "security": security})
        result = centre.admin.post(f"{mailbox.path}/test")
    assert not result["succeeded"] and cause in result["detail"], result

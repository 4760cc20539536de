"""Fixtures for single sign-on and provisioning."""

import pytest

from support.accounts import Directory, SignOn
from support.identity_provider import IdentityProvider


@pytest.fixture
def sso(centre):
    """A provider changes the sign-in page of the whole stack, so it is deleted after the test."""
    with IdentityProvider() as provider:
        sign_on = SignOn(centre, provider)
        yield sign_on
        centre.admin.delete(sign_on.path)


@pytest.fixture
def directory(centre):
    return Directory(centre)

"""Fixtures for the screens of bots, knowledge and copilots."""

import pytest

from support.author_page import AuthorPage


@pytest.fixture
def open_as(centre, people):
    """Opens a page below /automation as a new user with one role."""
    return lambda role, path: AuthorPage(people.signed_in(centre.user(role, [role]), f"/automation/{path}"))

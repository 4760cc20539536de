"""Calls that are recorded, and the files that policies make of them."""

from support.recordings import recordings


def recorded_call(ivr, agent, caller=None, **fields):
    """Plays a short call to its end, and returns its conversation and recording. `fields` are the number's."""
    call, conversation = ivr.calls.connect(ivr.number(recording="announce", **fields), agent, caller=caller)
    call.hang_up()
    [recording] = recordings(ivr.centre.admin, conversation, 1)
    return conversation, recording


def exported_files(stack, conversation):
    return sorted(stack.directory.glob(f"apps/files/exports/{conversation}-*"))

"""The dialer's pacing in simulated days, and how contact lists scale.

DAYS, JUMP_DAYS and SEED change the simulation, and CONTACTS the size of the larger list.
"""

from dialer import loading, pacing
from figures import Figure


def run() -> list[Figure]:
    return [*pacing.measure(), *loading.measure()]

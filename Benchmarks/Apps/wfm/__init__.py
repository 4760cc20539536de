"""The error of forecasts, the cost and time of generated schedules, and the hours that replays save.

TANDEM_DATA names the folder with bank-calls.csv. Without it, only the schedules are measured.
"""

from figures import Figure
from support.stack import Stack
from wfm import forecasting, scheduling


def run() -> list[Figure]:
    figures = forecasting.measure()
    with Stack() as stack:
        return [*figures, *scheduling.measure_sizes(stack), *scheduling.measure_replays(stack)]

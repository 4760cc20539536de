"""Finds the rules of a work plan that an agent's shifts break. It shares nothing with the scheduler."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from datetime import UTC, date, datetime, time, timedelta
from itertools import accumulate, pairwise
from zoneinfo import ZoneInfo

from support.api import Json
from support.workforce import WEEK, days, shift_end

UNPAID = ("meal", "unavailable")
HOUR = timedelta(hours=1)

# The field of the work plan, and the day of the shift or the first of the week or period.
Breach = tuple[str, date]


def paid_minutes(shift: Json) -> int:
    return sum(part["minutes"] for part in shift["activities"] if part["code"] not in UNPAID)


def _minute_of(clock: str) -> int:
    return 60 * int(clock[:2]) + int(clock[3:])


def _saturdays(dates: Collection[date]) -> set[date]:
    """Names each weekend that has one of the dates by its Saturday."""
    return {day - timedelta(day.weekday() - 5) for day in dates if day.weekday() >= 5}


@dataclass
class WorkPlanChecker:
    """Checks whole weeks from `first`. The first planning period starts there too.

    For a minimum, a day of time off counts as the longest shift. For a maximum it counts as nothing.
    """

    plan: Json
    zone: ZoneInfo
    first: date
    weeks: int
    period_weeks: int = 1

    def breaches(self, shifts: Sequence[Json], time_off: Collection[date] = ()) -> list[Breach]:
        worked = {date.fromisoformat(shift["date"]): shift for shift in sorted(shifts, key=lambda one: one["date"])}
        assert len(worked) == len(shifts), "two shifts start on one day"
        found = [*self._days(worked, time_off), *self._sequence(worked)]
        for week in range(self.weeks):
            start = self.first + timedelta(weeks=week)
            found += [(rule, start) for rule in self._week(start, worked, time_off)]
            if week % self.period_weeks == 0:
                found += [(rule, start) for rule in self._period(start, worked, time_off)]
        return found

    def _days(self, worked: dict[date, Json], time_off: Collection[date]) -> Iterator[Breach]:
        for day in days(self.first, 7 * self.weeks):
            if day not in worked:
                if WEEK[day.weekday()] in self.plan.get("requiredDays", []) and day not in time_off:
                    yield "requiredDays", day
            elif day in time_off:
                yield "timeOff", day
            elif not any(self._fits(day, worked[day], pattern) for pattern in self.plan["shifts"]):
                yield "shifts", day

    def _fits(self, day: date, shift: Json, pattern: Json) -> bool:
        start, paid = datetime.fromisoformat(shift["start"]).astimezone(self.zone), paid_minutes(shift)
        earliest, shortest = pattern["earliestStart"], pattern["minimumPaidMinutes"]
        starts = range(
            _minute_of(earliest),
            _minute_of(pattern.get("latestStart", earliest)) + 1,
            pattern.get("startStepMinutes", 30),
        )
        offsets = accumulate((part["minutes"] for part in shift["activities"]), initial=0)
        pauses = [
            (at, part) for at, part in zip(offsets, shift["activities"], strict=False) if part["code"] != "on-queue"
        ]
        wanted = pattern.get("activities", [])
        return (
            start.date() == day
            and WEEK[day.weekday()] in pattern["days"]
            and 60 * start.hour + start.minute in starts
            and shortest <= paid <= pattern.get("maximumPaidMinutes", shortest)
            and paid % self.plan.get("paidStepMinutes", 30) == 0
            and len(pauses) == len(wanted)
            and all(
                (part["code"], part["minutes"]) == (rule["code"], rule["minutes"])
                and rule["earliestMinute"] <= at <= rule.get("latestMinute", rule["earliestMinute"])
                for (at, part), rule in zip(pauses, wanted, strict=True)
            )
        )

    def _sequence(self, worked: dict[date, Json]) -> Iterator[Breach]:
        for (_, earlier), (day, later) in pairwise(worked.items()):
            rest = (datetime.fromisoformat(later["start"]) - shift_end(earlier)) / HOUR
            if rest < self.plan.get("minimumHoursBetweenShifts", 0):
                yield "minimumHoursBetweenShifts", day
        for rule, dates, step in (
            ("maximumConsecutiveDays", set(worked), 1),
            ("maximumConsecutiveWeekends", _saturdays(worked), 7),
        ):
            for day in sorted(dates) if rule in self.plan else []:
                if all(day - timedelta(step * back) in dates for back in range(self.plan[rule] + 1)):
                    yield rule, day

    def _week(self, start: date, worked: dict[date, Json], time_off: Collection[date]) -> Iterator[str]:
        dates = days(start, 7)
        count, hours, excused = self._totals(dates, worked, time_off)
        yield from self._limits("Workdays", count + excused, count)
        yield from self._limits("WeeklyPaidHours", hours + excused * self._longest_hours, hours)
        begin, end = (datetime.combine(day, time(), self.zone).astimezone(UTC) for day in (start, start + timedelta(7)))
        edges = [
            edge for shift in worked.values() for edge in (datetime.fromisoformat(shift["start"]), shift_end(shift))
        ]
        edges = [begin, *(min(max(edge, begin), end) for edge in edges), end]
        rest = max(until - since for since, until in zip(edges[::2], edges[1::2], strict=True)) / HOUR
        yield from self._limits("WeeklyRestHours", rest, rest)

    def _period(self, start: date, worked: dict[date, Json], time_off: Collection[date]) -> Iterator[str]:
        dates = days(start, 7 * self.period_weeks)
        count, hours, excused = self._totals(dates, worked, time_off)
        # Days after the last week could still be worked, or not.
        excused += sum(day >= self.first + timedelta(weeks=self.weeks) for day in dates)
        yield from self._limits("PeriodDaysOff", len(dates) - count, len(dates) - count - excused)
        yield from self._limits("PeriodPaidHours", hours + excused * self._longest_hours, hours)
        weekends = len(_saturdays(worked.keys() & dates))
        yield from self._limits("WeekendsPerPeriod", weekends, weekends)

    def _totals(
        self, dates: list[date], worked: dict[date, Json], time_off: Collection[date]
    ) -> tuple[int, float, int]:
        """Returns the workdays, their paid hours, and the days of time off."""
        paid = [paid_minutes(worked[day]) for day in dates if day in worked]
        return len(paid), sum(paid) / 60, sum(day in time_off for day in dates)

    @property
    def _longest_hours(self) -> float:
        return max(shift.get("maximumPaidMinutes", shift["minimumPaidMinutes"]) for shift in self.plan["shifts"]) / 60

    def _limits(self, name: str, for_minimum: float, for_maximum: float) -> Iterator[str]:
        if for_minimum < self.plan.get(f"minimum{name}", for_minimum):
            yield f"minimum{name}"
        if for_maximum > self.plan.get(f"maximum{name}", for_maximum):
            yield f"maximum{name}"

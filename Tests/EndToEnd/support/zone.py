"""The time zone of the tests' organization."""

from zoneinfo import ZoneInfo

# It has daylight saving time, an offset with half an hour, and another date than UTC for ten hours of each day.
ZONE = ZoneInfo("Australia/Adelaide")

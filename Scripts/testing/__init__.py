"""The test runner behind Scripts/test and Scripts/acceptance."""

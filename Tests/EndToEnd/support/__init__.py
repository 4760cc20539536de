"""Shared set-up of the end-to-end tests, the screenshots and the benchmarks."""

"""Measures Sluice beside other products."""

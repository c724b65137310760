"""Measures Sluice beside other products. node/docs/performance.md describes the method."""

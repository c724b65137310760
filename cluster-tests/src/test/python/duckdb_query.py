"""Prints the first row of a query: duckdb_query.py SQL."""

import sys

import duckdb

print(*duckdb.connect(config={"autoinstall_known_extensions": False}).sql(sys.argv[1]).fetchall()[0])

"""Generates the stubs while a package is built from the repository. A source package has them already."""

import subprocess
import sys
from pathlib import Path
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface


class GenerateStubs(BuildHookInterface):
    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        protos = Path(self.root, "../../proto/src/main/proto").resolve()
        if protos.is_dir():
            outputs = [f"--{kind}_out={self.root}" for kind in ("python", "grpc_python", "mypy", "mypy_grpc")]
            command = [sys.executable, "-m", "grpc_tools.protoc", f"-I{protos}", *outputs]
            subprocess.run([*command, *sorted(protos.rglob("*.proto"))], check=True)

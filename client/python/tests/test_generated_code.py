"""A program has code that it has generated from the .proto files, beside the package."""

import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

PACKAGE = Path(__file__).parents[1]
PROTOS = PACKAGE.parents[1] / "proto/src/main/protobuf"


@pytest.mark.skipif(
    not shutil.which("protoc") and os.environ.get("ORDINAL_PROTOC") != "required", reason="needs protoc"
)
def test_it_imports_both(tmp_path: Path) -> None:
    files = [*PROTOS.glob("ordinal/store/v1/*.proto"), PROTOS / "ordinal/scheduler/v1/scheduler.proto"]
    subprocess.run(["protoc", f"-I{PROTOS}", f"--python_out={tmp_path}", *map(str, files)], check=True)
    program = "import ordinal.store.v1.store_pb2, ordinal.scheduler.v1.scheduler_pb2; ordinal.store.Client().close()"
    env = {"PYTHONPATH": str(PACKAGE / "src"), "PYTHONDONTWRITEBYTECODE": "1"}
    subprocess.run([sys.executable, "-c", program], cwd=tmp_path, env=env, check=True)

"""The package agrees with the project's protocols and version, and installs."""

import os
import re
import shutil
import subprocess
import sys
import tomllib
from base64 import urlsafe_b64encode
from hashlib import sha256
from importlib.metadata import Distribution
from pathlib import Path
from typing import Any
from zipfile import ZipFile

import pytest
from google.protobuf import descriptor_pb2, descriptor_pool

from ordinal import scheduler
from ordinal.scheduler._messages import read_instance, read_job, read_refusal, read_use

PACKAGE = Path(__file__).parents[1]
PROJECT = PACKAGE.parents[1]
needs_protoc = pytest.mark.skipif(
    not shutil.which("protoc") and os.environ.get("ORDINAL_PROTOC") != "required", reason="needs protoc"
)


def call(*words: str | Path) -> None:
    subprocess.run(words, check=True)


@needs_protoc
def test_the_descriptors_are_current(tmp_path: Path) -> None:
    call(PACKAGE / "generate", tmp_path / "new")
    is_current = (tmp_path / "new").read_bytes() == (PACKAGE / "src/ordinal/store/descriptors.binpb").read_bytes()
    assert is_current, "run client/python/generate"


def sample(message: Any) -> tuple[dict[str, Any], Any]:
    """Returns a message with a value in every field, as JSON and in the package's type."""
    json: dict[str, Any] = {}
    fields: dict[str, Any] = {}
    for field in message.fields:
        sent: Any = {field.TYPE_STRING: field.name, field.TYPE_BOOL: True}.get(field.type, field.number)
        if field.message_type and field.message_type.GetOptions().map_entry:
            json[field.json_name] = fields[field.name] = {"key": field.name}
            continue
        if field.enum_type:
            names = [each.name for each in field.enum_type.values[1:]]
            assert [each for each in getattr(scheduler, field.enum_type.name) if "UNSPECIFIED" not in each] == names
            sent = names[-1]
        sent, read = sample(field.message_type) if field.message_type else (sent, sent)
        json[field.json_name], fields[field.name] = ([sent], (read,)) if field.is_repeated else (sent, read)
    return json, getattr(scheduler, message.name)(**fields)


@needs_protoc
def test_the_types_have_the_fields_of_scheduler_proto(tmp_path: Path) -> None:
    call(
        "protoc",
        "-I",
        PROJECT / "proto/src/main/protobuf",
        "-o",
        tmp_path / "set",
        "ordinal/scheduler/v1/scheduler.proto",
    )
    [file] = descriptor_pb2.FileDescriptorSet.FromString((tmp_path / "set").read_bytes()).file
    messages = descriptor_pool.DescriptorPool().AddSerializedFile(file.SerializeToString()).message_types_by_name
    for name, read in (("Job", read_job), ("Instance", read_instance), ("Refusal", read_refusal), ("Use", read_use)):
        json, expected = sample(messages[name])
        assert read(json) == expected
    assert tuple(field.name for field in messages["Item"].fields) == (
        *scheduler.Item._fields,
        "successor",
        "queues",
        "spares",
    )
    source = "".join(each.read_text() for each in (PACKAGE / "src/ordinal/scheduler").glob("*.py"))
    for name in ("StateRequest", "State", "Limits", "Ceiling", "Plan", "PlanRequest", "PlanResult"):
        unread = [field.name for field in messages[name].fields if f'"{field.json_name}"' not in source]
        assert unread == (["revision"] if name == "State" else [])  # All supported managers have the same.


def test_use_is_known_until_it_is_withdrawn() -> None:
    state = scheduler.State()
    used = {"id": "a", "measured": 1, "cpu": 300, "memory": 20}
    state.apply({"jobs": [{"id": "a", "phase": "RUNNING"}], "instances": [{"id": "a"}], "jobUse": [used]})
    assert state.use(state.jobs[0]) == scheduler.Use("a", 1, 0, 300, 20, None, None)
    assert state.use(state.instances[0]) is None
    state.apply({"jobUse": [{"id": "a"}], "instanceUse": [used]})
    assert state.use(state.jobs[0]) is None
    assert state.use(state.instances[0]) is not None


def test_it_has_the_version_of_the_project() -> None:
    version = re.findall("<version>(.*)</version>", (PROJECT / "pom.xml").read_text())[0].replace("-SNAPSHOT", ".dev0")
    assert f'version = "{version}"' in (PACKAGE / "pyproject.toml").read_text()


def test_no_wheel_is_built_without_hashes(tmp_path: Path) -> None:
    for program in ("sha256sum", "shasum"):
        (tmp_path / program).write_text("#!/bin/sh\nexit 127\n")
        (tmp_path / program).chmod(0o755)
    env = os.environ | {"PATH": f"{tmp_path}{os.pathsep}{os.environ['PATH']}"}
    built = subprocess.run([PROJECT / "packaging/scripts/wheel", tmp_path], env=env, capture_output=True, check=False)
    assert built.returncode == 1
    assert b"install sha256sum or shasum" in built.stderr
    assert not list(tmp_path.glob("*.whl"))


@pytest.mark.parametrize("way", ["wheel", "archive", "git"])
def test_it_installs(way: str, tmp_path: Path) -> None:
    repository, target = tmp_path / "repository", tmp_path / "target"
    shutil.copytree(PACKAGE, repository / "client/python")
    pip, offline = (sys.executable, "-m", "pip"), ("--no-index", "--no-deps", "--no-build-isolation", "--no-cache-dir")
    if way == "wheel":
        call(*pip, "wheel", *offline, "--wheel-dir", tmp_path, repository / "client/python")
        source = str(next(tmp_path.glob("ordinal_client-*-py3-none-any.whl")))
    elif way == "archive":
        call(PROJECT / "packaging/scripts/wheel", tmp_path)
        source = str(next(tmp_path.glob("ordinal_client-*-py3-none-any.whl")))
        with ZipFile(source) as wheel:
            assert not any(entry.flag_bits & 8 for entry in wheel.infolist()), "PyPI refuses data descriptors"
            *files, record = wheel.namelist()
            for name in files:
                digest = urlsafe_b64encode(sha256(wheel.read(name)).digest()).decode().rstrip("=")
                assert f"{name},sha256={digest},{len(wheel.read(name))}" in wheel.read(record).decode().split()
    else:
        for command in ("init", "add .", "-c user.name=test -c user.email=test@localhost commit --no-gpg-sign -m test"):
            call("git", "-C", repository, *command.split())
        source = f"git+{repository.as_uri()}#subdirectory=client/python"
    call(*pip, "install", *offline, "--target", target, source)
    subprocess.run([sys.executable, "-c", "import ordinal.scheduler, ordinal.store"], cwd=target, env={}, check=True)
    assert (target / "ordinal/py.typed").exists()
    [info] = target.glob("*.dist-info")
    assert next(info.rglob("LICENSE")).read_text() == (PROJECT / "LICENSE").read_text()
    project, installed = tomllib.loads((PACKAGE / "pyproject.toml").read_text())["project"], Distribution.at(info)
    assert installed.name == "ordinal-client"
    assert (installed.version, installed.requires) == (project["version"], project["dependencies"])

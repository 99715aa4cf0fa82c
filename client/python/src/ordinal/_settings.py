"""The variables that configure a client, from the environment or from a profile."""

import os
import shlex
from collections.abc import Mapping
from pathlib import Path


def variables(profile: str | Path | None) -> Mapping[str, str]:
    """Returns those of a folder of `ordinal node profile create`, or else those of the process. None is blank."""
    if profile is None:
        return {name: value.strip() for name, value in os.environ.items() if value.strip()}
    folder = Path(profile).expanduser()
    if not (folder / "env").is_file():
        raise ValueError(f"{folder} has no file 'env'; name a folder that 'ordinal node profile create' has written")
    found = {}
    for line in (folder / "env").read_text(encoding="utf-8").splitlines():
        if line.startswith("export "):
            name, _, value = shlex.split(line)[1].partition("=")
            found[name] = value.replace("$ordinal_profile", str(folder))
    return found


def split(text: str) -> list[str]:
    """Returns the items of a list with commas."""
    return [item.strip() for item in text.split(",") if item.strip()]

"""Token files and certificates, as editors save them."""

from pathlib import Path

import pytest

from ordinal.store import DeniedError
from ordinal.store._security import token_of


def token_in(file: Path) -> str:
    source = token_of({"ORDINAL_TOKEN_FILE": str(file)})
    assert source
    return source()


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig"])
def test_a_byte_order_mark_is_not_part_of_the_token(tmp_path: Path, encoding: str) -> None:
    (tmp_path / "token").write_text("secret\r\n", encoding)
    assert token_in(tmp_path / "token") == "secret"


@pytest.mark.parametrize("encoding", ["utf-16", "utf-16-be"])
def test_utf_16_is_refused_by_name(tmp_path: Path, encoding: str) -> None:
    (tmp_path / "token").write_text("secret", encoding)
    with pytest.raises(DeniedError, match="UTF-16; save it as text in UTF-8"):
        token_in(tmp_path / "token")

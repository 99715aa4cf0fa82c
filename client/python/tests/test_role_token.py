"""A scheduler that runs as a task sends the token of its role."""

from pathlib import Path

from ordinal.scheduler._managers import Managers

URL = "http://127.0.0.1:7500"


def authorization(variables: dict[str, str]) -> str | None:
    return Managers([URL], variables)._headers(URL, "ListTasks", b"{}").get("Authorization")


def test_each_request_has_the_present_token(tmp_path: Path) -> None:
    file = tmp_path / "token"
    variables = dict.fromkeys(["AWS_WEB_IDENTITY_TOKEN_FILE", "ORDINAL_ROLE_TOKEN_FILE"], str(file))
    managers = Managers([URL], variables)
    for token in ("first", "renewed"):
        file.write_text(token)
        assert managers._headers(URL, "ListTasks", b"{}")["Authorization"] == f"Bearer {token}"


def test_a_token_of_another_issuer_is_not_sent() -> None:
    assert authorization({"ORDINAL_TOKEN_FILE": "sso"}) is None
    assert authorization({"AWS_WEB_IDENTITY_TOKEN_FILE": "amazon"}) is None

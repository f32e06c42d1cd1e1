"""What is added to a request, and to which addresses it may go."""

import posixpath
from collections.abc import Mapping, MutableMapping, Sequence
from dataclasses import dataclass, field
from typing import Any
from urllib.parse import unquote, unquote_plus, urlencode, urlsplit

from ._errors import GrantdError
from ._secret import Secret
from .models import Token

BASE_URL_HEADER = "Grantd-Base-Url"
"""Tells the proxy the origin of a request's URL. It is wrong for a redirect, whose URL the proxy has written."""


@dataclass(frozen=True)
class Credential:
    """The headers and query parameters that authorize requests below some base URLs."""

    bases: Sequence[str]
    headers: Mapping[str, Secret]
    query: Mapping[str, Secret] = field(default_factory=dict)
    default_headers: Mapping[str, str] = field(default_factory=dict)
    default_query: Mapping[str, str] = field(default_factory=dict)

    @classmethod
    def of(cls, token: Token, more_bases: Sequence[str] = ()) -> Credential:
        """Return the credential of a token, or raise if only grantd's proxy can use the token."""
        attach = token.details.attach
        if attach is None:
            raise GrantdError(
                "proxy_only",
                f"only grantd can add this credential to a request ({token.details.proxy_only}); "
                "pass proxy=True, or send the request to the account's proxy_url",
            )
        bases = base_urls(token, more_bases)
        return cls(bases, attach.headers, attach.query, attach.default_headers, attach.default_query)

    def covers(self, url: str) -> bool:
        """Report whether the credential may be sent to a URL."""
        return any(is_below(url, base) for base in self.bases)

    def apply(self, url: str, headers: MutableMapping[str, Any]) -> str:
        """Add the credential to the headers of a request, and return the request's new URL."""
        for name, value in self.default_headers.items():
            headers.setdefault(name, value)
        for name, secret in self.headers.items():
            headers[name] = secret.reveal()
        if not self.query and not self.default_query:
            return url
        parts = urlsplit(url)
        # The caller's own parameters keep their encoding.
        kept = [pair for pair in parts.query.split("&") if pair and _name(pair) not in self.query]
        added = {name: value for name, value in self.default_query.items() if name not in map(_name, kept)}
        added |= {name: secret.reveal() for name, secret in self.query.items()}
        return parts._replace(query="&".join(filter(None, [*kept, urlencode(added)]))).geturl()

    def redact(self, url: str) -> str:
        """Return a URL without the credential's query parameters, so that it can be printed."""
        parts = urlsplit(url)
        pairs = parts.query.split("&")
        kept = [pair for pair in pairs if self.query.get(_name(pair)) != Secret(unquote_plus(pair.partition("=")[2]))]
        return url if kept == pairs else parts._replace(query="&".join(kept)).geturl()

    def is_in(self, headers: Mapping[str, object]) -> bool:
        """Report whether a request's headers still have the credential, which a redirect can remove."""
        return all(headers.get(name) == secret.reveal() for name, secret in self.headers.items())


def base_urls(token: Token, more: Sequence[str] = ()) -> list[str]:
    """Return the base URLs of the account's API, followed by those that the caller has added."""
    if isinstance(more, str):
        raise TypeError("base_urls must be a list of URLs")
    bases = [*token.details.api_base_urls, *more]
    if not bases:
        raise GrantdError(
            "no_api_base_url",
            "grantd does not know the address of this account's API; "
            "set api_base_url for the integration, or pass base_urls",
        )
    return bases


def api_url(token: Token, path: str, more: Sequence[str] = ()) -> str:
    """Return the URL of a path below the account's API, or raise if each organisation has its own base URL.

    Such URLs differ in a fact that has several values. A token does not say which one an organisation has.
    """
    bases = base_urls(token, more)
    for fact in token.details.facts.values():
        values = fact.split(",")
        variants = {bases[0].replace(own, other) for own in values if own and own in bases[0] for other in values}
        if len(known := sorted(variants.intersection(bases))) > 1:
            raise GrantdError(
                "no_api_base_url",
                "the account's organisations have different base URLs; "
                f"use the proxy, or a whole URL below one of: {', '.join(known)}",
            )
    return join(bases[0], path)


def require_access_token(token: Token, library: str) -> str:
    """Return the access token for a library that takes no other kind of credential."""
    if not token.access_token:
        raise GrantdError(
            "wrong_credential", f"{library} needs an access token, but the account has the type {token.type}"
        )
    return token.access_token.reveal()


def join(base: str, path: str) -> str:
    """Return the URL of a path below a base URL."""
    return f"{base.partition('?')[0].rstrip('/')}/{path.lstrip('/')}"


def rest_of(url: str, bases: Sequence[str]) -> str | None:
    """Return the path and the query that follow one of the base URLs, or None if the URL is below none."""
    for base in bases:
        if is_below(url, base):
            parts = urlsplit(url)
            # Segments are counted, because libraries change how a path is encoded.
            segments = parts.path.split("/")[urlsplit(base).path.rstrip("/").count("/") + 1 :]
            return "/".join(["", *segments]) + (f"?{parts.query}" if parts.query else "")
    return None


def moved(url: str, before: Sequence[str], after: Sequence[str]) -> str:
    """Return where a request belongs after a refresh, which can replace base URLs. They keep their places."""
    if len(before) != len(after):
        return url
    for old, new in zip(before, after, strict=True):
        if (rest := rest_of(url, [old])) is not None:
            return url if old in after else new.partition("?")[0].rstrip("/") + rest
    return url


def is_below(url: str, base: str) -> bool:
    """Report whether a URL has the origin of a base URL, and a path that continues the base's."""
    try:
        (origin, path), (base_origin, base_path) = _locate(url), _locate(base)
    except ValueError:
        return False
    return origin == base_origin and path.startswith(base_path)


def _locate(url: str) -> tuple[tuple[str, str | None, int], str]:
    """Return the origin of a URL, and its path as a server reads it, with a slash at the end."""
    parts = urlsplit(url)
    if "\\" in parts.netloc:
        raise ValueError("HTTP libraries disagree about the host of such a URL")
    path = posixpath.normpath("/" + unquote(parts.path).replace("\\", "/").lstrip("/"))
    port = parts.port or (443 if parts.scheme == "https" else 80)
    return (parts.scheme, parts.hostname, port), path.rstrip("/") + "/"


def _name(pair: str) -> str:
    return unquote_plus(pair.partition("=")[0])

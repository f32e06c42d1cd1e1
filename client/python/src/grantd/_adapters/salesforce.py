"""The adapter for simple-salesforce, which renews only the sessions of its own logins."""

import html
import re
from http import HTTPStatus
from typing import Any, Self

from requests import PreparedRequest, Response, Session

from .._credential import base_urls, is_below, moved, require_access_token
from .._errors import GrantdError
from .._tokens import TokenCache
from ..models import Token
from .requests import TokenAuth

_BULK_HEADER = "X-SFDC-Session"
# The Metadata API takes the token in the body, and refuses it with a SOAP fault.
_SOAP_SESSION = re.compile(r"(?<=<met:sessionId>)[^<]*")
_SOAP_REFUSAL = re.compile(rb"<faultcode>(\w+:)?INVALID_SESSION_ID<")


def arguments(tokens: TokenCache) -> dict[str, Any]:
    """Return the keyword arguments of simple_salesforce.Salesforce."""
    token = tokens.get().wait()
    instance_url = base_urls(token)[0]
    session = Session()
    session.auth = _Auth(tokens, instance_url)
    session_id = _SessionId(require_access_token(token, "simple-salesforce"))
    session_id.tokens, session_id.instance_url = tokens, instance_url
    return {"instance_url": instance_url, "session_id": session_id, "session": session}


class _SessionId(str):
    """The first token, which `_Auth` replaces in each request.

    Some calls of the Metadata API go through zeep, which has its own session. It copies this object for each
    call, and sends what `str` returns.
    """

    __slots__ = ("instance_url", "tokens")
    instance_url: str
    tokens: TokenCache

    def __repr__(self) -> str:
        return "[redacted]"

    def __str__(self) -> str:
        token = self.tokens.get().wait()
        if self.instance_url not in base_urls(token):
            raise GrantdError("no_api_base_url", f"the account is no longer at {self.instance_url}; make a new client")
        return require_access_token(token, "simple-salesforce")

    def __format__(self, spec: str) -> str:
        return format(super().__str__(), spec)  # The library formats only what `_Auth` sends.

    def __deepcopy__(self, _: object) -> Self:
        return self


class _Auth(TokenAuth):
    def __init__(self, tokens: TokenCache, instance_url: str) -> None:
        super().__init__(tokens, ())
        self._instance_url = instance_url

    def __call__(self, request: PreparedRequest) -> PreparedRequest:
        # These have the first token. They return, with the present one, if the URL may have them.
        request.headers.pop("Authorization", None)
        self.detach(request)
        return super().__call__(request)

    def address(self, token: Token, url: str) -> str:
        # simple-salesforce writes https:// before any instance, but a fake in a test may lack TLS.
        plain = url.replace("https://", "http://", 1)
        if is_below(plain, self._instance_url):
            url = plain
        # The library keeps its first instance, also after the org has moved.
        return moved(url, [self._instance_url], base_urls(token)[:1])

    def attach(self, token: Token, request: PreparedRequest) -> None:
        super().attach(token, request)
        if request.path_url.startswith("/services/async/"):  # Bulk API 1.0 has its own header.
            request.headers[_BULK_HEADER] = token.access_token.reveal()
        _put_into_soap(request, token.access_token.reveal())

    def detach(self, request: PreparedRequest) -> None:
        request.headers.pop(_BULK_HEADER, None)
        _put_into_soap(request, "")

    def refuses(self, response: Response) -> bool:
        is_fault = response.status_code == HTTPStatus.INTERNAL_SERVER_ERROR and "SOAPAction" in response.request.headers
        return is_fault and bool(_SOAP_REFUSAL.search(response.content))


def _put_into_soap(request: PreparedRequest, session_id: str) -> None:
    if "SOAPAction" in request.headers and isinstance(request.body, str):
        request.body = _SOAP_SESSION.sub(lambda _: html.escape(session_id), request.body, count=1)
        request.prepare_content_length(request.body)

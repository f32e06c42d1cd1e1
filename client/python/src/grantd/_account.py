"""One account: its token, and its adapters for the vendors' SDKs."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING, Any, Literal, Unpack
from urllib.parse import quote

from . import _credential
from ._codec import decode, encode_arguments
from ._duration import Duration, optional_seconds
from ._evidence import changed
from ._narrow import narrow_query
from ._nodes import Nodes
from ._proxy import Route
from ._tokens import NarrowCache, TokenCache
from .models import AccountChange, AccountInfo, Exchange, Exchanged, Token

# A vendor's package is imported only when its adapter is used. The annotations of this module
# are strings, so that inspect.signature works without these packages.
if TYPE_CHECKING:
    import boto3
    import github.Auth
    import google.auth.credentials
    import httpx
    import requests.auth
    from msgraph.graph_request_adapter import GraphRequestAdapter
    from slack_sdk import WebClient


def account_path(name: str, prefix: str = "/v1/accounts") -> str:
    """Return the path of the account named `tenant/id`."""
    parts = name.split("/")
    if len(parts) != 2 or not all(part.strip(".") for part in parts):
        raise ValueError(f"the account {name!r} is not of the form tenant/id")
    return f"{prefix}/{quote(name, safe='/:@+=')}"


class Account:
    """One customer's connection to a provider. Get it from `Grantd.account` or `Grantd.find`.

    The adapters add the account's credential to the requests of a library. When the provider
    refuses an access token, they report that once, and repeat the request with the new token.
    """

    def __init__(self, name: str, nodes: Nodes, tokens: TokenCache) -> None:
        self.name = name
        """The account's name, as `tenant/id`."""
        self._nodes = nodes
        self._tokens = tokens

    def __repr__(self) -> str:
        return f"Account({self.name!r})"

    def narrow(
        self,
        *,
        resource: str | None = None,
        scopes: Sequence[str] | None = None,
        repositories: Sequence[str] | None = None,
    ) -> Account:
        """Return this account with a narrow token in place of its default token, without a request.

        Calls with the same arguments share one cached token. The result cannot use the proxy, or be
        narrowed again.

        Args:
            resource: What the token is for, such as https://contoso.sharepoint.com.
            scopes: Fewer scopes, or the permissions of a GitHub installation, such as contents:read.
            repositories: Repositories of a GitHub installation, without their owner.
        """
        if isinstance(self._tokens, NarrowCache):
            raise TypeError("the account is already narrowed; name all limits in one call")
        return Account(self.name, self._nodes, self._tokens.narrow(narrow_query(resource, scopes, repositories)))

    def token(self, *, min_ttl: Duration | None = None, timeout: Duration | None = None) -> Token:
        """Return a valid token, usually from the cache.

        It lasts for `min_ttl` if the provider's lifetimes allow that. While grantd is down or
        slow, the cached token is returned until it expires. `timeout` limits the whole wait.
        """
        wanted = optional_seconds(min_ttl)
        return self._tokens.cached(wanted) or self._tokens.get(wanted).within(optional_seconds(timeout)).wait()

    def refused(self, token: Token, *, timeout: Duration | None = None) -> Token:
        """Report that the provider has refused a token, and return the next one.

        Any number of callers with the same token cause one refresh.
        """
        return self._tokens.refused(token).within(optional_seconds(timeout)).wait()

    def clear_cache(self) -> None:
        """Drop all tokens that the client has cached for this account.

        Call it when you learn of a change in another way than through this client, such as from a webhook.
        """
        self._tokens.apply(changed(self.name))

    def info(self) -> AccountInfo:
        """Ask grantd for the account's state, holder, organisations, scopes and facts."""
        return decode(AccountInfo, self._nodes.call("GET", account_path(self.name)))

    def describe(self) -> AccountInfo:
        """Have grantd ask the provider again for the account's holder and organisations."""
        return decode(AccountInfo, self._nodes.call("POST", f"{account_path(self.name)}/describe", repeatable=True))

    def exchange(self, **request: Unpack[Exchange]) -> Exchanged:
        """Connect the account with an authorization code or a short-lived token that you have obtained yourself.

        If the error's code is `exchange_failed`, you need a new one.
        """
        # With `reconnect`, a second request could undo a disconnect that came in between.
        repeatable = not request.get("reconnect")
        path = f"{account_path(self.name)}/exchange"
        return decode(Exchanged, self._nodes.call("POST", path, body=encode_arguments(request), repeatable=repeatable))

    def update(self, **change: Unpack[AccountChange]) -> AccountInfo:
        """Change the account's display name or its labels, or give a shared account to a user."""
        answer = self._nodes.call("PATCH", account_path(self.name), body=encode_arguments(change), repeatable=True)
        return decode(AccountInfo, answer)

    def disconnect(self, *, revoke: Literal["auto", "always", "never"] | None = None) -> AccountInfo:
        """Destroy the tokens. By default, grantd revokes the grant unless another account holds it."""
        answer = self._nodes.call("DELETE", account_path(self.name), query={"revoke": revoke})
        return decode(AccountInfo, answer)

    def api_url(self, path: str = "") -> str:
        """Return the URL of a path below the account's API, whose host can differ among customers."""
        return _credential.api_url(self.token(), path)

    @property
    def proxy_url(self) -> str:
        """The address of the account's API at grantd's proxy, which takes a grantd API key."""
        return self._nodes.addr + self._proxy_path()

    def requests_auth(
        self, *, base_urls: Sequence[str] = (), proxy: bool = False, rate_limit_wait: Duration | None = None
    ) -> requests.auth.AuthBase:
        """Return the `auth` for a request or a session of requests.

        Args:
            base_urls: Further addresses that get the credential, besides those that grantd knows.
            proxy: Send the requests through grantd's proxy, so that this process never has the token.
            rate_limit_wait: With `proxy`, the longest time for which grantd waits out the API's rate limit and
                repeats a refused request. It is added to the request's read timeout.
        """
        from ._adapters.requests import ProxyAuth, TokenAuth

        route = self._router(proxy=proxy, rate_limit_wait=rate_limit_wait)
        return ProxyAuth(route) if route else TokenAuth(self._tokens, base_urls)

    def httpx_auth(
        self, *, base_urls: Sequence[str] = (), proxy: bool = False, rate_limit_wait: Duration | None = None
    ) -> httpx.Auth:
        """Return the `auth` for a Client or an AsyncClient of httpx. See `requests_auth`."""
        from ._adapters.httpx import ProxyAuth, TokenAuth

        route = self._router(proxy=proxy, rate_limit_wait=rate_limit_wait)
        return ProxyAuth(route) if route else TokenAuth(self._tokens, base_urls)

    def google_credentials(self, *, base_urls: Sequence[str] = ()) -> google.auth.credentials.Credentials:
        """Return the `credentials` for google-auth and the libraries that build on it."""
        from ._adapters.google import Credentials

        return Credentials(self._tokens, base_urls)

    def graph_adapter(self) -> GraphRequestAdapter:
        """Return the `request_adapter` for a GraphServiceClient of msgraph-sdk."""
        from ._adapters.graph import request_adapter

        return request_adapter(self._tokens)

    def github_auth(self) -> github.Auth.Auth:
        """Return the `auth` for PyGithub: `Github(auth=account.github_auth())`."""
        from ._adapters.github import Auth

        return Auth(self._tokens)

    def salesforce(self) -> dict[str, Any]:
        """Return the arguments of simple-salesforce's client: `Salesforce(**account.salesforce())`."""
        from ._adapters.salesforce import arguments

        return arguments(self._tokens)

    def slack[Client: WebClient](self, client: Client) -> Client:
        """Make a WebClient of slack_sdk use this account, and return it."""
        from ._adapters.slack import authorize

        return authorize(client, self._tokens)

    def boto3_session(self, *, region_name: str | None = None) -> boto3.Session:
        """Return a session of boto3 that signs with the account's role, and with nothing else."""
        from ._adapters.boto3 import session

        return session(self._tokens, region_name)

    def _router(self, *, proxy: bool, rate_limit_wait: Duration | None) -> Callable[[], Route] | None:
        """Return what makes the route of each request, or None without the proxy."""
        wait = optional_seconds(rate_limit_wait) or 0
        if wait and not proxy:
            raise ValueError("only grantd's proxy waits for a rate limit, so rate_limit_wait needs proxy=True")
        return (lambda: Route(self._nodes, self._proxy_path(), wait)) if proxy else None

    def _proxy_path(self) -> str:
        if isinstance(self._tokens, NarrowCache):
            raise TypeError("the proxy chooses the token itself; use it without narrow(), and limit the grantd API key")
        return account_path(self.name, "/v1/proxy")

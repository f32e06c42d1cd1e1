"""The client for asyncio. It has no logic of its own: it awaits what the client for threads does."""

import functools
import itertools
import ssl
from collections.abc import AsyncIterator, Callable, Coroutine, Sequence
from concurrent.futures import Future
from typing import Any, Concatenate, Self, Unpack

from . import _credential
from ._account import Account
from ._background import Pending, Workers
from ._client import Grantd
from ._duration import Duration, optional_seconds
from ._events import Change, Feed, StreamEvent
from ._secret import Secret
from .models import AccountFilter, AccountInfo, EventFilter, Token

# How many accounts of a list come from the background thread at a time.
_BATCH = 100


def _awaited[**P, T](method: Callable[Concatenate[Any, P], T]) -> Callable[Concatenate[Any, P], Coroutine[Any, Any, T]]:
    """Turn a method of `self.sync` that blocks into a coroutine with the same parameters."""

    @functools.wraps(method)
    async def call(self: AsyncGrantd | AsyncAccount, /, *args: P.args, **kwargs: P.kwargs) -> T:
        give_up = self.sync._nodes.impatience()
        return await Pending(self._workers.run(lambda: method(self.sync, *args, **kwargs)), give_up)

    return call


def _direct[**P, T](method: Callable[Concatenate[Any, P], T]) -> Callable[Concatenate[Any, P], T]:
    """Pass on a method of `self.sync` that never blocks."""

    @functools.wraps(method)
    def call(self: AsyncGrantd | AsyncAccount, /, *args: P.args, **kwargs: P.kwargs) -> T:
        return method(self.sync, *args, **kwargs)

    return call


class AsyncGrantd:
    """Grantd for asyncio, with the same arguments and methods. It is not tied to one event loop."""

    def __init__(
        self,
        addr: str | Sequence[str] | None = None,
        key: str | Secret | None = None,
        *,
        timeout: Duration = 30,
        min_ttl: Duration = 30,
        max_age: Duration = 300,
        ssl_context: ssl.SSLContext | None = None,
    ) -> None:
        self.sync = Grantd(addr, key, timeout=timeout, min_ttl=min_ttl, max_age=max_age, ssl_context=ssl_context)
        """The client for threads, which shares this client's tokens and connections."""
        self._workers = self.sync._workers

    def __repr__(self) -> str:
        return f"Async{self.sync!r}"

    def account(self, name: str) -> AsyncAccount:
        """Return the account named `tenant/id`, without a request. A name has one cached token."""
        return AsyncAccount(self.sync.account(name), self._workers)

    async def find(self, *, integration: str, tenant: str | None = None, user: str | None = None) -> AsyncAccount:
        """Return the one account that a tenant, or one of its users, has at an integration."""
        account = await _awaited(Grantd.find)(self, integration=integration, tenant=tenant, user=user)
        return AsyncAccount(account, self._workers)

    async def accounts(self, **filters: Unpack[AccountFilter]) -> AsyncIterator[AccountInfo]:
        """Iterate over the accounts, in order of tenant and id. Pages are fetched as needed."""
        accounts = self.sync.accounts(**filters)
        while batch := await Pending(self._workers.run(lambda: list(itertools.islice(accounts, _BATCH)))):
            for account in batch:
                yield account

    link = _awaited(Grantd.link)
    confirm_link = _awaited(Grantd.confirm_link)
    link_result = _awaited(Grantd.link_result)
    install = _awaited(Grantd.install)
    session = _awaited(Grantd.session)
    mint_key = _awaited(Grantd.mint_key)
    mcp = _direct(Grantd.mcp)
    revoked = _awaited(Grantd.revoked)
    verify_provider_webhook = _awaited(Grantd.verify_provider_webhook)
    request = _awaited(Grantd.request)
    close = _direct(Grantd.close)

    def follow(
        self, *, tenant: str | None = None, user: str | None = None, integration: str | None = None
    ) -> AsyncFeed[Change]:
        """Iterate over the state of each account, and then over each change. See `Grantd.follow`."""
        return AsyncFeed(self.sync.follow(tenant=tenant, user=user, integration=integration))

    def events(self, **filters: Unpack[EventFilter]) -> AsyncFeed[StreamEvent]:
        """Iterate over the events after a position. See `Grantd.events`."""
        return AsyncFeed(self.sync.events(**filters))

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *_: object) -> None:
        self.close()


class AsyncAccount:
    """Account for asyncio. Get it from `AsyncGrantd.account` or `AsyncGrantd.find`."""

    def __init__(self, account: Account, workers: Workers) -> None:
        self.name = account.name
        """The account's name, as `tenant/id`."""
        self.sync = account
        """The account for threads, which has the adapters for SDKs that block."""
        self._tokens = account._tokens
        self._workers = workers

    def __repr__(self) -> str:
        return f"Async{self.sync!r}"

    def narrow(
        self,
        *,
        resource: str | None = None,
        scopes: Sequence[str] | None = None,
        repositories: Sequence[str] | None = None,
    ) -> AsyncAccount:
        """Return this account with a narrow token in place of its default token. See `Account.narrow`."""
        account = self.sync.narrow(resource=resource, scopes=scopes, repositories=repositories)
        return AsyncAccount(account, self._workers)

    async def token(self, *, min_ttl: Duration | None = None, timeout: Duration | None = None) -> Token:
        """Return a valid token, usually from the cache. See `Account.token`."""
        wanted = optional_seconds(min_ttl)
        return self._tokens.cached(wanted) or await self._tokens.get(wanted).within(optional_seconds(timeout))

    async def refused(self, token: Token, *, timeout: Duration | None = None) -> Token:
        """Report that the provider has refused a token, and return the next one."""
        return await self._tokens.refused(token).within(optional_seconds(timeout))

    async def api_url(self, path: str = "") -> str:
        """Return the URL of a path below the account's API, whose host can differ among customers."""
        return _credential.api_url(await self.token(), path)

    @property
    def proxy_url(self) -> str:
        """The address of the account's API at grantd's proxy, which takes a grantd API key."""
        return self.sync.proxy_url

    clear_cache = _direct(Account.clear_cache)
    info = _awaited(Account.info)
    describe = _awaited(Account.describe)
    exchange = _awaited(Account.exchange)
    update = _awaited(Account.update)
    disconnect = _awaited(Account.disconnect)
    httpx_auth = _direct(Account.httpx_auth)
    graph_adapter = _direct(Account.graph_adapter)


class AsyncFeed[T]:
    """An endless asynchronous iterator. A wait that is cancelled loses no item."""

    def __init__(self, feed: Feed[T]) -> None:
        self._feed = feed
        # A feed waits for long, so it must not take one of the client's threads.
        self._workers = Workers(1)
        self._next: Future[T | None] | None = None

    def __aiter__(self) -> Self:
        return self

    async def __anext__(self) -> T:
        if self._next is None:
            feed = self._feed  # The thread holds no reference to self, so that __del__ can stop it.
            self._next = self._workers.share("next", lambda: next(feed, None))
        item = await Pending(self._next)
        self._next = None
        if item is None:
            raise StopAsyncIteration
        return item

    def close(self) -> None:
        """End the iteration, and close the connection."""
        self._feed.close()

    def __del__(self) -> None:
        self.close()

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *_: object) -> None:
        self.close()

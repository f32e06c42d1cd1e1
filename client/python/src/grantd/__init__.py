"""The Python client of grantd, which keeps your customers' OAuth tokens fresh.

    from grantd import Grantd

    account = Grantd().account("acme/crm")
    requests.get(url, auth=account.requests_auth())

Start with Grantd or AsyncGrantd. The module `grantd.models` has the types of their answers, and
`grantd.testing` starts a node for your tests.
"""

from ._account import Account
from ._async import AsyncAccount, AsyncFeed, AsyncGrantd
from ._client import Grantd, McpServer
from ._duration import Duration
from ._errors import GrantdError, NeedsReauthError, WebhookError
from ._events import Change, Feed, StreamEvent
from ._narrowing import is_event
from ._secret import Secret
from ._webhooks import WebhookEvent, verify_webhook
from ._wrapped import code_of, find_error, is_needs_reauth
from .models import EventType, Token

__all__ = [
    "Account",
    "AsyncAccount",
    "AsyncFeed",
    "AsyncGrantd",
    "Change",
    "Duration",
    "EventType",
    "Feed",
    "Grantd",
    "GrantdError",
    "McpServer",
    "NeedsReauthError",
    "Secret",
    "StreamEvent",
    "Token",
    "WebhookError",
    "WebhookEvent",
    "code_of",
    "find_error",
    "is_event",
    "is_needs_reauth",
    "verify_webhook",
]

"""Reads the beginning of a streamed response of requests without consuming it."""

import contextlib
import io
from collections.abc import Buffer, Generator

from requests import Response
from urllib3 import HTTPResponse
from urllib3.exceptions import DecodeError, HTTPError

from .._refusals import MAX_BODY

_CHUNK = 64 << 10


def peek(response: Response) -> bytes:
    """Return the beginning of a body, which the caller can still read or stream whole."""
    raw = response.raw
    if not isinstance(raw, HTTPResponse) or raw.closed:  # Another adapter has made the response, or has read it.
        return response.content
    body = _Body(raw)
    head = body.peek()
    response.raw = _Peeked(
        io.BufferedReader(body, _CHUNK),
        raw.headers,
        raw.status,
        version=raw.version,
        reason=raw.reason,
        retries=raw.retries,
        request_url=raw.geturl(),
        original_response=raw._original_response,  # requests takes the session's cookies from it.
        preload_content=False,
        decode_content=False,
        enforce_content_length=False,  # `raw` does that.
    )
    encoding = {"Content-Encoding": raw.headers.get("Content-Encoding", "")}
    with contextlib.suppress(DecodeError):
        return HTTPResponse(io.BytesIO(head), encoding, preload_content=False).read(MAX_BODY, decode_content=True)
    return b""


class _Body(io.RawIOBase):
    """The undecoded body of a response. If it breaks off during `peek`, its reader gets the error at that place."""

    def __init__(self, raw: HTTPResponse) -> None:
        self._raw, self._rest = raw, raw.stream(MAX_BODY, decode_content=False)
        self._unread = b""
        self._error: HTTPError | None = None

    def peek(self) -> bytes:
        try:
            while len(self._unread) < MAX_BODY and (chunk := next(self._rest, b"")):
                self._unread += chunk
        except HTTPError as error:
            self._error = error
        return self._unread

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Buffer, /) -> int:
        if self._error and not self._unread:
            raise self._error
        view, data = memoryview(buffer), self._unread or next(self._rest, b"")
        size = min(len(view), len(data))
        view[:size], self._unread = data[:size], data[size:]
        return size

    def close(self) -> None:
        self._raw.close()
        self._raw.release_conn()
        super().close()


class _Peeked(HTTPResponse):
    def stream(self, amt: int | None = _CHUNK, decode_content: bool | None = None) -> Generator[bytes]:  # noqa: FBT001
        """Yield what has arrived. urllib3 does so only while it reads the chunks from a socket itself."""
        read = getattr(self, "read1", self.read)  # urllib3 has read1 since 2.2.
        while data := read(amt, decode_content):
            yield data

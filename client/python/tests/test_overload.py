"""When the client asks an overloaded grantd again."""

import random

import pytest
from fakes import DEADLINE, Answer, in_turn, problem, token_answer

from grantd import Grantd, GrantdError

OVERLOADED = Answer({"code": "overloaded", "cause": "overloaded", "detail": "busy"}, 503, {"Retry-After": 20})


@pytest.mark.parametrize("case", [(0, 600, 20), (0.75, 600, 35), (0.75, 28, 23)])
def test_the_renewals_of_cached_tokens_are_spread(serve, clock, monkeypatch, case):
    chance, remaining, pause = case
    monkeypatch.setattr(random, "random", lambda: chance)
    server = serve(in_turn(token_answer(1), OVERLOADED, token_answer(2)))
    account = Grantd(server.url, "key", timeout=DEADLINE).account("t/a")
    for seconds, generation in ((0, 1), (3600 - remaining, 1), (pause - 0.1, 1), (0.2, 2)):
        clock.now += seconds
        assert account.token().generation == generation


def test_callers_without_a_token_are_spread_and_none_is_refused_after_retry_after(serve, clock, monkeypatch):
    server = serve(in_turn(OVERLOADED, token_answer()))
    account = Grantd(server.url, "key", timeout=DEADLINE).account("t/a")
    for chance, retry_after, seconds in ((0.75, 35, 19.9), (0, 20, 0.2)):
        monkeypatch.setattr(random, "random", lambda chance=chance: chance)
        with pytest.raises(GrantdError, match="overloaded") as raised:
            account.token()
        assert raised.value.retry_after == retry_after
        clock.now += seconds
    assert account.token().generation == 1


def test_event_streams_are_spread(serve, monkeypatch, caplog):
    monkeypatch.setattr(random, "random", lambda: 0.2)
    server = serve(in_turn(problem(503, "overloaded", **{"Retry-After": 1}), problem(403, "forbidden")))
    with pytest.raises(GrantdError, match="forbidden"):
        list(Grantd(server.url, "key", timeout=DEADLINE).events())
    assert "again in 1.2 seconds" in caplog.text


def test_a_smaller_min_ttl_is_requested_at_once(serve):
    account = Grantd(serve(in_turn(OVERLOADED, token_answer())).url, "key", timeout=DEADLINE).account("t/a")
    with pytest.raises(GrantdError, match="overloaded"):
        account.token(min_ttl="10m")
    assert account.token().generation == 1

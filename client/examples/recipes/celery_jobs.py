"""celery_jobs.py: Celery tasks that wait while their account does not work."""

import contextlib
import os
import threading
import uuid
from collections import deque
from collections.abc import Iterator

from celery import Celery, Task, signals
from celery.exceptions import Ignore
from kombu.utils import json
from redis import Redis

from grantd import Account, Grantd, GrantdError, code_of, find_error

HALTING = {"needs_reauth", "disconnected"}
WAITING = "waiting-for-account:"

grantd = Grantd(timeout=10)
redis = Redis.from_url(os.environ["REDIS_URL"], decode_responses=True, socket_timeout=30)
app = Celery(broker=os.environ["REDIS_URL"])
app.conf.update(
    task_acks_late=True,  # With these two, the task of a killed worker runs again.
    task_reject_on_worker_lost=True,
    beat_schedule={"resume": {"task": "resume", "schedule": 10, "options": {"expires": 600}}},
)


@contextlib.contextmanager
def account_for(task: Task, name: str, *, recurring: bool = False) -> Iterator[Account]:
    """Yield an account. If it does not work, store the task with its id and its count of retries."""
    if state_of(name) not in HALTING:
        try:
            yield grantd.account(name)
            return
        except Exception as error:
            ours = find_error(error)
            must_wait = code_of(error) in HALTING or (ours and ours.temporary)
            if not must_wait and state_of(name) not in {*HALTING, None}:
                raise
    signature = task.signature_from_request(retries=task.request.retries)
    # All runs of a recurring task share one field, so only the last of them waits.
    field = json.dumps([name, task.name, signature.args, signature.kwargs]) if recurring else uuid.uuid4().hex
    redis.hset(WAITING + name, field, json.dumps(signature))
    raise Ignore


def state_of(name: str) -> str | None:
    """Read the account, which also updates the cache. Return None while grantd is down."""
    try:
        return grantd.account(name).info().state
    except GrantdError as error:
        return None if error.temporary else error.code


@app.task(name="resume")
def resume() -> None:
    """Queue the stored tasks of active accounts, and those of deleted accounts, which then fail."""
    for key in redis.scan_iter(f"{WAITING}*", count=1000):
        state = state_of(key.removeprefix(WAITING))
        if state not in {"active", "not_found"}:
            continue
        for field, signature in redis.hscan_iter(key):
            # The claim keeps two runs apart. If this one dies, the claim expires and the task is still stored.
            if redis.set(f"resuming:{field}", 1, nx=True, ex=30):
                app.signature(json.loads(signature)).apply_async()
                redis.hdel(key, field)


@signals.worker_process_init.connect
def follow_accounts(**_: object) -> None:
    """Let a disconnect also reach a task that is running."""
    threading.Thread(target=lambda: deque(grantd.follow(), maxlen=0), daemon=True).start()

"""A worker with the recipe for Celery. With "produce", it adds a task for each line "ACCOUNT ID" instead.

The task with the id "recurring" has three runs.
"""

import sys
from http import HTTPStatus

import requests
from celery import Task
from celery_jobs import account_for, app

app.conf.beat_schedule["resume"]["schedule"] = 0.5
app.conf.beat_scheduler = "celery.beat:Scheduler"  # It writes no file.
app.conf.broker_transport_options = {"visibility_timeout": 0.1, "unacked_mutex_expire": 1}
app.conf.worker_proc_alive_timeout = 60


@app.task(name="sync", bind=True, autoretry_for=(Exception,), max_retries=1, default_retry_delay=0)
def sync(task: Task, name: str) -> None:
    """Call the API for as long as it has a further page."""
    with account_for(task, name, recurring=task.request.id == "recurring") as account:
        while True:
            url = account.api_url(f"{task.request.id}?attempt={task.request.retries}")
            answer = requests.get(url, auth=account.requests_auth(), timeout=60)
            answer.raise_for_status()
            if answer.status_code != HTTPStatus.PARTIAL_CONTENT:
                return


if sys.argv[1] == "produce":
    for name, task_id in map(str.split, sys.stdin):
        for _ in range(3 if task_id == "recurring" else 1):
            sync.apply_async([name], task_id=task_id)
else:
    app.worker_main(
        ["worker", "--beat", "--concurrency=1", "--without-gossip", "--without-mingle", "--without-heartbeat"]
    )

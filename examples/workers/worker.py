"""Completes the pay-out jobs of examples/expense over REST: python3 worker.py"""
import json
from urllib.error import HTTPError
from urllib.request import Request, urlopen


def post(path, body):
    request = Request(f"http://localhost:8080/v2/{path}", json.dumps(body).encode(), {"content-type": "application/json"})
    with urlopen(request, timeout=60) as response:
        return response.read()


while True:
    # Waits up to ten seconds for a job.
    activated = post("jobs/activation", {"type": "pay-out", "timeout": 60_000, "maxJobsToActivate": 1})
    for job in json.loads(activated)["jobs"]:
        print("Paying", job["variables"].get("amount"), "EUR")
        try:
            post(f"jobs/{job['jobKey']}/completion", {"variables": {"paid": True}})
        except HTTPError as error:  # For example, the instance was canceled in the meantime.
            print(error.read().decode())

"""Gives each service an owner.

The bug is a lost update: against `update out of sequence`, it fetches a fresh version, but sends the old spec.
"""

import sys

import docker

api = docker.from_env().api
for service in api.services():
    spec = service["Spec"]
    if "owner" not in spec["Labels"]:
        version = api.inspect_service(service["ID"])["Version"] if sys.argv[1] == "buggy" else service["Version"]
        labels = {**spec["Labels"], "owner": "ops"}
        api.update_service(service["ID"], version["Index"], spec["TaskTemplate"], spec["Name"], labels, spec["Mode"])

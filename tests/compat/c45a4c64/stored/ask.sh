#!/bin/sh
# A controller that needs no docker client. It sends one request, which the engine refuses.
"$SWARM_SIM" ctl status
exit 0

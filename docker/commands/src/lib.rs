//! Docker's command lines, read into the commands that the simulator knows.

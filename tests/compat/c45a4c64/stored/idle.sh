#!/bin/sh
# A program for the levels that never gives an order.
while read -r call; do echo '{"orders": []}'; done

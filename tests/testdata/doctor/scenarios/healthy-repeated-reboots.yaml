# Cause: w1 has lost power three times, and is back.
name: healthy-repeated-reboots
cluster: {managers: ["m1", "m2", "m3"], workers: [{name: "w1"}, {name: "w2"}]}
timeline: [{at: "0s", docker: "service create -d --name ag --mode global nginx"}, {at: "1200s", fault: {crash: "w1", for: "60s"}}, {at: "2400s", fault: {crash: "w1", for: "60s"}}, {at: "3600s", fault: {crash: "w1", for: "60s"}}]
until: 4500s

# Runs the shards of a sweep as an indexed job. `swarm-sim sweep SCENARIO --plan FOLDER` has written ten shards to the volume
# `sweep`, and the image contains `swarm-sim`. Kubernetes starts the shards of a lost node again. Shards with a stack or other
# files are readable only by their owner: give the pods that user with `securityContext.runAsUser`.
apiVersion: batch/v1
kind: Job
metadata: { name: sweep }
spec:
  completionMode: Indexed
  completions: 10
  parallelism: 10
  backoffLimitPerIndex: 5
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: sweep
          image: swarm-sim
          command: [sh, -c]
          args: ['swarm-sim sweep --jobs 1 --shard /sweep/shard-$(printf %04d "$JOB_COMPLETION_INDEX").json']
          resources: { requests: { cpu: "1", memory: 256Mi } }
          volumeMounts: [{ name: sweep, mountPath: /sweep }]
      volumes: [{ name: sweep, persistentVolumeClaim: { claimName: sweep } }]

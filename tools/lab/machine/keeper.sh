#!/bin/sh
# The keeper is PID 1 of the lab's PID namespace. It only runs the controller and reaps orphans. When it exits for any
# reason, the kernel kills all processes of the lab, which also removes their network namespaces and mounts.
exec 3<&0
"$@" <&3 3<&- &
controller=$!
exec 3<&-
trap 'kill -TERM "$controller"' TERM INT
while kill -0 "$controller" 2>/dev/null; do
  wait "$controller"
  status=$?
done
exit "$status"

"""The call that places a task. Only `rounds` and `placer` do I/O."""

"""The client of the placer that the store's leader hosts. `link` talks to it, and `functions` has a watch."""

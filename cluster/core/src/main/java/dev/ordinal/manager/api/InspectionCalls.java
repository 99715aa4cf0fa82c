package dev.ordinal.manager.api;

import dev.ordinal.manager.inspect.NamedTasks;
import dev.ordinal.manager.inspect.TaskSelection;

/** The operations behind {@code ordinal cluster}. ECS does not have them. They only read. */
record InspectionCalls(ApiContext site) {
  void addTo(EcsApi api) {
    api.addOwn(NamedTasks.OPERATION, NamedTasks.Query.class, this::namedTasks);
  }

  private NamedTasks namedTasks(NamedTasks.Query asked, ApiRequest request) {
    String name = ApiRequest.given(asked.name(), "name");
    return NamedTasks.of(TaskSelection.of(site.read(request), asked.cluster(), name));
  }
}

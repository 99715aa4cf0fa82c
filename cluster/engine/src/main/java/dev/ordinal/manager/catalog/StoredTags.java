package dev.ordinal.manager.catalog;

import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.Tag;
import java.util.List;

/** The tags of one resource. They have a row of their own, as most readers do not need them. */
@Internal
public record StoredTags(List<Tag> tags) {}

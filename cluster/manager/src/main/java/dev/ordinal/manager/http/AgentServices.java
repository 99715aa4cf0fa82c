package dev.ordinal.manager.http;

import dev.ordinal.manager.agents.AgentChannels;
import dev.ordinal.manager.agents.CallerService;
import java.util.Map;

/**
 * What a manager offers by way of agents.
 *
 * @param channels the services for callers, by the kind of channel
 */
public record AgentServices(AgentChannels agents, Map<String, CallerService> channels) {}

package dev.ordinal.agent.network.plan;

import java.util.SortedMap;
import java.util.TreeMap;

/** Chooses the options of the Docker network that has a machine's subnet. */
public final class BridgeOptions {
  private static final String PREFIX = "com.docker.network.";
  private static final String GATEWAY_MODE = PREFIX + "bridge.gateway_mode_ipv4";

  /** The option with the name of a network's device. */
  public static final String DEVICE = PREFIX + "bridge.name";

  private BridgeOptions() {}

  /**
   * Returns them for a version of the engine.
   *
   * <p>Docker 28 drops packets for containers that arrive on another device. In the nftables mode
   * of Docker 29, no foreign rule can admit them either. The gateway mode {@code nat-unprotected}
   * removes both filters, and the {@link Firewall} takes their place. Docker 27 refuses that mode.
   * See "Port publishing and mapping" and "Docker with nftables" in Docker's manual.
   */
  public static SortedMap<String, String> of(String engineVersion, int mtu) {
    SortedMap<String, String> options = new TreeMap<>();
    options.put(DEVICE, Overlay.BRIDGE);
    options.put(PREFIX + "driver.mtu", Integer.toString(mtu));
    // Docker's masquerade would hide the caller's address from other tasks.
    options.put(PREFIX + "bridge.enable_ip_masquerade", "false");
    if (!engineVersion.matches("(1?\\d|2[0-7])\\..*")) {
      options.put(GATEWAY_MODE, "nat-unprotected");
    }
    return options;
  }
}

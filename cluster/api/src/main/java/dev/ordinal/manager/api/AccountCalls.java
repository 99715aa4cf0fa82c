package dev.ordinal.manager.api;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.model.AccountSetting;
import dev.ordinal.manager.model.EcsException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The operations on account settings. The account is the only principal. */
record AccountCalls(ApiContext site) {
  record Setting(String name, String value, String principalArn, String type) {}

  record One(Setting setting) {}

  record Change(@Nullable String name, @Nullable String value, @Nullable String principalArn) {
    private String valueOf(AccountSetting setting) {
      return setting.checked(ApiRequest.given(value, "value"));
    }
  }

  One put(Change asked, ApiRequest request) {
    AccountSetting setting = named(asked);
    String value = asked.valueOf(setting);
    site.store()
        .update(draft ->
            draft.put(
                setting, new AccountSetting.Values(value, draft.stored(setting).byDefault())));
    return new One(described(setting, value));
  }

  One putDefault(Change asked, ApiRequest request) {
    AccountSetting setting = named(asked);
    String value = asked.valueOf(setting);
    site.store()
        .update(draft ->
            draft.put(setting, new AccountSetting.Values(draft.stored(setting).own(), value)));
    return new One(described(setting, value));
  }

  /** Returns to the default, and answers with the value that applied before. */
  One delete(Change asked, ApiRequest request) {
    AccountSetting setting = named(asked);
    return new One(
        site.change(draft -> {
          draft.put(setting, new AccountSetting.Values(null, draft.stored(setting).byDefault()));
          return described(setting, draft.setting(setting));
        }));
  }

  record Listing(
      @Nullable String name,
      @Nullable String value,
      @Nullable String principalArn,
      boolean effectiveSettings,
      @Nullable Integer maxResults,
      @Nullable String nextToken)
      implements Page.Asked {
    @Override
    public boolean takesZeroForDefault() {
      return true;
    }
  }

  record Several(List<Setting> settings, @Nullable String nextToken) {}

  /** Lists the settings that were set; with {@code effectiveSettings}, all of them. */
  Several list(Listing asked, ApiRequest request) {
    checkPrincipal(asked.principalArn());
    Catalog catalog = site.read(request);
    Stream<AccountSetting> named =
        asked.name() == null
            ? Arrays.stream(AccountSetting.values())
            : Stream.of(AccountSetting.named(asked.name()));
    Stream<Setting> listed =
        named
            .filter(
                each -> asked.effectiveSettings() || catalog.stored(each).effective().isPresent())
            .map(each -> described(each, catalog.setting(each)))
            .filter(each -> asked.value() == null || asked.value().equals(each.value()))
            .sorted(Comparator.comparing(Setting::name));
    Page<Setting> page = Page.of(listed, Setting::name, false, asked);
    return new Several(page.items(), page.nextToken());
  }

  private AccountSetting named(Change asked) {
    checkPrincipal(asked.principalArn());
    return AccountSetting.named(ApiRequest.given(asked.name(), "name"));
  }

  private void checkPrincipal(@Nullable String asked) {
    if (asked != null && !asked.isEmpty() && !asked.equals(principal())) {
      throw EcsException.invalid(
          "Settings apply to the whole account: omit principalArn or use %s, not %s.",
          principal(), asked);
    }
  }

  private Setting described(AccountSetting setting, String value) {
    return new Setting(setting.wireName(), value, principal(), "user");
  }

  private String principal() {
    return "arn:aws:iam::%s:root".formatted(site.realm().account());
  }
}

package dev.ordinal.terminal;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Accepts an address unchanged, unless its port is out of range. */
public final class CheckedPort implements ITypeConverter<String> {
  private static final Pattern PORT = Pattern.compile(".*:(-?[0-9]+)");
  private static final BigDecimal PORT_MAX = BigDecimal.valueOf(65_535);

  @Override
  public String convert(String address) {
    Matcher port = PORT.matcher(address);
    if (port.matches()) {
      NumberRange ports =
          new NumberRange(
              "the port of '%s'".formatted(address), BigDecimal.ONE, PORT_MAX, true, "");
      Optional<String> objection = ports.objection(new BigInteger(port.group(1)));
      if (objection.isPresent()) {
        throw new TypeConversionException(objection.get());
      }
    }
    return address;
  }
}

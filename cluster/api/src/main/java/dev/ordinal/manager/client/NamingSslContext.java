package dev.ordinal.manager.client;

import java.security.KeyManagementException;
import java.security.SecureRandom;
import java.util.function.UnaryOperator;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/** A TLS context whose engines verify a peer by its host name, although they get its address. */
final class NamingSslContext extends SSLContext {
  NamingSslContext(SSLContext base, UnaryOperator<String> nameOf) {
    super(new Delegate(base, nameOf), base.getProvider(), base.getProtocol());
  }

  private static final class Delegate extends SSLContextSpi {
    private final SSLContext base;
    private final UnaryOperator<String> nameOf;

    Delegate(SSLContext base, UnaryOperator<String> nameOf) {
      this.base = base;
      this.nameOf = nameOf;
    }

    @Override
    protected SSLEngine engineCreateSSLEngine(String host, int port) {
      return base.createSSLEngine(nameOf.apply(host), port);
    }

    @Override
    protected SSLEngine engineCreateSSLEngine() {
      return base.createSSLEngine();
    }

    @Override
    protected SSLSocketFactory engineGetSocketFactory() {
      return base.getSocketFactory();
    }

    @Override
    protected SSLServerSocketFactory engineGetServerSocketFactory() {
      return base.getServerSocketFactory();
    }

    @Override
    protected SSLSessionContext engineGetServerSessionContext() {
      return base.getServerSessionContext();
    }

    @Override
    protected SSLSessionContext engineGetClientSessionContext() {
      return base.getClientSessionContext();
    }

    @Override
    protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random)
        throws KeyManagementException {
      base.init(keys, trust, random);
    }
  }
}

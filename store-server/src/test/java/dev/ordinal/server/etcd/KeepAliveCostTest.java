package dev.ordinal.server.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.store.StateDatabase;
import dev.ordinal.journal.store.StateFamily;
import dev.ordinal.proto.etcd.LeaseGrpc;
import dev.ordinal.proto.etcd.LeaseKeepAliveRequest;
import dev.ordinal.proto.etcd.LeaseKeepAliveResponse;
import dev.ordinal.proto.etcd.LeaseTimeToLiveRequest;
import dev.ordinal.proto.etcd.RequestOp;
import dev.ordinal.proto.etcd.TxnRequest;
import dev.ordinal.server.data.Stores;
import dev.ordinal.server.testing.TestCluster;
import io.grpc.Channel;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a lease's keys cost the calls that do not ask for them. */
class KeepAliveCostTest {
  private static final int KEYS = 100;

  private final AtomicInteger leaseRowsRead = new AtomicInteger();

  @Test
  void neitherAKeepAliveNorATimeToLiveReadsTheKeys(@TempDir Path dir) throws Exception {
    try (TestCluster cluster =
        TestCluster.start(dir, 1, TestCluster.withEtcd(), _ -> new CountingRows())) {
      Channel etcd = cluster.etcdChannel(1);
      long lease = Etcd.grant(etcd, 100);
      TxnRequest.Builder puts = TxnRequest.newBuilder();
      for (int i = 0; i < KEYS; i++) {
        puts.addSuccess(
            RequestOp.newBuilder().setRequestPut(Etcd.putOf("k" + i, "").setLease(lease)));
      }
      var _ = Etcd.kv(etcd).txn(puts.build());
      assertThat(cluster.server(1).replica().journal().leases()).as("which saves them").hasSize(1);
      leaseRowsRead.set(0);

      var stream = LeaseGrpc.newBlockingV2Stub(etcd).leaseKeepAlive();
      stream.write(LeaseKeepAliveRequest.newBuilder().setID(lease).build());
      assertThat(stream.read()).returns(100L, LeaseKeepAliveResponse::getTTL);
      stream.halfClose();
      var ask = LeaseTimeToLiveRequest.newBuilder().setID(lease);
      assertThat(Etcd.leases(etcd).leaseTimeToLive(ask.build()).getGrantedTTL()).isEqualTo(100);
      assertThat(leaseRowsRead).hasValueLessThan(KEYS);

      assertThat(Etcd.leases(etcd).leaseTimeToLive(ask.setKeys(true).build()).getKeysCount())
          .isEqualTo(KEYS);
      assertThat(leaseRowsRead).hasValue(KEYS);
    }
  }

  private final class CountingRows implements Stores {
    @Override
    public StateDatabase database(StateDatabase database) {
      return (StateDatabase)
          Proxy.newProxyInstance(
              StateDatabase.class.getClassLoader(),
              new Class<?>[] {StateDatabase.class},
              (proxy, method, arguments) -> {
                if (method.getName().equals("scan")) {
                  return InvocationHandler.invokeDefault(proxy, method, arguments);
                }
                Object result = method.invoke(database, arguments);
                return result instanceof StateDatabase.Cursor rows
                        && arguments[0] == StateFamily.LEASE
                    ? counting(rows)
                    : result;
              });
    }

    private Object counting(StateDatabase.Cursor rows) {
      return Proxy.newProxyInstance(
          StateDatabase.class.getClassLoader(),
          new Class<?>[] {StateDatabase.Cursor.class},
          (_, method, arguments) -> {
            if (method.getName().equals("row")) {
              leaseRowsRead.incrementAndGet();
            }
            return method.invoke(rows, arguments);
          });
    }
  }
}

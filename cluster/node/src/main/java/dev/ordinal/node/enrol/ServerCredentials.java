package dev.ordinal.node.enrol;

import dev.ordinal.client.internal.tls.Pem;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.node.folder.KeyBundle;
import dev.ordinal.node.folder.NodeFolder;
import dev.ordinal.node.folder.NodeSettings;
import dev.ordinal.node.folder.PrivateFiles;
import dev.ordinal.node.registry.ClusterKey;
import dev.ordinal.node.registry.Machine;
import dev.ordinal.node.registry.MachineIdentity;
import dev.ordinal.node.registry.Profiles;
import dev.ordinal.server.certificate.CertificateFolder;
import dev.ordinal.server.certificate.CertificateSubject;
import java.nio.file.Path;
import java.security.cert.CertificateParsingException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Signs certificates with the authority in a server's folder. That needs no other machine, so a
 * cluster also starts after all its certificates have ended.
 */
public final class ServerCredentials {
  private final NodeFolder folder;
  private final NodeSettings settings;

  private final String machineId;

  public ServerCredentials(NodeFolder folder, NodeSettings settings) {
    this.folder = folder;
    this.settings = settings;

    this.machineId = Machine.idOf(PrivateFiles.read(folder.machineKey()));
  }

  ClusterKey key() {
    return ClusterKey.of(folder);
  }

  String machineId() {
    return machineId;
  }

  String adminIdentity() {
    return folder.adminIdentity().orElse(MachineIdentity.ADMIN.of(settings.name()));
  }

  String adminSecret() {
    return key().adminSecret(adminIdentity(), machineId);
  }

  /** Renews what is due. Throws if no certificate of the authority can be valid {@code now}. */
  public void makeValid(Instant now) {
    renew(now);
    var authority = Pem.read(folder.authority()).certificates().getLast();
    Instant start = authority.getNotBefore().toInstant();
    Instant end = authority.getNotAfter().toInstant();
    if (now.isBefore(start) || now.isAfter(end)) {
      throw EcsException.client(
          "the clock is outside the life of the cluster's authority, %s to %s; check it",
          start, end);
    }
  }

  /**
   * Replaces each certificate, and its key, that has other names or authorities, or half of its
   * life left.
   */
  synchronized void renew(Instant now) {
    KeyBundle keys = folder.bundle().read();
    String name = settings.name();
    List<String> hosts =
        new ArrayList<>(List.of(MachineIdentity.SERVER.of(name), settings.endpoints().host()));
    hosts.addAll(settings.networking().tlsNames());
    if (isDue(now, folder.certificate(), hosts.getFirst(), keys) || !isCertifiedFor(hosts)) {
      issue(
          keys,
          keys.inUse(),
          new CertificateSubject.Node(hosts),
          settings.certificateLife(),
          folder.certificate());
      folder.markCertifiedFor(hosts);
    }
    Path admin = new ProfileFolder(folder.admin()).certificate();
    if (isDue(now, admin, adminIdentity(), keys)) {
      issue(
          keys,
          keys.inUse(),
          new CertificateSubject.Client(adminIdentity()),
          settings.certificateLife(),
          admin);
    }
  }

  private boolean isCertifiedFor(List<String> hosts) {
    return folder.certifiedHosts().map(hosts::equals).orElseGet(() -> hasNames(hosts));
  }

  private boolean hasNames(List<String> hosts) {
    try {
      var names =
          Pem.read(folder.certificate()).certificates().getFirst().getSubjectAlternativeNames();
      return names != null
          && names.stream().map(name -> String.valueOf(name.getLast())).toList().containsAll(hosts);
    } catch (CertificateParsingException damaged) {
      return false;
    }
  }

  private boolean isDue(Instant now, Path file, String name, KeyBundle keys) {
    try {
      var all = Pem.read(file).certificates();
      var own = all.getFirst();
      var signer =
          new Pem(folder.authority(), keys.authorities())
              .certificateOf(new Pem(folder.authorityKey(), keys.inUse().authority().key()));
      return !own.getSubjectX500Principal().getName().equals("CN=" + name)
          || !own.getIssuerX500Principal().equals(signer.getSubjectX500Principal())
          || !all.subList(1, all.size())
              .equals(new Pem(folder.authority(), keys.authorities()).certificates())
          || now.isBefore(own.getNotBefore().toInstant())
          || now.plus(settings.certificateLife().dividedBy(2))
              .isAfter(own.getNotAfter().toInstant());
    } catch (IllegalArgumentException missingOrDamaged) {
      return true;
    }
  }

  private void issue(
      KeyBundle keys, KeyBundle.Keys signer, CertificateSubject subject, Duration life, Path file) {
    PrivateFiles.createFolder(file.resolveSibling(""));
    var _ =
        CertificateFolder.signedBy(
                folder.keys(),
                new Pem(folder.authority(), keys.authorities()),
                new Pem(folder.authorityKey(), signer.authority().key()))
            .issue(subject, life, file);
  }

  /** Brings the administrator's profile up to date with the list of servers. */
  void writeAdminProfile() {
    new ProfileFolder(folder.admin()).write(folder, settings, adminIdentity(), adminSecret());
  }

  /**
   * Writes a certificate, the access key and the settings of {@code profile}. They outlast a
   * rotation that is under way.
   */
  public void writeProfile(Profiles.Entry profile, ProfileFolder target) {
    KeyBundle keys = folder.bundle().read();
    issue(
        keys,
        keys.newest(),
        new CertificateSubject.Client(profile.name()),
        Duration.between(Instant.now(), profile.expiry()),
        target.certificate());
    target.write(folder, settings, profile.name(), key().secretOf(profile));
  }
}

// node validate.mjs FILE: checks Kubernetes manifests against the API's own schemas.
import {readFileSync} from 'node:fs';
import {parseAllDocuments} from 'yaml';
import * as v1 from 'kubernetes-models/v1';
import * as apps from 'kubernetes-models/apps/v1';
import * as networking from 'kubernetes-models/networking.k8s.io/v1';
import * as rbac from 'kubernetes-models/rbac.authorization.k8s.io/v1';
import * as policy from 'kubernetes-models/policy/v1';

const kinds = {v1, 'apps/v1': apps, 'policy/v1': policy, 'networking.k8s.io/v1': networking, 'rbac.authorization.k8s.io/v1': rbac};
for (const document of parseAllDocuments(readFileSync(process.argv[2], 'utf8'), {merge: true})) {
  if (document.errors.length > 0) throw document.errors[0];
  const manifest = document.toJS();
  new kinds[manifest.apiVersion][manifest.kind](manifest).validate();
  console.log(`${manifest.kind} ${manifest.metadata.name} is valid`);
}

# What OpenShift's restricted-v2 does to the pods of a namespace: it gives those a user and a group that bring none, and refuses all
# others. For the cluster's own pods alone.
apiVersion: admissionregistration.k8s.io/v1beta1
kind: MutatingAdmissionPolicy
metadata: { name: assigned-user }
spec:
  failurePolicy: Fail
  reinvocationPolicy: Never
  matchConstraints:
    resourceRules: [{ apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE] }]
    objectSelector: { matchLabels: { app.kubernetes.io/name: switchmaster } }
  matchConditions:
    - { name: brings-none, expression: "!has(object.spec.securityContext.runAsUser)" }
  mutations:
    - patchType: ApplyConfiguration
      applyConfiguration:
        expression: >-
          Object{spec: Object.spec{securityContext: Object.spec.securityContext{runAsUser: 1000660000, fsGroup: 1000660000}}}
---
apiVersion: admissionregistration.k8s.io/v1beta1
kind: MutatingAdmissionPolicyBinding
metadata: { name: assigned-user }
spec: { policyName: assigned-user }
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: { name: assigned-user }
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules: [{ apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE] }]
    objectSelector: { matchLabels: { app.kubernetes.io/name: switchmaster } }
  validations:
    - message: this namespace assigns the user
      expression: object.spec.securityContext.runAsUser == 1000660000 && object.spec.securityContext.fsGroup == 1000660000
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: { name: assigned-user }
spec: { policyName: assigned-user, validationActions: [Deny] }

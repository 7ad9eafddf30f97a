// The main entry point's declarations refer to types of the optional peer dependencies. If a peer is not installed,
// `imports` in package.json falls back to these placeholders, so that an application compiles without `skipLibCheck`.
export type AppsV1Api = object
export type ConfigurationOptions = object
export type CoreV1Api = object
export type KubeConfig = object
export type KubernetesObject = object
export type KubernetesObjectApi = object
export type PolicyV1Api = object
export type RenderOptions = object
export type V1EnvVar = object
export type V1Pod = object
export type V1Secret = object
export type V1Service = object
export type V1StatefulSet = object

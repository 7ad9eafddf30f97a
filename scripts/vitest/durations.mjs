/**
 * How long each test file took, slowest first. Files under a second are left out.
 *
 * @param files `{ project, file, ms }` for each file of the run
 */
export function durations(files) {
  return files
    .filter(({ ms }) => ms >= 1000)
    .sort((one, other) => other.ms - one.ms)
    .map(({ project, file, ms }) => `took ${(ms / 1000).toFixed(1).padStart(6)} s  ${project}  ${file}`)
}

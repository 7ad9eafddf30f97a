/** Whether arguments for vitest name a project, or the path of a test file or folder. */
export const namesTests = (args) =>
  args.some((arg) => (arg.startsWith('-') ? /^--project(=|$)/.test(arg) : /\/|\.test\b/.test(arg)))

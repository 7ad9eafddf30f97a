export function deadLinks(folder: string, page: string): string[]
